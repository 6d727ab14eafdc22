/** Formats the fields of a failure for the terminal: `input`, `saw`, `expected`, `because` and `where`. */
import type { Finding } from '#checkpoint';
import { field, fieldLine } from '#labs/harness/context/layout.ts';
import type { SourceLine } from '../../grading/result.ts';
import { whereText } from '../../naming.ts';

/** A field whose text keeps its spacing: a path is never wrapped. */
export const whereLine = (where: SourceLine, pathOf: (file: string) => string): string =>
  fieldLine('where', whereText(where, pathOf));

/** A step of a schedule; a line is not broken within one. */
const STEP = /\b(?:write \w+|wait [\d.]+|(?:cut|mend|part|meet|lose|twice|late) \w+ \w+)(?=,|$)/g;

/** The field `input`. */
export const inputLines = (input: string, linesMax?: number): string[] =>
  field(
    'input',
    input.replaceAll(STEP, (step) => step.replaceAll(' ', '\u00A0')),
    linesMax,
  ).map((line) => line.replaceAll('\u00A0', ' '));

/** The fields `input`, `saw`, `expected` and `because`. */
export const findingLines = (
  { input, saw, expected, because }: Finding,
  linesMax = 3,
): string[] => [
  ...(input === undefined ? [] : inputLines(input, linesMax)),
  ...field('saw', saw, linesMax),
  ...field('expected', expected, linesMax),
  ...field('because', because, linesMax),
];
