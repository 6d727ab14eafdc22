/** Mutants of lab 08: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answering } from './answering.ts';
import { answers } from './answers.ts';
import { clocks } from './clocks.ts';
import { filters } from './filters.ts';

export const mutants: readonly Mutant[] = [...clocks, ...filters, ...answering, ...answers];
