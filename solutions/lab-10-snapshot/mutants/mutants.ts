/** Mutants of lab 10: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answers } from './answers.ts';
import { bytes } from './bytes.ts';
import { store } from './store.ts';

export const mutants: readonly Mutant[] = [...bytes, ...store, ...answers];
