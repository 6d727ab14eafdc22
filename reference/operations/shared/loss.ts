/** Lost records: while the store lacks records, every figure may be wrong, so `methods.ts` adds the loss to each answer. */
import type { HomeView } from '#contracts/acknowledged.ts';
import { counted } from '#reference/terminal/printable.ts';

/** How many records are missing, and what the operator can do. */
export type Loss = NonNullable<HomeView['loss']>;

/** The last row of a table with these headings; none if no record is missing. A file outlives the warning. */
export const lossRows = (
  headings: readonly string[],
  loss: Loss | undefined,
): readonly (readonly string[])[] => {
  if (!loss) return [];
  const text = `records_missing: the store lacks ${counted(loss.records, 'record', 'records')}. This table may be wrong`;
  return [headings.map((_, column) => (column === 0 ? text : ''))];
};
