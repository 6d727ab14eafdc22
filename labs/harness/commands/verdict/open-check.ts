/** The one check that a verdict shows in full, and the next command. */
import { asWritten } from '#reference/terminal/commands-here.ts';
import {
  counted,
  field,
  fieldLine,
  hanging,
  nextLine,
  plain,
  type Paint,
} from '#labs/harness/context/layout.ts';
import { allowanceText } from '../../grading/allowance.ts';
import { PARENTHESES } from '../../checks/parentheses.ts';
import { type CheckResult, hasBrokenAnswers } from '../../grading/result.ts';
import type { FeedbackContext } from './feedback-context.ts';
import { findingLines, inputLines, whereLine } from './finding.ts';
import { headlineOf, paintLead, paintVerdict, WORDS } from './headline.ts';
import { FULL_ROOM, wideLines, type Room } from './room.ts';
import { stepOfCheck } from './step.ts';
import { eventLines, traceIn, withMark } from './trace.ts';

/** What to do, where nothing is wrong and something is to be written. */
const toDo = ({ task, where, asks, reason }: CheckResult): string[] => {
  if (asks) {
    const advice = reason?.endsWith(PARENTHESES) ? `; ${PARENTHESES}` : '';
    return field(
      'do this',
      `see what you are asked, and write the answer there in place of todo(...)${advice}`,
    );
  }
  const what = where?.symbol ?? 'what is missing';
  const which = task === undefined ? '' : `task ${task}: `;
  return field('do this', `${which}write ${what} there in place of todo(...), then save`);
};

/** A reason that the headline or the next lines repeat is left out. */
const reasonOf = (check: CheckResult): string | undefined => {
  const { verdict, reason, where } = check;
  return (verdict === 'unfinished' && where) || reason === headlineOf(check) ? undefined : reason;
};

const PRINTS_COLUMN = fieldLine('', '').length;

/** What the code printed: its first lines, or of named calls those up to the failed one, which is marked. */
const printedLines = (
  { printed = '', printedByNodes, finding }: CheckResult,
  { prints }: Room,
): string[] => {
  // What nodes print stands in the trace, with the names of the trace.
  if (printed === '' || prints === 0 || finding?.trace?.some((line) => line.printed)) return [];
  if (printedByNodes === undefined)
    return field('printed', asWritten(printed).trimEnd(), prints > 1 ? prints : wideLines(1));
  const lines = asWritten(printedByNodes).trimEnd().split('\n');
  const failed = lines.findLastIndex((line) => line.startsWith(`${finding?.call}: `));
  const shown = lines.slice(0, failed + 1 || undefined).slice(-prints);
  const fields = shown.flatMap((line, index) => field(index === 0 ? 'printed' : '', line, 1));
  if (failed >= 0) return [...withMark(fields, ' <- the call that failed', PRINTS_COLUMN)];
  return finding?.call === undefined
    ? fields
    : [...fields, ...field('', `(none of this is from ${finding.call}, which failed)`, 1)];
};

/** What the check saw: its fields, its trace, and what the code printed. */
const evidenceLines = (check: CheckResult, room: Room, paint: Paint): string[] => {
  const { finding, input } = check;
  const reason = reasonOf(check);
  return [
    ...(finding ? findingLines(finding, room.fieldLines) : []),
    ...(input === undefined || finding ? [] : inputLines(input, room.fieldLines)),
    ...(reason === undefined ? [] : field('reason', reason, room.fieldLines)),
    ...eventLines(traceIn(finding?.trace ?? [], room), paint, room.prints > 2 ? 2 : wideLines(2)),
    ...printedLines(check, room),
  ];
};

const ruleLines = ({ rules }: CheckResult, { hasLists }: Room): string[] => {
  if (!rules) return [];
  const holding = rules.filter(({ holds }) => holds).map(({ name }) => name);
  const broken = rules.filter(({ holds }) => !holds).map(({ name }) => name);
  const count = `${holding.length} of ${counted(rules.length, 'rule')} ${holding.length === 1 ? 'holds' : 'hold'}`;
  if (!hasLists) return field('progress', count);
  return [
    ...field('progress', holding.length === 0 ? count : `${count}: ${holding.join('; ')}`),
    ...field('broken', broken.join('; ')),
  ];
};

