/**
 * Lists the checks of lab 03 (mailbox): a bounded queue that decides which messages wait and which answer each caller
 * gets, and two questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { create } from '#reference/layers/mailbox/core.ts';
import { overloadCheck } from './checks/overload.ts';
import { questionChecks } from './checks/questions.ts';
import { queueChecks } from './checks/queue.ts';
import { versus } from './checks/versus.ts';
import { hints, hintsByDiagnosis } from './hints.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 200_000 },
  checks: withHints(hints, [...queueChecks, overloadCheck, ...questionChecks]),
  hintsByDiagnosis,
  notCovered:
    'a fair share for each caller (lab 04), what a handler does after its caller was told, and the start and stop of whole components',
  reference: { mailbox: { create } },
  versus,
};
