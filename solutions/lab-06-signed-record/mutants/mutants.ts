/** Mutants of lab 06: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answers } from './answers.ts';
import { hellos } from './hellos.ts';
import { names } from './names.ts';
import { records } from './records.ts';
import { signatures } from './signatures.ts';

export const mutants: readonly Mutant[] = [
  ...names,
  ...signatures,
  ...records,
  ...hellos,
  ...answers,
];
