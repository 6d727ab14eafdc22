/**
 * The method `ledger.pay.settle`. It stores that a person has declared doubtful lines of a list to be paid, so that the
 * same list causes no more questions while those payments are recent.
 */
import * as z from 'zod';
import type { Node } from '#contracts/node.ts';
import { LIST_PAYMENTS_MAX } from '../../shared/limits.ts';
import { ok } from '../../shared/method.ts';
import { earlierPayments } from '../earlier.ts';
import { TAG_PATTERN, tagsOf } from './match.ts';

export const settlement = z.strictObject({
  /** The `since` that `ledger.pay.check` returned. */
  since: z.int(),
  /** The `paid` and `tag` that `ledger.pay.check` returned, for each payment that has both. */
  payments: z
    .array(z.strictObject({ paid: z.string().max(64), tag: z.string().regex(TAG_PATTERN) }))
    .max(LIST_PAYMENTS_MAX),
});

/** Adds the tags. An entry keeps its earlier tags, because the list that it came from may also be paid again. */
export const settle = async (node: Node, { since, payments }: z.infer<typeof settlement>) => {
  const added = new Map(payments.map(({ paid, tag }) => [paid, tag]));
  const entries = earlierPayments(node, since).filter(({ id }) => added.has(id));
  await Promise.all(
    entries.map((entry) =>
      node.tags.set(entry.id, [...new Set([...tagsOf(node.tags, entry), added.get(entry.id)!])]),
    ),
  );
  return ok({ settled: entries.length });
};
