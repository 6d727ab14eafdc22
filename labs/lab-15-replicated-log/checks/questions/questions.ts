/** The questions of lab 15: the checks that read the learner's `answers.ts`. None of them runs the learner's Raft. */
import type { Check } from '#checkpoint';
import { debugCheck } from './debug.ts';
import { explainCheck } from './explain.ts';
import { traceCheck } from './trace.ts';

export const questionChecks: readonly Check[] = [traceCheck, explainCheck, debugCheck];
