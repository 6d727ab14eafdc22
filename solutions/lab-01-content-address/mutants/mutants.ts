/** Mutants of lab 01, in the order of the checks that catch them. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { names } from './names.ts';
import { readers } from './readers.ts';
import { texts } from './texts.ts';

export const mutants: readonly Mutant[] = [...texts, ...names, ...readers];
