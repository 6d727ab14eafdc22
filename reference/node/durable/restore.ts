/**
 * Restoring: at start the stored records enter gossip, ledger and council again.
 *
 * They do so in the order of arrival, as on the day when they came. Then balances and heads are compared with those
 * that were committed with the records. Each step was one commit, so only damage can make them differ.
 *
 * With a resume point (`resume-point.ts`), gossip and ledger begin with what it has, and only the later records enter.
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

/** What a start found. */
export interface RestoreReport extends Pick<Noted, 'aside'> {
  /** Writes for the first commit, which repair the store. */
  readonly repairs: readonly Write[];
  /** How many values of topics that forget were damaged, or did not fit. */
  readonly damaged: number;
  /** Why not all of those values could be read. */
  readonly failure: string | undefined;
}

/** Fills the gossip of a topic that forgets from the store. Gives the writes that delete records which do not fit. */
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
 * Fills gossip, ledger and council from the store. If all records are there and the results differ, it rejects with a
 * Fault `store_inconsistent`. If some records were lost, it takes those that have all their ancestors.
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

/** Writes the heads and balances of the records that are left. */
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
    // An account whose balance never changed has no stored one.
    const written = noted.balances.get(balanceKey(topic, account)) ?? '0';
    const balance = String(ledger.balance(topic, account));
    if (written !== balance) {
      throw inconsistent(
        `${account} has ${balance} by its records, but the store has noted ${written}`,
      );
    }
  }
};
