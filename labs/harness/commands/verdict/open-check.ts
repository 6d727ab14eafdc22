/** Formats the one check that a verdict shows in full, which does not pass, and the next command. */
import { GAP } from '#checkpoint';
import { asWritten } from '#reference/terminal/commands-here.ts';
import {
  field,
  fieldLine,
  hanging,
  nextLine,
  plain,
  type Paint,
} from '#labs/harness/context/layout.ts';
import { allowanceText } from '../../grading/allowance.ts';
import type { CheckResult } from '../../grading/result.ts';
import type { ExplainedCheck } from '../../verdict/check.ts';
import { commandFor } from '../../verdict/command.ts';
import type { VerdictIn } from '../../verdict/verdict.ts';
import type { FeedbackContext } from './feedback-context.ts';
import { findingLines, inputLines, whereLine } from './finding.ts';
import { paintLead, paintVerdict } from './headline.ts';
import { FULL_ROOM, wideLines, type Room } from './room.ts';
import { eventLines, traceIn, withMark } from './trace.ts';

const PRINTS_COLUMN = fieldLine('', '').length;

/**
 * Shows the first lines that the code printed. If the calls have names, it shows the lines up to the failed call, and
 * marks that call.
 */
const printedLines = (
  { printed = '', printedByNodes, finding }: CheckResult,
  { prints }: Room,
): string[] => {
  // Lines that nodes print are shown in the trace, with the names that the trace uses.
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
const evidenceLines = (check: ExplainedCheck, room: Room, paint: Paint): string[] => [
  ...check.facts.flatMap(({ name, text }) =>
    name === 'input' ? inputLines(text, room.fieldLines) : field(name, text, room.fieldLines),
  ),
  ...eventLines(
    traceIn(check.finding?.trace ?? [], room),
    paint,
    room.prints > 2 ? 2 : wideLines(2),
    check.where?.file,
  ),
  ...printedLines(check, room),
];

const ruleLines = ({ progress }: ExplainedCheck, { hasLists }: Room): string[] => {
  if (!progress) return [];
  const { summary, holding, broken, untested } = progress;
  if (!hasLists) return field('progress', summary);
  return [
    ...field('progress', holding.length === 0 ? summary : `${summary}: ${holding.join('; ')}`),
    ...(broken.length > 0 ? field('broken', broken.join('; ')) : []),
    ...(untested.length > 0 ? field('later', `not tested yet: ${untested.join('; ')}`) : []),
  ];
};

/** Where the lab's page explains the step of this check. */
const stepLines = ({ step }: ExplainedCheck, { lab, page }: FeedbackContext): string[] => {
  if (!step || page === undefined) return [];
  return [fieldLine(`step ${step.number}/${lab.steps!.length}`, page + step.anchor)];
};

/** Whether a replay has events or lines that even the long verdict leaves out. */
const isReplayLonger = ({ finding, reason, printed = '', events = 0 }: CheckResult): boolean => {
  // A failure with both a finding and a `reason` occurs only after earlier inputs, and a replay runs one input alone.
  if (finding && reason !== undefined) return false;
  if (printed.trimEnd().split('\n').length > FULL_ROOM.prints) return true;
  if (!finding) return false;
  const isCut =
    findingLines(finding, FULL_ROOM.fieldLines).length < findingLines(finding, Infinity).length;
  const traced = (finding.trace ?? []).filter(
    ({ printed, text }) => !printed && text !== GAP,
  ).length;
  // A single event adds nothing to the field `saw`.
  return isCut || events > Math.max(1, Math.min(traced, FULL_ROOM.events));
};

/** The command that shows what this room leaves out, if it leaves anything out. */
const commandForMore = (
  check: ExplainedCheck,
  context: FeedbackContext,
  room: Room,
): string | undefined => {
  const { lab, ofWords, allCommand = `npm run lab ${lab.number} all${ofWords}` } = context;
  if (!room.hasLists) return allCommand;
  if (check.verdict === 'fail' && check.token !== undefined && isReplayLonger(check)) {
    return commandFor({ kind: 'replay', token: check.token }, lab.number, { ofWords });
  }
  const textIn = (each: Room): string => evidenceLines(check, each, plain).join('\n');
  return textIn(room) === textIn(FULL_ROOM) ? undefined : allCommand;
};

/** The lines for a check that does not pass. The last ones say where to look and what to type. */
export const openCheckLines = (
  { shown: check, next }: VerdictIn<'open'>,
  context: FeedbackContext,
  room: Room,
): string[] => {
  const { lab, ofWords, paint, pathOf, notes = [] } = context;
  const { id, verdict, label, headline, finding, where, toDo } = check;
  const lead = `${id} ${label}  `;
  return [
    ...paintLead(hanging(lead, headline, finding ? 2 : 4), lead.length, (text) =>
      paintVerdict(verdict, text, paint),
    ),
    ...evidenceLines(check, room, paint),
    ...(check.standIns ? field('note', `this ran ${allowanceText(check)}`) : []),
    ...ruleLines(check, room),
    ...(where ? [whereLine(where, pathOf)] : []),
    ...(toDo === undefined ? [] : field('do this', toDo)),
    ...(room.hasLists ? stepLines(check, context) : []),
    ...notes,
    nextLine(
      commandForMore(check, context, room) ??
        commandFor(next, lab.number, { ofWords, current: id }),
    ),
  ];
};
