/**
 * The checkpoint (all checks) of lab 18, replicated data types: a counter, a set with removal, losses and crashes, and
 * two questions.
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

/** `checks/laws.ts` has the laws, and `checks/tasks.ts` the scenes and searches of each check. */
export const checkpoint: Checkpoint = {
  budget: BUDGET,
  checks: withHints(hints, [...protocolChecks(CLUSTERS, TASKS), traceCheck, explainCheck]),
  hintsByDiagnosis,
  own: ownSchedules(CLUSTERS, '18.7', 'ask ann add milk'),
  notCovered: 'a replica that never returns, one that lies (lab 09), and a lost disk',
  reference: {},
};
