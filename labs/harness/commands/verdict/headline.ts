/**
 * Colours the headline of a check by its verdict, and formats the lines that are printed while a grading still runs.
 */
import { hanging, type Paint } from '#labs/harness/context/layout.ts';
import { allowanceText } from '../../grading/allowance.ts';
import type { CheckResult, CheckVerdict } from '../../grading/result.ts';
import { headlineOf } from '../../verdict/check.ts';
import { wideLines } from './room.ts';

export const paintVerdict = (verdict: CheckVerdict, text: string, paint: Paint): string => {
  if (verdict === 'pass') return paint.good(text);
  return verdict === 'fail' || verdict === 'defect' ? paint.bad(text) : paint.open(text);
};

/**
 * Colours the first `length` characters of the first line. The lines are wrapped before that, because colour codes
 * would count as width.
 */
export const paintLead = (
  lines: readonly string[],
  length: number,
  dye: (text: string) => string,
): string[] =>
  lines.map((line, index) =>
    index === 0 ? dye(line.slice(0, length)) + line.slice(length) : line,
  );

/** The verdict of the check that did not pass before a save. It is shown above the report. */
export const firstLines = (check: CheckResult, paint: Paint): string[] => {
  const { id, verdict } = check;
  const lead = `${id} ${verdict === 'pass' ? 'passes now' : 'is still red'}  `;
  const words = (verdict === 'pass' && allowanceText(check)) || headlineOf(check);
  return paintLead(hanging(lead, words, wideLines(1)), lead.length, (text) =>
    paintVerdict(verdict, text, paint),
  );
};
