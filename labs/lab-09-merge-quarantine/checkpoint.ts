/**
 * The checkpoint (all checks) of lab 09, merge and quarantine. It covers forks, merge reports, the operator's inbox,
 * and two questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { explainCheck } from './checks/explain.ts';
import { forkCheck } from './checks/forks.ts';
import { inboxChecks } from './checks/inbox.ts';
import { mergeCheck } from './checks/merging.ts';
import { orderCheck } from './checks/order.ts';
import { standingChecks } from './checks/standing.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as forks from './reference/forks.ts';
import * as inbox from './reference/inbox.ts';
import * as merge from './reference/merge.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 200_000 },
  checks: withHints(hints, [
    forkCheck,
    orderCheck,
    ...standingChecks,
    mergeCheck,
    ...inboxChecks,
    traceCheck,
    explainCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'entries that a council has settled (lab 12), disputes, and how much of an inbox one peer may fill',
  reference: { forks: { ...forks }, merge: { ...merge }, inbox: { ...inbox } },
  versus,
};
