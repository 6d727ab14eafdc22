/**
 * Manages the currencies that this node _follows_: it shows them, and keeps a ledger for each one that was added after
 * the founding of the network.
 *
 * A node follows every currency until its operator decides otherwise. The stewards may add a currency while the node
 * runs. Then its ledger is opened as soon as the certificate is durable, and peers send the earlier entries.
 * Checkpoints (certificates that settle entries) cover all currencies of the founding document. So if the node does not
 * follow one of those, it hides the currency but keeps its ledger.
 *
 *   unfollowed/NAME    a key in the store: the operator does not want this currency
 */
import type { CouncilLayer } from '#contracts/council.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { DurableStore, Host } from '#contracts/host.ts';
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { NodeCurrencies } from '#contracts/currencies.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import { entriesUnder } from '../durable/reading-back.ts';
import type { Events } from '../operator/events.ts';
import type { AddedLedgers } from './added-ledgers.ts';
import type { Ledgers } from './ledgers.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import type { TopicPeers } from '../topics/topic-peers.ts';

const KEY = 'unfollowed/';

/** Reads the names of the currencies that the operator does not want. */
export const readUnfollowed = async (store: DurableStore): Promise<Set<string>> =>
  new Set((await entriesUnder(store, KEY)).map(([name]) => name));

export interface FollowingOptions {
  readonly host: Pick<Host, 'monotonic' | 'log'>;
  /** The founding document. */
  readonly founding: Genesis;
  readonly council: Pick<CouncilLayer, 'succession' | 'addedCurrencies'>;
  readonly ledger: Pick<Ledgers, 'hindrance'>;
  readonly gossips: Gossips;
  readonly unfollowed: Set<string>;
  readonly addedLedgers: AddedLedgers;
  readonly effectRunner: Pick<EffectRunner, 'forget' | 'perform' | 'write'>;
  readonly topicPeers: Pick<TopicPeers, 'onTopicOpened' | 'onTopicClosed'>;
  readonly watch: Events['watch'];
  /** Is called when the list of open topics has changed. */
  readonly onChange: () => void;
}

export interface Following extends Pick<NodeCurrencies, 'currencies' | 'follow'> {
  /** The founding document with the current names of members, and with the currencies that this node follows. */
  genesis(): Genesis;
}

/** The names of the currencies that the stewards have added to those of the founding document. */
export const addedAmong = ({ currencies }: Genesis, founding: Genesis): readonly string[] => {
  const names = new Set(founding.currencies.map(({ name }) => name));
  return currencies.map(({ name }) => name).filter((name) => !names.has(name));
};

export const createFollowing = (options: FollowingOptions): Following => {
  const { host, founding, council, ledger, gossips, unfollowed, addedLedgers, effectRunner } =
    options;
  const { topicPeers } = options;
  const all = (): Genesis => council.succession.genesis();
  /** The cached result of `genesis`, and the value from which it was computed. */
  let last: { readonly all: Genesis; readonly followed: Genesis } | undefined;

  const genesis = (): Genesis => {
    const now = all();
    if (last?.all === now) return last.followed;
    const currencies = now.currencies.filter(
      // An added currency has no ledger until its certificate is durable.
      ({ name }) => !unfollowed.has(name) && gossips.has(ledgerTopic(name)),
    );
    const isAll = currencies.length === now.currencies.length;
    last = { all: now, followed: isAll ? now : { ...now, currencies } };
    return last.followed;
  };

  const begin = (name: string): void => {
    const topic = ledgerTopic(name);
    const left: readonly SignedRecord[] = addedLedgers.open(topic);
    host.log('info', 'currency_followed', { currency: name });
    topicPeers.onTopicOpened(topic);
    if (left.length === 0) return;
    const effects = gossipOf(gossips, topic).import(host.monotonic(), left.map(asJson));
    effectRunner.perform(topic, effects);
  };

  const end = (name: string): void => {
    const topic = ledgerTopic(name);
    addedLedgers.close(topic);
    effectRunner.forget(topic);
    topicPeers.onTopicClosed(topic);
    host.log('info', 'currency_left', { currency: name });
  };

  /** Opens and closes ledgers, as the stewards and the operator have decided. */
  const review = (): void => {
    last = undefined;
    for (const name of addedAmong(all(), founding)) {
      const isWanted = !unfollowed.has(name);
      if (gossips.has(ledgerTopic(name)) === isWanted) continue;
      if (isWanted) begin(name);
      else end(name);
      options.onChange();
    }
  };

  options.watch(({ event }) => {
    if (event === 'certified') review();
  });

  return {
    genesis,
    currencies() {
      const added = addedAmong(all(), founding);
      const since = council.addedCurrencies.since();
      return all().currencies.map((currency) => {
        const isFounding = !added.includes(currency.name);
        const number = isFounding ? undefined : since.get(currency.name);
        const hindrance = ledger.hindrance(ledgerTopic(currency.name));
        return {
          ...currency,
          isFounding,
          ...(number !== undefined && { since: number }),
          isFollowed: !unfollowed.has(currency.name),
          ...(hindrance !== undefined && { hindrance }),
        };
      });
    },
    async follow(name, isFollowed) {
      const { currencies } = all();
      if (!currencies.some((each) => each.name === name)) {
        const names = currencies.map((each) => each.name).join(', ');
        return refused('currency_unknown', `expected one of ${names}, got ${asTyped(name)}`);
      }
      const others = currencies.filter((each) => each.name !== name && !unfollowed.has(each.name));
      if (!isFollowed && others.length === 0) {
        return refused('currency_last', `${name} is the only currency that this node follows`);
      }
      if (isFollowed) unfollowed.delete(name);
      else unfollowed.add(name);
      review();
      await effectRunner.write([{ key: `${KEY}${name}`, value: isFollowed ? undefined : '' }]);
      return accepted(undefined);
    },
  };
};
