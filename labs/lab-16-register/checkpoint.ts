/**
 * The checkpoint (all checks) of lab 16, the replicated register: quorums, overlapping operations, old messages and
 * crashes, and two questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { protocolChecks } from '#labs/harness/protocol-world/checks.ts';
import { ownSchedules } from '#labs/harness/protocol-world/own.ts';
import { CLUSTERS } from './checks/clusters.ts';
import { explainCheck } from './checks/explain.ts';
import { TASKS } from './checks/tasks.ts';
import { traceCheck } from './checks/trace.ts';
import { hints, hintsByDiagnosis } from './hints.ts';

/** `checks/clusters.ts` has the nodes and the laws, and `checks/tasks.ts` the scenes and searches of each check. */
export const checkpoint: Checkpoint = {
  budget: BUDGET,
  checks: withHints(hints, [...protocolChecks(CLUSTERS, TASKS), traceCheck, explainCheck]),
  hintsByDiagnosis,
  own: ownSchedules(CLUSTERS, '16.8', 'ask ann write 5'),
  notCovered: 'compare-and-set (lab 15), a list of replicas that changes, and a lost disk',
  reference: {},
};
