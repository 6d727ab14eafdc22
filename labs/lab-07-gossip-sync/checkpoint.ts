/**
 * Lists the checks of lab 07 (gossip sync): version vectors, the log, pushing entries, waiting for parents, pulling
 * missing entries, and three questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { create as createGossip } from '#reference/layers/gossip/gossip.ts';
import { create as createLog } from '#reference/layers/gossip/topic-log.ts';
import * as clock from '#reference/layers/gossip/vector-clock.ts';
import { inWorlds } from '#labs/harness/versus/worlds.ts';
import { MEMBER_LAYERS } from '#labs/harness/gossip-world/member.ts';
import { adapter } from './adapter.ts';
import { clockChecks } from './checks/clocks.ts';
import { debugCheck } from './checks/debug.ts';
import { explainCheck } from './checks/explain.ts';
import { gossipChecks, own } from './checks/gossip.ts';
import { liarChecks } from './checks/liars.ts';
import { logChecks } from './checks/log.ts';
import { chargingOnce } from './checks/once.ts';
import { traceCheck } from './checks/trace.ts';
import { hints, hintsByDiagnosis } from './hints.ts';

export const checkpoint: Checkpoint = {
  budget: BUDGET,
  checks: withHints(hints, [
    ...clockChecks,
    ...logChecks,
    ...[...gossipChecks, ...liarChecks].map(chargingOnce),
    traceCheck,
    explainCheck,
    debugCheck,
  ]),
  hintsByDiagnosis,
  own,
  notCovered:
    'whom you ask and how often, whether a peer that is behind gets a digest at once, which entries are dropped when too many wait, which branch of a fork counts (lab 09), budgets and filters for large differences (lab 08), crashes and torn writes (lab 10)',
  reference: { clock: { ...clock }, log: { create: createLog }, gossip: { create: createGossip } },
  around: MEMBER_LAYERS,
  versus: inWorlds(adapter, { file: 'gossip.ts', symbol: 'create' }),
};
