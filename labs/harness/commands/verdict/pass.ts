/**
 * Formats the verdict of a pass for the terminal. It ends with the lab's figure, a measurement that the learner can try
 * to improve.
 */
import { counted, field, nextLine } from '#labs/harness/context/layout.ts';
import type { ExplainedFigure } from '../../verdict/figure.ts';
import type { Verdict, VerdictIn } from '../../verdict/verdict.ts';
import type { FeedbackContext } from './feedback-context.ts';

const figureLines = (
  { text, price, best, bestPrice }: ExplainedFigure,
  { paint }: FeedbackContext,
): string[] => [
  ...field('result', text).map((line) => paint.strong(line)),
  ...(price === undefined ? [] : field('trade-off', price)),
  ...(best === undefined ? [] : field('best', best)),
  ...(bestPrice === undefined ? [] : field('', `its trade-off: ${bestPrice}`)),
];

const provedLines = ({ checks, notCovered }: Verdict): string[] => [
  ...checks.flatMap(({ id, proved }, index) =>
    proved === undefined ? [] : field(index === 0 ? 'tested' : '', `${id} ${proved}`),
  ),
  ...(notCovered === '' ? [] : field('untested', notCovered)),
];

export const passLines = (
  verdict: VerdictIn<'passed'>,
  remarks: readonly string[],
  context: FeedbackContext,
): string[] => [
  context.paint.good(`PASS  ${counted(verdict.checks.length, 'check')}`),
  ...remarks,
  ...(context.all
    ? provedLines(verdict)
    : field('more', 'add the word "all" to see what each check tested')),
  ...(context.notes ?? []),
  ...verdict.goals.flatMap((goal) => field('goal', goal)),
  ...(verdict.figure ? figureLines(verdict.figure, context) : []),
  nextLine(context.afterPass),
];