/** Where the lab's page explains the step of this check. */
const stepLines = ({ id }: CheckResult, { lab, page }: FeedbackContext): string[] => {
  const step = stepOfCheck(lab, id);
  if (!step || page === undefined) return [];
  return [fieldLine(`step ${step.number}/${lab.steps!.length}`, page + step.anchor)];
};

/** Whether a replay has events or lines that even the long verdict leaves out. */
const isReplayLonger = ({ finding, reason, printed = '', events = 0 }: CheckResult): boolean => {
  // With a reason beside the finding, the failure needs earlier inputs, and a replay has none.
  if (finding && reason !== undefined) return false;
  if (printed.trimEnd().split('\n').length > FULL_ROOM.prints) return true;
  if (!finding) return false;
  const isCut =
    findingLines(finding, FULL_ROOM.fieldLines).length < findingLines(finding, Infinity).length;
  const traced = (finding.trace ?? []).filter((line) => !line.printed).length;
  // One event is what `saw` has told.
  return isCut || events > Math.max(1, Math.min(traced, FULL_ROOM.events));
};

/** The command that shows what this room leaves out, if it leaves anything out. */
const commandForMore = (
  check: CheckResult,
  context: FeedbackContext,
  room: Room,
): string | undefined => {
  const { lab, ofWords, allCommand = `npm run lab ${lab.number} all${ofWords}` } = context;
  if (!room.hasLists) return allCommand;
  if (check.verdict === 'fail' && check.token !== undefined && isReplayLonger(check)) {
    return `npm run lab replay ${check.token}${ofWords}`;
  }
  const textIn = (each: Room): string => evidenceLines(check, each, plain).join('\n');
  return textIn(room) === textIn(FULL_ROOM) ? undefined : allCommand;
};

/** The next command for a check that does not pass. */
const nextFor = (
  check: CheckResult,
  { lab, ofWords, watching, isCopy }: FeedbackContext,
): string => {
  const again = `npm run lab ${lab.number}`;
  if (check.asks && check.verdict === 'unfinished') return `${again} case ${check.id}${ofWords}`;
  switch (check.verdict) {
    case 'unfinished':
      if (isCopy) return `${again}${ofWords}`;
      if (ofWords !== '') return `${again}${ofWords} watch`;
      return watching ? `${again} hint` : `${again} watch`;
    case 'environment':
      return 'npm run lab';
    case 'defect':
      return `${again} of reference`;
    case 'blocked':
      return `npm run lab ${check.blockedBy ?? lab.number}`;
    case 'fail':
    case 'pass':
      // A line of the learner's own schedules or answers that cannot be read.
      if (check.pointsMax === 0 || hasBrokenAnswers(check)) return `${again}${ofWords}`;
      return ofWords === '' ? `${again} hint` : `${again}${ofWords}`;
  }
};

/** A check that does not pass. The last lines say where to look and what to type. */
export const openCheckLines = (
  check: CheckResult,
  context: FeedbackContext,
  room: Room,
): string[] => {
  const { paint, pathOf, notes = [] } = context;
  const { id, verdict, finding, where } = check;
  const lead = `${id} ${WORDS[verdict]}  `;
  return [
    ...paintLead(hanging(lead, headlineOf(check), finding ? 2 : 4), lead.length, (text) =>
      paintVerdict(verdict, text, paint),
    ),
    ...evidenceLines(check, room, paint),
    ...(check.standIns ? field('note', `this ran ${allowanceText(check)}`) : []),
    ...ruleLines(check, room),
    ...(where ? [whereLine(where, pathOf)] : []),
    ...(verdict === 'unfinished' ? toDo(check) : []),
    ...(hasBrokenAnswers(check)
      ? field('do this', 'fix that, then save; your code keeps its points')
      : []),
    ...(room.hasLists ? stepLines(check, context) : []),
    ...notes,
    nextLine(commandForMore(check, context, room) ?? nextFor(check, context)),
  ];
};
