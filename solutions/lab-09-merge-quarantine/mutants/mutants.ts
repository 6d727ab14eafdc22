/** Mutants of lab 09: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answers } from './answers.ts';
import { forks } from './forks.ts';
import { inboxes } from './inboxes.ts';
import { merges } from './merges.ts';

export const mutants: readonly Mutant[] = [...forks, ...merges, ...inboxes, ...answers];
