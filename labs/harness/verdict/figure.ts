/**
 * Describes the figure of a passed lab, and compares it with the learner's personal best. The figure is the number that
 * a lab invites the learner to improve.
 */
import type { Figure } from '#checkpoint';
import type { Best } from '../context/state.ts';
import type { Result } from '../grading/result.ts';

export interface ExplainedFigure extends Pick<Figure, 'price'> {
  readonly text: string;
  readonly best?: string;
  /** The price (the other side of the trade-off) of the best figure. It is left out if both figures are equal. */
  readonly bestPrice?: string;
}

/** Writes a number like `7 271` or `13.7`. The first call of `toLocaleString` would delay a verdict by 25 ms. */
export const numberText = (value: number): string =>
  String(Number(value.toFixed(3))).replaceAll(/(?<=\d)(?=(?:\d{3})+\b)/g, ' ');

const figureText = ({ value, unit, reference, better, verb }: Figure): string =>
  `${numberText(value)} ${unit} (${better} is better); the reference ${verb ?? (better === 'less' ? 'needs' : 'reaches')} ${numberText(reference)}`;

const bestText = ({ value, code, before }: Best, result: Result): string =>
  code === result.code && before !== undefined
    ? `${numberText(value)} is your new best; it was ${numberText(before)}`
    : `${numberText(value)} is your best so far`;

/** Returns undefined if no check has a figure. */
export const explainFigure = (
  result: Result,
  best: Best | undefined,
): ExplainedFigure | undefined => {
  const figure = result.checks.find((check) => check.figure)?.figure;
  if (!figure) return undefined;
  return {
    text: figureText(figure),
    ...(figure.price !== undefined && { price: figure.price }),
    ...(best && { best: bestText(best, result) }),
    ...(best?.price && best.value !== figure.value ? { bestPrice: best.price } : {}),
  };
};

/** Returns the figure of a result as the new best, if it is the first one or beats `best`. */
export const newBestOf = (
  { checks, code }: Result,
  best: Best | undefined,
  edition: string,
): Best | undefined => {
  const figure = checks.find((check) => check.figure)?.figure;
  if (!figure) return undefined;
  const { value, price, better } = figure;
  const before = best?.value;
  const isBetter = before === undefined || (better === 'less' ? value < before : value > before);
  return isBetter ? { value, price, before, code, edition } : undefined;
};
