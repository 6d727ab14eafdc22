/**
 * Verifies the proof of a fork: two records that one author signed with the same `previous`.
 *
 * The two records are enough. Both have the signature of the author, and an honest author signs each sequence number
 * once. So a check needs no ledger, no network, and no trust in the person who shows them.
 */
import type { Json } from '#contracts/identifiers.ts';
import type { Conflict } from '#contracts/ledger.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { Records, RecordStatus } from '#contracts/records.ts';

/** Why two records do not prove a fork, in order of precedence. A defect of a single record comes first. */
export type ProofStatus =
  RecordStatus | 'same_record' | 'author_differs' | 'topic_differs' | 'previous_differs';

/** Verifies both records, and returns the fork that they prove, or the reason why they prove none. */
export const checkProof = (
  records: Pick<Records, 'open'>,
  one: Json,
  other: Json,
): Outcome<Conflict, ProofStatus> => {
  const [left, right] = [records.open(one), records.open(other)];
  if (!left.ok) return left;
  if (!right.ok) return right;
  const [a, b] = [left.value, right.value];
  if (a.id === b.id) return refused('same_record', `both are ${a.id}`);
  if (a.author !== b.author) {
    return refused('author_differs', `signed by ${a.author} and by ${b.author}`);
  }
  if (a.topic !== b.topic) return refused('topic_differs', `in ${a.topic} and in ${b.topic}`);
  if (a.previous !== b.previous) {
    const [after, beside] = [a, b].map(({ previous }) => previous ?? 'nothing');
    return refused('previous_differs', `one follows ${after}, the other ${beside}`);
  }
  const { topic, author, previous } = a;
  return accepted({ topic, author, previous, children: [a.id, b.id].sort() });
};
