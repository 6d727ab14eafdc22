/**
 * Reports lost records. While the store lacks records, every figure may be wrong, so `methods.ts` adds the loss to each
 * answer.
 */
import type { HomeView } from '#contracts/acknowledged.ts';
import { counted } from '#reference/terminal/printable.ts';

/** How many records are missing, and what the operator can do. */
export type Loss = NonNullable<HomeView['loss']>;

/** A last row for a table with these headings, if records are missing. A saved file then still has the warning. */
export const lossRows = (
  headings: readonly string[],
  loss: Loss | undefined,
): readonly (readonly string[])[] => {
  if (!loss) return [];
  const text = `records_missing: the store lacks ${counted(loss.records, 'record', 'records')}. This table may be wrong`;
  return [headings.map((_, column) => (column === 0 ? text : ''))];
};
