/** Turns merge reports (`MergeDecision`), items in quarantine and forks into answers, with names in place of keys. */
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { MergeDecision } from '#contracts/merge.ts';
import type { ConflictView, Node } from '#contracts/node.ts';
import type { QuarantineItem, QuarantineRecord } from '#contracts/quarantine.ts';
import { frozenKeys } from '../credit/forks.ts';
import { nameOf } from '../shared/people.ts';

const name = (node: Node, did: Did): string => nameOf(did, node.network.genesis);

/** An item without its `claim`, the unverified record. */
const itemView = (node: Node, item: QuarantineItem, frozen: ReadonlySet<Did>) => ({
  key: item.key,
  id: item.id,
  topic: item.topic,
  author: name(node, item.author),
  proven: item.proven,
  peer: item.peer === null ? null : name(node, item.peer),
  reason: item.reason,
  status: item.status,
  detail:
    item.status === 'fork' && frozen.has(item.author)
      ? 'its owner has frozen the account'
      : item.detail,
  observedAt: item.observedAt,
});

export const itemViews = (node: Node, items: readonly QuarantineItem[]) => {
  const frozen = items.some(({ status }) => status === 'fork') ? frozenKeys(node) : new Set<Did>();
  return items.map((item) => itemView(node, item, frozen));
};

/** An item with all its fields, including the record. */
export const recordView = (node: Node, record: QuarantineRecord) => ({
  ...itemView(node, record, frozenKeys(node)),
  ...(!node.quarantine.list().some(({ key }) => key === record.key) && {
    detail: 'it counts now, so the list no longer has it',
  }),
  expiresAt: record.expiresAt,
  claim: record.claim,
});

/** A complete merge report. */
export const decisionView = (node: Node, decision: MergeDecision) => ({
  tips: decision.tips.map(({ author, ...tip }) => ({ ...tip, author: name(node, author) })),
  accepted: decision.accepted,
  discarded: decision.discarded.map((discard) => ({ ...discard })),
  quarantined: itemViews(node, decision.quarantined),
  pending: decision.pending,
  conflicts: decision.conflicts.map(({ author, ...pair }) => ({
    ...pair,
    author: name(node, author),
  })),
  displaced: decision.displaced,
  timestamp: decision.timestamp,
  hasIssues: decision.hasIssues(),
  totalProcessed: decision.totalProcessed(),
});

const LISTS = [
  'accepted',
  'discarded',
  'quarantined',
  'pending',
  'conflicts',
  'displaced',
] as const;

/** A merge report as one line, with the lengths of those lists that are not empty. */
export const decisionLine = (decision: {
  readonly [list in (typeof LISTS)[number]]: readonly unknown[];
}): string => {
  const counts = LISTS.filter((list) => decision[list].length > 0).map(
    (list) => `${decision[list].length} ${list}`,
  );
  return `merged: ${counts.join(', ')}`;
};

/** A complete signed record, as JSON. */
type SignedJson = { readonly id: RecordId; readonly [field: string]: Json };

/**
 * The proofs of a fork, which anybody can check. Each pairs the smallest of the conflicting records with one of the
 * others.
 */
export const proofViews = (
  node: Node,
  { conflict: { topic, author, previous }, records, decided }: ConflictView,
) => {
  const [smallest, ...others] = records;
  return others.map((other) => ({
    topic,
    author: name(node, author),
    previous,
    records: [smallest, other] as unknown as readonly SignedJson[],
    decided: decided ?? null,
  }));
};
