/**
 * Lost records: while the store lacks records, every figure may be wrong, so every answer says so.
 *
 * A node adds the loss to each answer (`methods.ts`), and `daemon/ask.ts` notes it here. It then marks all that the command
 * prints, however many answers that is made of: standard error gets one warning, JSON a field, and a table a last row.
 */
import chalk from 'chalk';
import type { HomeView } from '#contracts/acknowledged.ts';
import { printError } from '#reference/terminal/print.ts';
import { counted } from '#reference/terminal/text.ts';

/** How many records are missing, and what the operator can do. */
export type Loss = NonNullable<HomeView['loss']>;

let latest: Loss | undefined;
let hasWarned = false;

/** A command begins. */
export const forgetLoss = (): void => {
  latest = undefined;
  hasWarned = false;
};

/** Notes the loss of an answer, or that it has none. Warns once, unless the answer itself names the loss. */
export const noteLoss = (loss: Loss | undefined, isNamed: boolean): void => {
  latest = loss;
  if (!loss || isNamed || hasWarned) return;
  hasWarned = true;
  printError(`${chalk.yellow('records_missing')}: ${loss.reason}`);
};

/** The field for the JSON of a command; none if no record is missing. */
export const lossField = (): { readonly loss?: Loss } => (latest ? { loss: latest } : {});

/** The last row of a table with these headings; none if no record is missing. A file outlives the warning. */
export const lossRows = (
  headings: readonly string[],
  loss = latest,
): readonly (readonly string[])[] => {
  if (!loss) return [];
  const text = `records_missing: the store lacks ${counted(loss.records, 'record', 'records')}. This table may be wrong`;
  return [headings.map((_, column) => (column === 0 ? text : ''))];
};
