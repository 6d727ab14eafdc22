/** The checkpoint (all checks) of lab 17, two-phase commit: votes, locks and recovery, and two questions. */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { protocolChecks } from '#labs/harness/protocol-world/checks.ts';
import { ownSchedules } from '#labs/harness/protocol-world/own.ts';
import { CLUSTERS } from './checks/clusters.ts';
import { explainCheck } from './checks/explain.ts';
import { BLOCKED } from './checks/scenes.ts';
import { TASKS } from './checks/tasks.ts';
import { traceCheck } from './checks/trace.ts';
import { hints } from './hints.ts';

/** `checks/clusters.ts` has the nodes, `checks/laws.ts` the laws, and `checks/tasks.ts` the scenes of each check. */
export const checkpoint: Checkpoint = {
  budget: BUDGET,
  checks: withHints(hints, [...protocolChecks(CLUSTERS, TASKS), traceCheck, explainCheck]),
  own: ownSchedules(CLUSTERS, '17.8', BLOCKED),
  notCovered: 'a coordinator that never restarts, a lost disk, and a user who repeats a payment',
  reference: {},
};
