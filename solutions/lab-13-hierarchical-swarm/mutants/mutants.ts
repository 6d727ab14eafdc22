/** Mutants of lab 13: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answers } from './answers.ts';
import { designs } from './designs.ts';
import { groups } from './groups.ts';
import { levels } from './levels.ts';

export const mutants: readonly Mutant[] = [...groups, ...levels, ...designs, ...answers];
