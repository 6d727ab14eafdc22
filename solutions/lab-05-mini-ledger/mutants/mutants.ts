/** Mutants of lab 05: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answers } from './answers.ts';
import { arrivals } from './arrivals.ts';
import { lines } from './lines.ts';
import { past } from './past.ts';
import { verdicts } from './verdicts.ts';

export const mutants: readonly Mutant[] = [...lines, ...past, ...verdicts, ...arrivals, ...answers];
