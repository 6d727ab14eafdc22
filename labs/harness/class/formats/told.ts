/** What a check has to say, for every format alike. */
import { commandsHere } from '#reference/terminal/commands-here.ts';
import type { TraceLine } from '#checkpoint';
import { allowanceText } from '../../grading/allowance.ts';
import { counted } from '../../context/layout.ts';
import { firstOpen } from '../../commands/verdict/feedback.ts';
import {
  type CheckResult,
  type CheckVerdict,
  hasBrokenAnswers,
  type Remark,
  type Result,
  type SourceLine,
} from '../../grading/result.ts';

/** `07.4 merge takes the larger counter of each node`. */
export const nameOf = ({ id, law }: CheckResult): string => `${id} ${law}`;

/** The checks of all these labs, each with the number of its lab. */
export const checksOf = (labs: readonly Result[]): readonly (CheckResult & Pick<Result, 'lab'>)[] =>
  labs.flatMap(({ lab, checks }) => checks.map((check) => ({ ...check, lab })));

export const isPass = ({ verdict }: CheckResult): boolean => verdict === 'pass';

/** The check could not be tried. Nothing is wrong with the code. */
export const isUntried = ({ verdict }: CheckResult): boolean =>
  verdict === 'environment' || verdict === 'defect';

/** A verdict in words for people. */
export const WORDS: { readonly [Name in CheckVerdict]: string } = {
  pass: 'passed',
  fail: 'failed',
  unfinished: 'not written yet',
  blocked: 'blocked',
  environment: 'not graded',
  defect: 'a defect of the kit',
};

/** What is wrong, in one sentence; the law itself if nothing else is known. */
export const headlineOf = ({ verdict, finding, reason, law }: CheckResult): string => {
  if (verdict === 'defect') return `${WORDS.defect}: ${reason ?? law}`;
  return finding?.headline ?? reason ?? (verdict === 'unfinished' ? WORDS.unfinished : law);
};

/** The one reason why no check of a lab was tried, if there is one: the code does not load, or nothing is written. */
export const reasonOfAll = ({ problem, checks }: Result): string | undefined => {
  const [reason, ...others] = new Set(checks.map((check) => check.reason));
  const isShared = others.length === 0 && checks.every(({ tried }) => tried === 0);
  return problem?.reason ?? (isShared ? reason : undefined);
};

/** Nobody has written anything of that lab. */
export const isUnbegun = (result: Result): boolean =>
  !result.problem &&
  reasonOfAll(result) !== undefined &&
  result.checks.every(({ verdict }) => verdict === 'unfinished');

/** The first thing that a lab lacks. */
export const stateOf = ({ problem, checks }: Result): string => {
  if (problem) return `does not load: ${problem.reason}`;
  const open = firstOpen(checks);
  if (!open) return counted(checks.length, 'check');
  const { id, verdict } = open;
  return verdict === 'unfinished' ? `${id} is not written yet` : `${id}: ${headlineOf(open)}`;
};

const placeOf = ({ file, line, symbol }: SourceLine): string =>
  `${file}:${line}${symbol === undefined ? '' : `  ${symbol}`}`;

/** `2 days 3 hours late`, `25 minutes late`. */
export const lateText = (minutes: number): string => {
  const [days, hours] = [Math.floor(minutes / 1440), Math.floor((minutes % 1440) / 60)];
  const parts = [
    days > 0 && counted(days, 'day'),
    hours > 0 && counted(hours, 'hour'),
    days === 0 && minutes % 60 > 0 && counted(minutes % 60, 'minute'),
  ];
  return [...parts.filter((part) => part !== false), 'late'].join(' ');
};

/** A remark in one sentence. */
export const remarkText = ({ check, text }: Remark): string =>
  `Remark on ${check}, which costs no points: ${text}`;

export interface Advice {
  /** What the command does: `get a hint`. */
  readonly what: string;
  readonly command: string;
}

/** Commands that help a student with a check that did not pass. */
export const adviceFor = (check: CheckResult, lab: string): readonly Advice[] => {
  const { id, verb, token, pointsMax, tried, where } = check;
  if (isPass(check) || isUntried(check)) return [];
  const again = `npm run lab ${lab}`;
  // A file does not load, or nothing is written: a hint about one check is for later.
  const isForLater = (tried === 0 && where === undefined) || hasBrokenAnswers(check);
  if (isForLater) return [{ what: 'go on', command: commandsHere(again) }];
  const advice = [
    { what: 'see the question', command: verb === 'implement' ? '' : `${again} case ${id}` },
    { what: 'see it again', command: token === undefined ? '' : `npm run lab replay ${token}` },
    // A learner's own schedules have neither points nor hints.
    { what: 'get a hint', command: pointsMax === 0 ? '' : `${again} hint ${id}` },
  ];
  return advice
    .filter(({ command }) => command !== '')
    .map(({ what, command }) => ({ what, command: commandsHere(command) }));
};

const eventOf = ({ atMs, inMs, text, bad, mark = 'first bad event' }: TraceLine): string => {
  const time = inMs ? `${atMs} ms` : `${(atMs ?? 0) / 1_000} s`;
  return `${atMs === undefined ? '' : `${time}  `}${text}${bad ? `  <- ${mark}` : ''}`;
};

export interface Fact {
  readonly name: 'input' | 'saw' | 'expected' | 'because' | 'events' | 'ran' | 'where' | 'printed';
  readonly text: string;
}

/** What was seen and what was wanted, in the order of the terminal. */
export const factsOf = (check: CheckResult): readonly Fact[] => {
  const { finding, where, printedByNodes, printed = '' } = check;
  const facts: readonly (readonly [Fact['name'], string | undefined])[] = [
    ['input', finding?.input ?? check.input],
    ['saw', finding?.saw],
    ['expected', finding?.expected],
    ['because', finding?.because],
    ['events', finding?.trace?.map(eventOf).join('\n')],
    ['ran', allowanceText(check)],
    ['where', where && placeOf(where)],
    ['printed', (printedByNodes ?? printed).trimEnd()],
  ];
  return facts.flatMap(([name, text]) => (text ? [{ name, text }] : []));
};

/** All of it in lines: for formats that hold one text for each check. */
export const linesOf = (check: CheckResult, lab: string): readonly string[] =>
  isPass(check)
    ? [check.proved ?? allowanceText(check)]
    : [
        headlineOf(check),
        ...factsOf(check).map(
          ({ name, text }) => `${name}: ${text.includes('\n') ? `\n${text}` : text}`,
        ),
        ...adviceFor(check, lab).map(({ what, command }) => `${what}: ${command}`),
      ];
