/** Mutants of lab 11: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answers } from './answers.ts';
import { tables } from './tables.ts';

export const mutants: readonly Mutant[] = [...tables, ...answers];
