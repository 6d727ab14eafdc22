/**
 * Formats the terminal output of `npm run grade` for one learner: the progress line, and the summary after all labs
 * were graded.
 */
import { quoted } from '#reference/terminal/text.ts';
import { allLabs, findLab } from '#labs/catalog.ts';
import {
  COLUMNS_MAX,
  field,
  fieldLine,
  hanging,
  listed,
  nextLine,
  wrap,
  type Paint,
} from '../context/layout.ts';
import type { Verdict } from '../verdict/verdict.ts';
import type { Grade, Totals } from './document.ts';
import { isPass, isUnbegun, stateOf, verdictsOf } from './formats/told.ts';

const sum = ({ points, pointsMax }: Totals): string => `${points} of ${pointsMax}`;

const TITLE_WIDTH = Math.max(...allLabs().map(({ title }) => title.length));
const POINTS_WIDTH = '100 of 100'.length;

const rowOf = (result: Verdict, { good, bad, open }: Paint): readonly string[] => {
  const { lab, checks, problem } = result;
  const { title = '' } = findLab(lab) ?? {};
  const [points, state] = [sum(result), stateOf(result)];
  const isGood = result.state === 'passed';
  const isBad = problem !== undefined || checks.some(({ verdict }) => verdict === 'fail');
  const dye = isGood ? good : isBad ? bad : open;
  const lead = `${lab}  ${title.padEnd(TITLE_WIDTH)}  ${points.padStart(POINTS_WIDTH)}  `;
  const lines =
    2 * lead.length <= COLUMNS_MAX
      ? [lead + wrap(state, COLUMNS_MAX - lead.length, 1).join('')]
      : [
          `${lab}  ${title}, ${points}`,
          ...wrap(state, COLUMNS_MAX - 4, 2).map((line) => `    ${line}`),
        ];
  return lines.map((line, index) => (index === 0 ? dye(lab) + line.slice(lab.length) : line));
};

/**
 * The command to suggest next. It prefers a lab that is begun and does not pass, and then, for the learner's own files,
 * any lab that is not done.
 */
const nextFor = ({ labs }: Grade, { of, as }: SummaryOptions): string => {
  const open = labs.filter(({ checks }) => !checks.every(isPass));
  const next =
    open.find((result) => !isUnbegun(result)) ?? (of === undefined ? open[0] : undefined);
  const words = Object.entries({ of, as }).map(([word, value]) =>
    value === undefined ? '' : ` ${word} ${quoted(value)}`,
  );
  return next ? `npm run lab ${next.lab}${words.join('')}` : 'npm run lab';
};

export interface SummaryOptions {
  /** The folder or zip file that was graded, or undefined for the learner's own files. */
  readonly of: string | undefined;
  /** The student whose questions were asked, if one was named. */
  readonly as?: string | undefined;
  /** The file to open, as the person can type it. */
  readonly report: string | undefined;
  /** Further notes, such as which files were replaced. */
  readonly notes?: readonly string[];
  readonly paint: Paint;
}

export const linesOf = (grade: Grade, options: SummaryOptions): readonly string[] => {
  const { of, report, notes = [], paint } = options;
  const unbegun = grade.labs.filter(isUnbegun).map(({ lab }) => lab);
  const begun = verdictsOf(grade.labs).filter((result) => !isUnbegun(result));
  const whose = of === undefined ? 'your code' : `the code in ${of}`;
  return [
    ...hanging('', `${whose}: ${sum(grade)} points`).map(paint.strong),
    ...begun.flatMap((result) => rowOf(result, paint)),
    ...begun
      .flatMap(({ remarks = [] }) => remarks)
      .flatMap(({ check, text }) => field('remark', `${check} ${text}`)),
    ...(unbegun.length > 0 ? field('not begun', `lab ${listed(unbegun)}`) : []),
    ...[...grade.submission.notes, ...notes].flatMap((note) => field('note', note)),
    ...(report === undefined ? [] : [fieldLine('open', report)]),
    nextLine(nextFor(grade, options)),
  ];
};

/** The progress line that is shown while the grader runs. */
export const progressOf = ({ labs }: Grade): string => {
  const checks = labs.flatMap((result) => result.checks);
  const done = checks.filter(({ verdict }) => verdict !== 'environment').length;
  const current = labs.find((result) =>
    result.checks.some(({ verdict }) => verdict === 'environment'),
  );
  return `lab ${current?.lab ?? ''}, ${done} of ${checks.length} checks`;
};
