/** What a pass says. It ends with the number to beat. */
import type { Figure } from '#checkpoint';
import { counted, field, nextLine } from '#labs/harness/context/layout.ts';
import type { Best } from '#labs/harness/context/state.ts';
import type { Result } from '../../grading/result.ts';
import type { FeedbackContext } from './feedback-context.ts';

/** `7 271`, `13.7`. */
const numberText = (value: number): string => value.toLocaleString('en-US').replaceAll(',', ' ');

const figureText = ({ value, unit, reference, better, verb }: Figure): string =>
  `${numberText(value)} ${unit}; the reference ${verb ?? (better === 'less' ? 'needs' : 'reaches')} ${numberText(reference)}`;

const bestText = ({ value, code, before }: Best, result: Result): string =>
  code === result.code && before !== undefined
    ? `${numberText(value)} is your new best; it was ${numberText(before)}`
    : `${numberText(value)} is your best so far`;

const figureLines = (result: Result, { best, paint }: FeedbackContext): string[] => {
  const figure = result.checks.find((check) => check.figure)?.figure;
  if (!figure) return [];
  return [
    ...field('figure', figureText(figure)).map((line) => paint.strong(line)),
    ...(figure.price === undefined ? [] : field('price', figure.price)),
    ...(best ? field('best', `${bestText(best, result)} (${figure.better} is better)`) : []),
    ...(best?.price && best.value !== figure.value ? field('', `then: ${best.price}`) : []),
  ];
};

const provedLines = ({ checks, notCovered }: Result): string[] => [
  ...checks.flatMap(({ id, proved }, index) =>
    proved === undefined ? [] : field(index === 0 ? 'proved' : '', `${id} ${proved}`),
  ),
  ...(notCovered === '' ? [] : field('not here', notCovered)),
];

export const passLines = (
  result: Result,
  remarks: readonly string[],
  context: FeedbackContext,
): string[] => [
  context.paint.good(`PASS  ${counted(result.checks.length, 'check')}`),
  ...remarks,
  ...(context.all
    ? provedLines(result)
    : field('more', 'add the word "all" to see what each check tried and measured')),
  ...(context.notes ?? []),
  ...result.checks.flatMap(({ id, goal }) =>
    goal ? field('goal', `${id} ${goal.isMet ? 'met' : 'open, without points'}: ${goal.text}`) : [],
  ),
  ...figureLines(result, context),
  nextLine(context.afterPass),
];
