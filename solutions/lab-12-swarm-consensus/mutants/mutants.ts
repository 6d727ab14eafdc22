/** Mutants of lab 12: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { agents } from './agents.ts';
import { answers } from './answers.ts';
import { quorums } from './quorums.ts';

export const mutants: readonly Mutant[] = [...quorums, ...agents, ...answers];
