/**
 * The checkpoint (all checks) of lab 08, the pull protocol. It covers ranges from version vectors, Bloom filters, the
 * answers to pull requests, and the cost in rounds and bytes.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { budgetCheck } from './checks/budget.ts';
import { clockCheck } from './checks/clocks.ts';
import { explainCheck } from './checks/explain.ts';
import { fillingCheck } from './checks/filling.ts';
import { roundsCheck } from './checks/rounds.ts';
import { saltCheck } from './checks/salts.ts';
import { sendingChecks } from './checks/sending.ts';
import { shapeCheck } from './checks/shapes.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as clocks from './reference/clocks.ts';
import * as filter from './reference/filter.ts';
import * as pull from './reference/pull.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 200_000 },
  checks: withHints(hints, [
    clockCheck,
    shapeCheck,
    fillingCheck,
    saltCheck,
    ...sendingChecks,
    budgetCheck,
    roundsCheck,
    traceCheck,
    explainCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'whom to ask and when (lab 07), which branch of a fork counts (lab 09), and logs of more than 8 192 entries, which a node compares by ranges of ids',
  reference: { clocks: { ...clocks }, filter: { ...filter }, pull: { ...pull } },
  versus,
};
