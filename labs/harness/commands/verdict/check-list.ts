/** Formats the verdicts of all checks of a lab for the terminal: a row for each check, or a short summary. */
import { asWritten } from '#reference/terminal/commands-here.ts';
import {
  asWide,
  columnAfter,
  COLUMNS_MAX,
  field,
  hanging,
  wrap,
  type Paint,
} from '#labs/harness/context/layout.ts';
import type { CheckResult, CheckVerdict } from '../../grading/result.ts';
import type { ExplainedCheck } from '../../verdict/check.ts';
import { paintLead, paintVerdict } from './headline.ts';
import { rowsOf, wideLines } from './room.ts';

const printedText = ({ printedByNodes, printed = '' }: CheckResult): string =>
  asWritten(printedByNodes ?? printed)
    .trimEnd()
    .replaceAll(/\s+/g, ' ');

const PRINTED = 'printed  ';

/** What a check printed, in the same column as the law above it. */
const printedBelow = (lead: string, text: string): string[] => {
  const column = columnAfter(lead);
  const start = column + PRINTED.length;
  return wrap(text, COLUMNS_MAX - start, asWide(1)).map(
    (line, index) => (index === 0 ? ' '.repeat(column) + PRINTED : ' '.repeat(start)) + line,
  );
};

/**
 * A row for each check, with its id, verdict and property. What the code printed follows below it, except for the check
 * that is shown in full.
 */
export const checkLines = (
  checks: readonly ExplainedCheck[],
  shown: CheckResult | undefined,
  paint: Paint,
): string[] => {
  const ids = Math.max(0, ...checks.map(({ id }) => id.length));
  const wordsOf = ({ label, waitsFor }: ExplainedCheck): string =>
    waitsFor === undefined ? label : `waits for ${waitsFor}`;
  const words = Math.max(0, ...checks.map((check) => wordsOf(check).length));
  return checks.flatMap((check) => {
    const { id, verdict, law, printed = '' } = check;
    const lead = `${id.padEnd(ids)}  ${wordsOf(check).padEnd(words)}  `;
    const lines = paintLead(hanging(lead, law), lead.length, (text) =>
      paintVerdict(verdict, text, paint),
    );
    if (printed === '' || check === shown) return lines;
    return [...lines, ...printedBelow(lead, printedText(check))];
  });
};

/** The checks with that label, neighbours as a range: `07.1 to 07.4`, `07.6`. */
const rangesOf = (checks: readonly ExplainedCheck[], label: string): string[] => {
  const runs: string[][] = [];
  for (const [index, check] of checks.entries()) {
    if (check.label !== label) continue;
    if (checks[index - 1]?.label !== label) runs.push([]);
    runs.at(-1)!.push(check.id);
  }
  return runs.flatMap((ids) => (ids.length > 2 ? `${ids[0]} to ${ids.at(-1)}` : ids));
};

const ORDER: readonly CheckVerdict[] = [
  'pass',
  'fail',
  'defect',
  'environment',
  'blocked',
  'unfinished',
];

/**
 * `07.1 to 07.7 pass; 07.8 FAIL; 07.9 FAIL; 07.10 to 07.14 not written yet`. Failures are listed one by one, so that a
 * text search finds each.
 */
export const foldedLines = (checks: readonly ExplainedCheck[], paint: Paint): string[] => {
  const parts = ORDER.flatMap((verdict) => {
    const matching = checks.filter((check) => check.verdict === verdict);
    const labels = [...new Set(matching.map(({ label }) => label))];
    const groups =
      verdict === 'fail'
        ? matching.map(({ id, label }) => `${id} ${label}`)
        : labels.map((label) => `${rangesOf(checks, label).join(', ')} ${label}`);
    return groups
      .flatMap((text) => wrap(text, COLUMNS_MAX))
      .map((text) => paintVerdict(verdict, text, paint));
  });
  const lines = parts.slice(0, 1);
  for (const part of parts.slice(1)) {
    const joined = `${lines.at(-1)}; ${part}`;
    if (rowsOf([joined]) === 1) lines[lines.length - 1] = joined;
    else lines.push(part);
  }
  return lines;
};

/** A row for each of the first `checksMax` checks in which the code printed something. */
export const printedRows = (checks: readonly ExplainedCheck[], checksMax: number): string[] =>
  checks
    .filter(({ printed = '' }) => printed !== '')
    .slice(0, checksMax)
    .flatMap((check) => field('printed', `in ${check.id}: ${printedText(check)}`, wideLines(1)));
