/** Renders the data of a verdict as the texts that all report formats of `npm run grade` share. */
import { commandsHere } from '#reference/terminal/commands-here.ts';
import type { TraceLine } from '#checkpoint';
import { sourcesText } from '../../verdict/sources.ts';
import { allowanceText } from '../../grading/allowance.ts';
import { counted } from '../../context/layout.ts';
import type { CheckResult, CheckVerdict, Remark, Result } from '../../grading/result.ts';
import { whereText } from '../../naming.ts';
import { causeOf, type ExplainedCheck } from '../../verdict/check.ts';
import { commandFor } from '../../verdict/command.ts';
import type { HelpStep } from '../../verdict/next.ts';
import { verdictOf, type Verdict } from '../../verdict/verdict.ts';

/** Turns each lab's result into a verdict. No report names a step of a lab's page, so the lab's number is enough. */
export const verdictsOf = (labs: readonly Result[]): readonly Verdict[] =>
  labs.map((result) => verdictOf(result, { number: result.lab }));

/** The name of a check in reports, such as `07.4 merge takes the larger counter of each node`. */
export const nameOf = ({ id, law }: CheckResult): string => `${id} ${law}`;

/** The checks of all these labs, each with the number of its lab. */
export const checksOf = (
  labs: readonly Verdict[],
): readonly (ExplainedCheck & Pick<Result, 'lab'>)[] =>
  labs.flatMap(({ lab, checks }) => checks.map((check) => ({ ...check, lab })));

export const isPass = ({ verdict }: CheckResult): boolean => verdict === 'pass';

/** Whether the check could not be run, for a reason that is not in the student's code. */
export const isUntried = ({ verdict }: CheckResult): boolean =>
  verdict === 'environment' || verdict === 'defect';

/** Reports have their own words for these verdicts. */
const LABELS: { readonly [Name in CheckVerdict]?: string } = {
  pass: 'passed',
  fail: 'failed',
  environment: 'not graded',
  defect: 'a defect of the kit',
};

/** A verdict in words for people. */
export const labelOf = ({ verdict, label, needsTerminal }: ExplainedCheck): string =>
  needsTerminal ? label : (LABELS[verdict] ?? label);

/**
 * Says what is wrong in one sentence. In a report the check's name already states the property, so the cause is
 * preferred.
 */
export const messageOf = (check: ExplainedCheck): string => {
  const { verdict, label, headline, reason } = check;
  if (verdict === 'defect') return `${LABELS.defect}: ${reason ?? headline}`;
  return causeOf(check) ?? (verdict === 'unfinished' ? label : headline);
};

/** The one reason why no check of a lab was tried, if there is one: the code does not load, or nothing is written. */
export const reasonOfAll = ({ problem, checks }: Result): string | undefined => {
  const [reason, ...others] = new Set(checks.map((check) => check.reason));
  const isShared = others.length === 0 && checks.every(({ tried }) => tried === 0);
  return problem?.reason ?? (isShared ? reason : undefined);
};

/** Whether the student has written nothing of that lab. */
export const isUnbegun = (result: Result): boolean =>
  !result.problem &&
  reasonOfAll(result) !== undefined &&
  result.checks.every(({ verdict }) => verdict === 'unfinished');

/** Describes a lab's state in a few words: its first problem, or the number of checks if all pass. */
export const stateOf = ({ problem, checks, shown: open }: Verdict): string => {
  if (problem) return `does not load: ${problem.reason}`;
  if (!open) return counted(checks.length, 'check');
  const { id, verdict } = open;
  return verdict === 'unfinished' ? `${id} is not written yet` : `${id}: ${messageOf(open)}`;
};

/** Formats a delay, such as `2 days 3 hours late` or `25 minutes late`. */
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

const PURPOSES: { readonly [Kind in HelpStep['kind']]: string } = {
  grade: 'go on',
  question: 'see the question',
  replay: 'see it again',
  hint: 'get a hint',
  terminal: 'check it in the terminal',
};

/** Commands that help a student with a check that did not pass. */
export const adviceFor = ({ help }: ExplainedCheck, lab: string): readonly Advice[] =>
  help.map((step) => ({ what: PURPOSES[step.kind], command: commandsHere(commandFor(step, lab)) }));

const eventOf = (event: TraceLine, file: string | undefined): string => {
  const { atMs, inMs, bad, mark = 'first bad event' } = event;
  const text = event.text + sourcesText(event, file);
  const time = inMs ? `${atMs} ms` : `${(atMs ?? 0) / 1_000} s`;
  return `${atMs === undefined ? '' : `${time}  `}${text}${bad ? `  <- ${mark}` : ''}`;
};

export interface Field {
  readonly name: string;
  readonly text: string;
}

/**
 * Lists the facts and the other evidence in the same order as the terminal. The reason is left out, because `messageOf`
 * takes its place.
 */
export const fieldsOf = (check: ExplainedCheck): readonly Field[] => {
  const { facts, finding, where, printedByNodes, printed = '' } = check;
  return [
    ...facts.filter(({ name }) => name !== 'reason'),
    {
      name: 'events',
      text: (finding?.trace ?? []).map((event) => eventOf(event, where?.file)).join('\n'),
    },
    { name: 'ran', text: allowanceText(check) },
    { name: 'where', text: where ? whereText(where, (file) => file) : '' },
    { name: 'printed', text: (printedByNodes ?? printed).trimEnd() },
  ].filter(({ text }) => text !== '');
};

/** The whole report of a check as lines, for formats that hold one text for each check. */
export const linesOf = (check: ExplainedCheck, lab: string): readonly string[] =>
  isPass(check)
    ? [check.proved ?? allowanceText(check)]
    : [
        messageOf(check),
        ...fieldsOf(check).map(
          ({ name, text }) => `${name}: ${text.includes('\n') ? `\n${text}` : text}`,
        ),
        ...adviceFor(check, lab).map(({ what, command }) => `${what}: ${command}`),
      ];
