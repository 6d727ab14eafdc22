/** Mutants of lab 04: what people write who have misunderstood something, as edits of the solution. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answers } from './answers.ts';
import { crowds } from './crowds.ts';
import { rates } from './rates.ts';
import { rules } from './rules.ts';

export const mutants: readonly Mutant[] = [...rules, ...rates, ...crowds, ...answers];
