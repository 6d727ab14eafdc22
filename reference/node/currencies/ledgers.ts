/**
 * Combines the ledgers of a node behind one interface. The currencies of the founding document share one ledger, and
 * each currency that the stewards added later has its own.
 *
 * A checkpoint (a certificate that settles entries) covers everything in the ledger that it is computed from. Nodes of
 * earlier versions have only the founding currencies in that ledger. So ordinary checkpoints and rulings apply to the
 * founding ledger only, and all nodes compute the same root hashes. Every certificate is passed to `learn` of every
 * ledger, because an entry refers to the certificate that grants its author credit.
 */
import type { Certified } from '#contracts/certificates.ts';
import type { AddedCurrencies, AddedCurrencyRules } from '#contracts/council.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { CreateLedger, Ledger, LedgerChange } from '#contracts/ledger.ts';
import { createQueue, type Queue } from './queue.ts';

export interface LedgersOptions {
  readonly create: CreateLedger;
  readonly genesis: Genesis;
  /** Returns the council's rules. It is a function because the council needs the ledgers, and so is made after them. */
  readonly rules: () => AddedCurrencyRules;
}

/** All ledgers of a node, as one. The ledger of an added currency is made when it is first used. */
export interface Ledgers extends Ledger, AddedCurrencies {
  /** Marks an added currency as followed, and makes its ledger if it has none. */
  open(topic: Topic): void;
  /** Forgets the ledger of an added currency. */
  close(topic: Topic): void;
  /** Whether an account has a credit limit above 0 in any currency that has a ledger on this node. */
  isGranted(account: Did): boolean;
  /** The reason why the next decision about an added currency cannot be applied. Undefined if no decision waits. */
  hindrance(topic: Topic): string | undefined;
  /** Whether a certificate contains a decision about an added currency that still waits to be applied. */
  isWaiting(certificate: RecordId): boolean;
}

interface Added {
  readonly ledger: Ledger;
  readonly queue: Queue;
}

const together = (changes: readonly LedgerChange[]): LedgerChange => ({
  verdicts: changes.flatMap(({ verdicts }) => verdicts),
  displaced: changes.flatMap(({ displaced }) => displaced).sort(),
  balances: changes.flatMap(({ balances }) => balances),
});

export const createLedgers = (options: LedgersOptions): Ledgers => {
  const { create, genesis, rules } = options;
  const founding = create({ genesis });
  const foundingTopics = new Set(genesis.currencies.map(({ name }) => ledgerTopic(name)));
  const added = new Map<Topic, Added>();
  const learned: Certified[] = [];
  /** The decisions about added currencies, including the currencies that have no ledger on this node. */
  const decided: { readonly topic: Topic; readonly certified: Certified }[] = [];
  const followed = new Set<Topic>();

  const addedIn = (topic: Topic): Added => {
    const known = added.get(topic);
    if (known) return known;
    const ledger = create({ genesis: { ...genesis, grants: [] } });
    for (const certificate of learned) ledger.learn(certificate);
    const queue = createQueue(ledger, rules().checkpointsIn(topic, ledger).examine);
    for (const each of decided) if (each.topic === topic) queue.add(each.certified);
    added.set(topic, { ledger, queue });
    return { ledger, queue };
  };

  const of = (topic: Topic): Ledger =>
    foundingTopics.has(topic) ? founding : addedIn(topic).ledger;

  const checkpointsIn = (topic: Topic): ReturnType<AddedCurrencyRules['checkpointsIn']> =>
    rules().checkpointsIn(topic, of(topic));

  /** The added ledger that contains a record, or else the founding ledger. */
  const having = (id: RecordId): Ledger => {
    for (const { ledger } of added.values()) if (ledger.verdict(id)) return ledger;
    return founding;
  };

  /** A change of an added ledger, together with the changes by decisions that were waiting for its entries. */
  const withFreed = ({ queue }: Added, change: LedgerChange): LedgerChange => {
    const more = queue.arrived(change.verdicts.map(({ id }) => id));
    return more.length === 0 ? change : together([change, ...more]);
  };

  return {
    add(record) {
      if (foundingTopics.has(record.topic)) return founding.add(record);
      const found = addedIn(record.topic);
      return withFreed(found, found.ledger.add(record));
    },
    judge: (record) => of(record.topic).judge(record),
    forget: (id) => having(id).forget(id),
    ...(founding.packing && { packing: founding.packing }),
    learn(certificate) {
      learned.push(certificate);
      const changes = [...added.values()].map((each) =>
        withFreed(each, each.ledger.learn(certificate)),
      );
      return together([founding.learn(certificate), ...changes]);
    },
    certificateFor: (topic, author, links) => of(topic).certificateFor(topic, author, links),
    certify(certificate) {
      const change = founding.certify(certificate);
      const found = rules().carriedBy(certificate.decision);
      if (!found) return change;
      const { topic, decision } = found;
      const certified = { ...certificate, decision };
      decided.push({ topic, certified });
      return together([change, ...(added.get(topic)?.queue.add(certified) ?? [])]);
    },
    isSettled: (id) => having(id).isSettled(id),
    cut: (heads) => founding.cut(heads),
    verdict: (id) => having(id).verdict(id),
    standing: (id) => having(id).standing(id),
    balance: (topic, account) => of(topic).balance(topic, account),
    balances: (topic) => of(topic).balances(topic),
    shownBalances: (topic) => of(topic).shownBalances?.(topic),
    credit: (topic, account) => of(topic).credit(topic, account),
    provided: (topic, account) => of(topic).provided?.(topic, account) ?? 0n,
    tips: (topic, authors) => of(topic).tips(topic, authors),
    conflicts: (topic, authors) => of(topic).conflicts(topic, authors),
    disputes: (topic) => of(topic).disputes(topic),
    history: (topic, account, since, count) => of(topic).history(topic, account, since, count),
    search: (topic, account, search) => of(topic).search?.(topic, account, search),

    open(topic) {
      followed.add(topic);
      addedIn(topic);
    },
    close(topic) {
      followed.delete(topic);
      added.delete(topic);
    },
    isGranted: (account) =>
      [...foundingTopics, ...added.keys()].some(
        (topic) => of(topic).credit(topic, account).limit > 0n,
      ),
    carriedBy: (decision) => rules().carriedBy(decision),
    isFollowed: (topic) => followed.has(topic),
    decided: (topic) =>
      followed.has(topic) && added.get(topic)?.queue.hindrance === undefined
        ? decided.filter((each) => each.topic === topic).map(({ certified }) => certified)
        : undefined,
    examine: (topic, checkpoint) => checkpointsIn(topic).examine(checkpoint),
    decides: (topic, checkpoint) => checkpointsIn(topic).decides(checkpoint),
    checkpoint: (topic, chosen) => checkpointsIn(topic).checkpoint(chosen),
    hindrance: (topic) => added.get(topic)?.queue.hindrance,
    isWaiting: (certificate) =>
      [...added.values()].some(({ queue }) => queue.isWaiting(certificate)),
  };
};
