/**
 * Mutants of lab 07: what people write who have misunderstood something, as edits of the solution. Each
 * is caught first by the check that it names, for the reason that it names.
 */
import type { Mutant, MutantPair } from '#labs/harness/matrix/mutant.ts';
import { answers } from './answers.ts';
import { clocks } from './clocks.ts';
import { late } from './late.ts';
import { liars } from './liars.ts';
import { logs } from './logs.ts';
import { pulling } from './pulling.ts';
import { pushing } from './pushing.ts';
import { remarks } from './remarks.ts';
import { scenes } from './scenes.ts';
import { sharing } from './sharing.ts';
import { storms } from './storms.ts';
import { waiting } from './waiting.ts';

export const covers = ['labs/lab-07-gossip-sync', 'labs/harness/gossip-world'];

export const mutants: readonly Mutant[] = [
  ...clocks,
  ...logs,
  ...pushing,
  ...waiting,
  ...sharing,
  ...pulling,
  ...storms,
  ...late,
  ...liars,
  ...scenes,
  ...remarks,
  ...answers,
];

export const pairs: readonly MutantPair[] = [
  { names: ['counts-entries', 'answers-with-ten'] },
  { names: ['counts-entries', 'waits-without-bound'] },
  { names: ['merge-forgets-authors', 'takes-copies'] },
];
