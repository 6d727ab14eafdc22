/**
 * Formats a student's grade as Markdown, for the summary of a run on GitHub. Text that comes from a learner's code is
 * put into code spans, where it is not interpreted as Markdown.
 */
import { findLab } from '#labs/catalog.ts';
import { listed } from '../../context/layout.ts';
import type { Grade } from '../document.ts';
import type { ExplainedCheck } from '../../verdict/check.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import { plain } from './plain.ts';
import {
  adviceFor,
  fieldsOf,
  isPass,
  isUnbegun,
  isUntried,
  labelOf,
  messageOf,
  nameOf,
  reasonOfAll,
  remarkText,
  verdictsOf,
} from './told.ts';

/** Escapes a text of the kit, so that none of its characters is interpreted as Markdown. */
const words = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_[\]<>|~&#$]/g, String.raw`\$&`);

/**
 * Puts a text from any source into a code span of one line. A pipe is escaped, because it would end the cell of a
 * table.
 */
const code = (text: string): string => {
  const line = text
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replaceAll('|', String.raw`\|`);
  const runs = line.match(/`+/g) ?? [];
  const fence = '`'.repeat(Math.max(0, ...runs.map(({ length }) => length)) + 1);
  return line === '' ? '' : `${fence} ${line} ${fence}`;
};

const table = (rows: readonly (readonly string[])[]): readonly string[] => {
  const lines = rows.map((cells) => `| ${cells.join(' | ')} |`);
  return [...lines.toSpliced(1, 0, `|${' --- |'.repeat(rows[0]!.length)}`), ''];
};

const titleOf = (lab: string): string => words(`${lab} ${findLab(lab)?.title ?? ''}`.trim());

const detailsOf = (check: ExplainedCheck, lab: string): readonly string[] => [
  `**${words(nameOf(check))}**`,
  '',
  `- ${code(messageOf(check))}`,
  ...fieldsOf(check).map(({ name, text }) => `- ${name}: ${code(text)}`),
  ...adviceFor(check, lab).map(({ what, command }) => `- ${what}: ${code(command)}`),
  '',
];

/** Lists the labs that the student has not begun in one line, because there are no details to report. */
const unbegunLines = (labs: readonly Verdict[]): readonly string[] =>
  labs.length === 0 ? [] : [`Not begun: lab ${listed(labs.map(({ lab }) => lab))}`];

const labLines = (result: Verdict): readonly string[] => {
  const { lab, checks, points, pointsMax, remarks = [] } = result;
  const shared = reasonOfAll(result);
  const head = [`## ${titleOf(lab)}: ${points} of ${pointsMax} points`, ''];
  if (shared !== undefined) return [...head, code(shared), ''];
  const rows = checks.map((check) => [
    words(nameOf(check)),
    labelOf(check),
    `${check.points} of ${check.pointsMax}`,
  ]);
  const wrong = checks.filter((check) => !isPass(check) && !isUntried(check));
  return [
    ...head,
    ...table([['Check', 'Result', 'Points'], ...rows]),
    ...[...result.notes, ...remarks.map(remarkText)].flatMap((note) => [words(note), '']),
    ...wrong.flatMap((check) => detailsOf(check, lab)),
  ];
};

export const markdown = (grade: Grade): string => {
  const { points, pointsMax, submission, labs } = plain(grade);
  const verdicts = verdictsOf(labs);
  const lines = [
    `# ${points} of ${pointsMax} points`,
    '',
    ...submission.notes.map((note) => `- ${code(note)}`),
    ...(submission.notes.length > 0 ? [''] : []),
    ...verdicts.filter((result) => !isUnbegun(result)).flatMap(labLines),
    ...unbegunLines(verdicts.filter(isUnbegun)),
  ];
  return `${lines.join('\n').trimEnd()}\n`;
};
