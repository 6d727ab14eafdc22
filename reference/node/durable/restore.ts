/**
 * Restores the state of a node at start: replays the stored records into gossip, the ledger and the council (the layer
 * for decisions by vote).
 *
 * The records are replayed in their original order of arrival. The resulting balances and heads are then compared with
 * those that were committed with the records. Each step of the node was one atomic commit, so only damage can make them
 * differ.
 *
 * If there is a resume point (`resume-point.ts`), gossip and the ledger begin with the state that it holds, and only
 * the later records are replayed into them.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Write } from '#contracts/host.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { Resumed } from './resume-point.ts';
import { accountIn, balanceKey, headsText, type Noted, type RecordStore } from './record-store.ts';
import { isDurable, isLedger } from '../topics/policies.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';

const inconsistent = (what: string, cause?: unknown): Fault =>
  new Fault(
    'store_inconsistent',
    `the store does not agree with itself: ${what}. Export what you can. Then move the folder "store" away, and let peers fill a new one`,
    { cause },
  );

/** The result of `restore`: the damage that it found, and the writes that repair it. */
export interface RestoreReport extends Pick<Noted, 'aside'> {
  /** The writes that repair the store. The caller must put them into the first commit. */
  readonly repairs: readonly Write[];
  /** The number of damaged or rejected values in non-durable topics (those that delete old records). */
  readonly damaged: number;
  /** The error that stopped the reading of those values, if there was one. */
  readonly failure: string | undefined;
}

/**
 * Fills the gossip of a non-durable topic from the store. Returns the writes that delete the records which gossip
 * rejects.
 */
export const recall = (
  store: Pick<RecordStore, 'recall' | 'forget'>,
  topic: Topic,
  gossip: Gossip,
): readonly Write[] => {
  const { marks, kept } = store.recall(topic);
  for (const mark of marks) gossip.restoreMark?.(mark);
  return kept.flatMap(({ record, depth }) => {
    try {
      gossip.restore(record, depth);
      return [];
    } catch {
      return store.forget(record.id);
    }
  });
};

/**
 * Fills gossip, the ledger and the council from the store. If the store has lost no record but contradicts itself, it
 * rejects with a `Fault` `store_inconsistent`. If some records were lost, it restores those that still have all their
 * ancestors.
 *
 * The caller must pass layers that hold no records, or only those of the resume point `resumed`.
 */
export const restore = async (
  store: RecordStore,
  gossips: Gossips,
  ledger: Ledger,
  council: Pick<CouncilLayer, 'add' | 'entryAdded'>,
  resumed?: Resumed,
): Promise<RestoreReport> => {
  const noted = await store.load((record, isWhole) => {
    try {
      gossipOf(gossips, record.topic).restore(record);
    } catch (error) {
      if (isWhole) throw inconsistent(messageOf(error), error);
      return false;
    }
    if (isLedger(record.topic)) {
      ledger.add(record);
      council.entryAdded(record.id);
    } else council.add(record);
    return true;
  }, resumed);
  const misfits = noted.damaged.map((key): Write => ({ key, value: undefined }));
  for (const [topic, gossip] of gossips) {
    if (!isDurable(topic)) misfits.push(...recall(store, topic, gossip));
    else if (noted.isWhole) {
      compareHeads(topic, gossip.knowledge.heads(), noted);
      compareBalances(topic, ledger, noted);
    }
  }
  const { aside, failure } = noted;
  const notes = noted.isWhole ? [] : notesOf(store, gossips, ledger, noted);
  const repairs = [...noted.repairs, ...notes, ...misfits];
  return { aside, repairs, damaged: misfits.length, failure };
};

/** Returns the writes that store new heads and balances, computed from the records that are left after a loss. */
const notesOf = (store: RecordStore, gossips: Gossips, ledger: Ledger, noted: Noted): Write[] =>
  [...gossips]
    .filter(([topic]) => isDurable(topic))
    .flatMap(([topic, { knowledge }]) => [
      ...store.heads(topic, knowledge.heads()),
      ...[...accountsOf(topic, ledger, noted)].flatMap((account) =>
        store.balance(topic, account, ledger.balance(topic, account)),
      ),
    ]);

/** Accounts that have a balance, in the ledger or in the store. */
const accountsOf = (topic: Topic, ledger: Ledger, noted: Noted): ReadonlySet<Did> => {
  const named = [...noted.balances.keys()].flatMap((key) => accountIn(topic, key) ?? []);
  return new Set([...ledger.balances(topic).keys(), ...named]);
};

const compareHeads = (topic: Topic, heads: readonly RecordId[], noted: Noted): void => {
  if (headsText(heads) !== (noted.heads.get(topic) ?? headsText([]))) {
    throw inconsistent(`${topic} has other heads by its records than the store has noted`);
  }
};

const compareBalances = (topic: Topic, ledger: Ledger, noted: Noted): void => {
  for (const account of accountsOf(topic, ledger, noted)) {
    // The store has no balance for an account whose balance never changed.
    const written = noted.balances.get(balanceKey(topic, account)) ?? '0';
    const balance = String(ledger.balance(topic, account));
    if (written !== balance) {
      throw inconsistent(
        `${account} has ${balance} by its records, but the store has noted ${written}`,
      );
    }
  }
};
