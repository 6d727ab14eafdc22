/**
 * Answers `POST /statement` of the control server with the CSV that `history NAME csv` prints for the member of this
 * node.
 */
import * as z from 'zod';
import { Fault } from '#contracts/faults.ts';
import type { Node } from '#contracts/node.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { periodOf } from '#reference/operations/payments/days.ts';
import { askInEach } from '#reference/operations/payments/others.ts';
import { STATEMENT_HEADINGS, statementRows } from '#reference/operations/payments/statement.ts';
import { lossRows } from '#reference/operations/shared/loss.ts';
import { MARK, sheetOf } from '#reference/terminal/sheet.ts';
import type { StatementAnswer, StatementRequest } from './page/messages.ts';

export const statementShape: z.ZodType<StatementRequest> = z.strictObject({
  from: z.string(),
  to: z.string(),
  semicolon: z.boolean(),
});

export const statementOf = async (
  node: Node,
  { semicolon, ...days }: StatementRequest,
): Promise<StatementAnswer> => {
  try {
    const period = periodOf({ values: new Map(Object.entries(days).filter(([, day]) => day)) });
    const journals = await askInEach(
      (currency) => runMethod(node, 'ledger.journal', { currency, ...period }),
      undefined,
    );
    if (!journals.ok) return { reason: journals.reason };
    const rows = journals.value.flatMap(statementRows);
    const warning = lossRows(STATEMENT_HEADINGS, node.home().loss);
    const csv = MARK + sheetOf([STATEMENT_HEADINGS, ...rows, ...warning], semicolon);
    return { csv, rows: rows.length };
  } catch (error) {
    if (error instanceof Fault) return { reason: error.message };
    throw error;
  }
};
