/**
 * Formats the verdict that a learner reads after `npm run lab 07`. It renders the data of `verdictOf` as lines, and
 * uses no clock, disk or terminal.
 *
 * The lines show, in this order: what was graded; the verdicts of all checks; the first check that does not pass, in
 * full; one next command. Without the word `all`, the text is shortened ("folded") to fit one screen, and a failure
 * comes without remarks and without notes about other checks.
 */
import {
  COLUMNS_MAX,
  counted,
  field,
  hanging,
  nextLine,
  plain,
  wrap,
} from '#labs/harness/context/layout.ts';
import type { Result } from '../../grading/result.ts';
import { whereText } from '../../naming.ts';
import { commandFor } from '../../verdict/command.ts';
import { verdictOf, type Verdict, type VerdictIn } from '../../verdict/verdict.ts';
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
  // The check of the learner's own schedules gives no points.
  const score = pointsMax === 0 ? '' : `, ${points} of ${counted(pointsMax, 'point')}`;
  const text = `${whose}, seed ${seed}${score}`;
  return paintLead(hanging(lead, text), lead.length, paint.strong);
};

/** The lines for code that could not be loaded, so that no check has a verdict. */
const loadLines = (
  { problem, next }: VerdictIn<'not-loaded'>,
  context: FeedbackContext,
): string[] => {
  const { lab, ofWords, paint } = context;
  const { where, headline, toDo } = problem;
  const place = where ? `${whereText(where, context.pathOf)}  ` : '';
  const lead = 'FAIL  ';
  return [
    ...wrap(`${place}${headline}`, COLUMNS_MAX - lead.length, 4).map((line, index) =>
      index === 0 ? paint.bad(lead) + line : ' '.repeat(lead.length) + line,
    ),
    ...(toDo === undefined ? [] : field('do this', toDo)),
    ...(context.notes ?? []),
    nextLine(commandFor(next, lab.number, { ofWords })),
  ];
};

/** The lines about all checks, above the check that is shown in full. */
const listLines = (verdict: Verdict, { all, paint }: FeedbackContext, room: Room): string[] => {
  const { checks, shown: open } = verdict;
  const notes = verdict.notes.flatMap((text) => field('note', text));
  // The long verdict of a pass has these notes under `tested`.
  if (all) return [...checkLines(checks, open, paint), ...(open ? notes : [])];
  return [
    ...(open && checks.length > 1 ? foldedLines(checks, paint) : []),
    ...(open ? [] : notes),
    ...(open?.printed ? [] : printedRows(checks, room.otherPrints)),
  ];
};

const linesIn = (
  verdict: VerdictIn<'passed' | 'open'>,
  context: FeedbackContext,
  room: Room,
): string[] => {
  const head = header(verdict, context);
  const list = listLines(verdict, context, room);
  const isFailureAlone = !context.all && verdict.shown?.verdict === 'fail';
  const remarks = isFailureAlone ? [] : remarkLines(verdict, context, room);
  const gap = room.hasGap ? [''] : [];
  if (verdict.state === 'passed') {
    return [...head, ...list, ...gap, ...passLines(verdict, remarks, context)];
  }
  return [
    ...head,
    ...(room.hasLists ? [...list, ...remarks] : []),
    ...gap,
    ...(verdict.progress
      ? hanging('', verdict.progress).map((line) => context.paint.open(line))
      : []),
    ...openCheckLines(verdict, context, room),
  ];
};

/** Returns all lines of the verdict for a result. */
export const feedback = (result: Result, context: FeedbackContext): string[] => {
  const verdict = verdictOf(result, context.lab, { ...context, isForeign: context.ofWords !== '' });
  const { state, checks, remarks = [] } = verdict;
  if (state === 'not-loaded') return [...header(verdict, context), ...loadLines(verdict, context)];
  // A learner who grades a passing check alone wants to see its remarks, or if it has none, its measurements.
  if (context.all || (checks.length === 1 && state === 'passed' && remarks.length === 0)) {
    return linesIn(verdict, { ...context, all: true }, FULL_ROOM);
  }
  const room = roomThatFits(
    (each) => linesIn(verdict, { ...context, paint: plain }, each),
    screenRows() - (context.takenRows ?? 0),
  );
  return linesIn(verdict, context, room);
};
