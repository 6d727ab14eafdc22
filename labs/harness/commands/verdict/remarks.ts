/** The remarks of a result as lines. */
import { counted, field } from '#labs/harness/context/layout.ts';
import type { Remark, Result } from '../../grading/result.ts';
import type { FeedbackContext } from './feedback-context.ts';
import { findingLines, inputLines, whereLine } from './finding.ts';
import { FULL_ROOM, type Room } from './room.ts';
import { eventLines, traceIn } from './trace.ts';

/** A line for each remark. Where one check is graded alone, its remarks are shown in full. */
export const remarkLines = (
  { checks, remarks = [] }: Result,
  context: FeedbackContext,
  room: Room,
): string[] => {
  if (remarks.length === 0) return [];
  if (remarks.length > room.remarks) {
    return field(
      'remark',
      `add the word "all" to see ${counted(remarks.length, 'remark')}, without points`,
    );
  }
  const isAlone = checks.length === 1;
  const details = ({ finding, input, reason = '', where }: Remark): string[] => [
    ...(finding
      ? findingLines({ ...finding, input })
      : [...inputLines(input, 3), ...field('reason', reason, 3)]),
    ...eventLines(traceIn(finding?.trace ?? [], { ...FULL_ROOM, prints: 0 }), context.paint, 2),
    whereLine(where, context.pathOf),
  ];
  const more = isAlone ? '' : `; details: npm run lab ${remarks[0]!.check}${context.ofWords}`;
  return [
    ...remarks.flatMap((remark) => [
      ...field('remark', `${remark.check} ${remark.text}`),
      ...(isAlone ? details(remark) : []),
    ]),
    ...field('', `a remark costs no points${more}`),
  ];
};
