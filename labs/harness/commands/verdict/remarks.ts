/** Formats the remarks of a result for the terminal. A remark reports a weakness of the code that costs no points. */
import { counted, field } from '#labs/harness/context/layout.ts';
import type { Remark, Result } from '../../grading/result.ts';
import { checkCommand } from '../../verdict/command.ts';
import type { FeedbackContext } from './feedback-context.ts';
import { findingLines, inputLines, whereLine } from './finding.ts';
import type { Room } from './room.ts';
import { eventLines, traceIn } from './trace.ts';

/** A line for each remark. Where one check is graded alone, its remarks are shown in full, or at least the first. */
export const remarkLines = (
  { checks, remarks = [] }: Result,
  context: FeedbackContext,
  room: Room,
): string[] => {
  if (remarks.length === 0) return [];
  const isAlone = checks.length === 1;
  const isFolded = remarks.length > room.remarks;
  if (isFolded && !isAlone) {
    return field(
      'remark',
      `add the word "all" to see ${counted(remarks.length, 'remark')}, without points`,
    );
  }
  const details = ({ finding, input, reason = '', where }: Remark): string[] => [
    ...(finding
      ? findingLines({ ...finding, input })
      : [...inputLines(input, 3), ...field('reason', reason, 3)]),
    ...eventLines(traceIn(finding?.trace ?? [], { ...room, prints: 0 }), context.paint, 2),
    whereLine(where, context.pathOf),
  ];
  const more = isAlone
    ? ''
    : `; details: ${checkCommand(context.lab.number, remarks[0]!.check)}${context.ofWords}`;
  return [
    ...remarks.flatMap((remark, index) => [
      ...field('remark', `${remark.check} ${remark.text}`),
      ...(isAlone && (index === 0 || !isFolded) ? details(remark) : []),
    ]),
    ...field('', `a remark costs no points${more}`),
  ];
};
