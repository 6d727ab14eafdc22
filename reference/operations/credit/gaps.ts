/**
 * Finds where balances differ from what the ledger's verdicts count (the gap of `cure.ts`): at each ruling, and at each
 * payment after a decided fork.
 */
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { HistoryRow, Node } from '#contracts/node.ts';
import { netsOf } from '#contracts/records.ts';
import { movesBalance } from '#reference/layers/council/replacements.ts';
import { rulingsIn } from '../payments/journal.ts';
import type { GapChange } from './cure.ts';
import { needsDecision, type ForkedKey } from './forks.ts';
import { idsFrom } from './settled.ts';

/** A ruling, the ruling that moved the balance of a replaced key, or a payment of this forked key. */
export type Cause = 'ruling' | 'replacement' | ForkedKey;

export interface CausedChange extends GapChange {
  readonly account: Did;
  readonly cause: Cause;
}

interface ForkedPayment extends Omit<HistoryRow, 'change'> {
  readonly account: Did;
  readonly amount: bigint;
}

const paymentsIn = (node: Node, ids: readonly RecordId[]): readonly ForkedPayment[] =>
  ids.flatMap((id) => {
    const row = node.judged(id);
    const { author, body } = row.record;
    if (row.verdict.status !== 'accepted' || !('accounts' in body)) return [];
    return [...netsOf(body.accounts)]
      .filter(([account]) => account !== author)
      .map(([account, amount]) => ({ ...row, account, amount }));
  });

/** Whether a key has a payment to the account that the account cannot spend, at or after an undecided fork. */
export const hasUndecidedPayment = (
  node: Node,
  { did, topic, forks }: ForkedKey,
  account: Did,
): boolean => {
  const open = forks.find((each) => needsDecision(node, each));
  const payments = open
    ? paymentsIn(node, idsFrom(node, topic, did, open.records[0]!.sequence))
    : [];
  const [counted] = forks[0]!.conflict.children;
  return payments.some((each) => each.account === account && each.record.id !== counted);
};

/** The number of the first checkpoint that has one of these records as a head. */
const checkpointWith = (node: Node, ids: ReadonlySet<RecordId>): number =>
  node.council.certificates().findIndex(({ proposal: { body } }) => {
    const decision = node.decisions.carriedBy(body.decision) ?? body.decision;
    return decision.kind === 'checkpoint' && decision.heads.some((id) => ids.has(id));
  }) + 1;

/**
 * The changes that one forked key causes. From its first fork on, verdicts count only one entry: the conflicting one
 * with the smallest id. Balances count the chosen branch.
 */
const changesBy = (node: Node, key: ForkedKey): readonly CausedChange[] => {
  const { records, decided } = key.forks[0]!;
  if (decided === undefined) return [];
  const smallest = records[0]!;
  const ids = idsFrom(node, key.topic, key.did, smallest.sequence);
  const certificate = checkpointWith(node, new Set(ids));
  const forkedAtMs = records.map(({ timestamp }) => timestamp).sort((a, b) => a - b)[1]!;
  const undecided = new Set(
    key.forks.flatMap((each) => (each.decided ? [] : each.conflict.children)),
  );
  const nowMs = node.now();
  return paymentsIn(node, ids).flatMap(({ record, standing, account, amount: paid }) => {
    const stands = standing === 'stands' && !undecided.has(record.id);
    if (stands === (record.id === smallest.id)) return [];
    const amount = stands ? paid : -paid;
    const datedMs = Math.max(forkedAtMs, record.timestamp);
    // A date in the future is wrong.
    const atMs = datedMs > nowMs ? 0 : datedMs;
    return { account, amount, provided: amount, certificate, atMs, cause: key };
  });
};

const ruledChanges = (node: Node, topic: Topic): readonly CausedChange[] =>
  rulingsIn(node, topic).flatMap(({ record, ruling }) =>
    [...netsOf(ruling.accounts)].map(([account, amount]) => ({
      account,
      amount,
      provided: 0n,
      certificate: record.body.number,
      atMs: 0,
      cause: movesBalance(ruling) ? 'replacement' : 'ruling',
    })),
  );

/** The changes of each account's gap in one ledger. */
export const gapChangesIn = (
  node: Node,
  topic: Topic,
  forked: readonly ForkedKey[],
): ReadonlyMap<Did, readonly CausedChange[]> => {
  const paid = forked.flatMap((key) => (key.topic === topic ? changesBy(node, key) : []));
  const byAccount = new Map<Did, CausedChange[]>();
  for (const change of [...ruledChanges(node, topic), ...paid]) {
    if (change.amount === 0n) continue;
    byAccount.getOrInsert(change.account, []).push(change);
  }
  return byAccount;
};
