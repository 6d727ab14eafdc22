/**
 * Feedback: what a learner reads. Lines out of a result, nothing else; no clock, no disk, no terminal.
 *
 * In this order: what was graded; the verdicts of all checks; the first check that does not pass, in full; one next
 * command. Without the word `all`, it is folded to fit one screen.
 */
import {
  COLUMNS_MAX,
  counted,
  field,
  hanging,
  nextLine,
  plain,
  wrap,
  type Paint,
} from '#labs/harness/context/layout.ts';
import { passNotes } from '../../grading/allowance.ts';
import type { CheckResult, CheckVerdict, LoadProblem, Result } from '../../grading/result.ts';
import { whereText } from '../../naming.ts';
import { checkLines, foldedLines, printedRows } from './check-list.ts';
import type { FeedbackContext } from './feedback-context.ts';
import { paintLead } from './headline.ts';
import { openCheckLines } from './open-check.ts';
import { passLines } from './pass.ts';
import { remarkLines } from './remarks.ts';
import { FULL_ROOM, roomThatFits, screenRows, type Room } from './room.ts';

const WHOSE: { readonly [subject: string]: string } = {
  mine: 'your code',
  solution: 'the solution',
  reference: 'the reference',
};

const header = (result: Result, { lab, paint }: FeedbackContext): string[] => {
  const { subject, seed, points, pointsMax } = result;
  const lead = `lab ${lab.number}  ${lab.title}  `;
  const whose = Object.hasOwn(WHOSE, subject) ? WHOSE[subject] : `the code in ${subject}`;
  // The learner's own schedules give none.
  const score = pointsMax === 0 ? '' : `, ${points} of ${counted(pointsMax, 'point')}`;
  const text = `${whose}, seed ${seed}${score}`;
  return paintLead(hanging(lead, text), lead.length, paint.strong);
};

/** The check that is shown in full: ours to fix first, then what is written and wrong, then what is not written. */
export const firstOpen = <Check extends { readonly verdict: CheckVerdict }>(
  checks: readonly Check[],
): Check | undefined =>
  checks.find(({ verdict }) => verdict === 'defect') ??
  checks.find(({ verdict }) => verdict === 'fail') ??
  checks.find(({ verdict }) => verdict === 'unfinished') ??
  checks.find(({ verdict }) => verdict !== 'pass');

const EXPECTED_RED = 'EXPECTED RED  ';

/** Nothing is wrong, and not everything is written. */
const expectedRed = ({ checks }: Result, paint: Paint): string[] => {
  const waiting = checks.filter(({ verdict }) => verdict === 'unfinished').length;
  const of = `${waiting} of ${counted(checks.length, 'check')} ${waiting === 1 ? 'waits' : 'wait'}`;
  const text = `${of} for code that is not written yet, ${checks.length - waiting} pass: as it should be`;
  return paintLead(hanging(EXPECTED_RED, text), EXPECTED_RED.length, paint.open);
};

/** The code could not be loaded: nothing else is known. */
const loadLines = (problem: LoadProblem, context: FeedbackContext): string[] => {
  const { lab, ofWords, watching, paint } = context;
  const { where, reason } = problem;
  const place = where ? `${whereText(where, context.pathOf)}  ` : '';
  // The reason begins with the place as the grader names it; here it stands with its folder.
  const named = where ? `${where.file}:${where.line} ` : '';
  const words = named !== '' && reason.startsWith(named) ? reason.slice(named.length) : reason;
  const lead = 'FAIL  ';
  const again = `npm run lab ${lab.number}${ofWords}`;
  return [
    ...wrap(`${place}${words}`, COLUMNS_MAX - lead.length, 4).map((line, index) =>
      index === 0 ? paint.bad(lead) + line : ' '.repeat(lead.length) + line,
    ),
    ...(where ? field('do this', 'fix that line, then save') : []),
    ...(context.notes ?? []),
    nextLine(watching || context.isCopy ? again : `${again} watch`),
  ];
};

/** What is said of all checks, above the one that is shown in full. */
const listLines = (
  { checks }: Result,
  open: CheckResult | undefined,
  { all, paint }: FeedbackContext,
  room: Room,
): string[] => {
  // The long verdict of a pass has these notes under `proved`.
  const notes = open || !all ? passNotes(checks).flatMap((text) => field('note', text)) : [];
  if (all) return [...checkLines(checks, open, paint), ...notes];
  return [
    ...(open && checks.length > 1 ? foldedLines(checks, paint) : []),
    ...notes,
    ...(open?.printed ? [] : printedRows(checks, room.otherPrints)),
  ];
};

const linesIn = (result: Result, context: FeedbackContext, room: Room): string[] => {
  const { checks } = result;
  const open = firstOpen(checks);
  const head = header(result, context);
  const list = listLines(result, open, context, room);
  const remarks = remarkLines(result, context, room);
  const gap = room.hasGap ? [''] : [];
  if (!open) return [...head, ...list, ...gap, ...passLines(result, remarks, context)];
  const onlyUnfinished = checks.every(
    ({ verdict }) => verdict === 'pass' || verdict === 'unfinished',
  );
  return [
    ...head,
    ...(room.hasLists ? [...list, ...remarks] : []),
    ...gap,
    ...(onlyUnfinished ? expectedRed(result, context.paint) : []),
    ...openCheckLines(open, context, room),
  ];
};

/** Everything that is said about a result. */
export const feedback = (result: Result, context: FeedbackContext): string[] => {
  const { checks, problem, remarks = [] } = result;
  if (problem) return [...header(result, context), ...loadLines(problem, context)];
  // A passed check is graded alone to see its remarks, or else its measurements.
  if (context.all || (checks.length === 1 && !firstOpen(checks) && remarks.length === 0)) {
    return linesIn(result, { ...context, all: true }, FULL_ROOM);
  }
  const room = roomThatFits(
    (each) => linesIn(result, { ...context, paint: plain }, each),
    screenRows() - (context.takenRows ?? 0),
  );
  return linesIn(result, context, room);
};
