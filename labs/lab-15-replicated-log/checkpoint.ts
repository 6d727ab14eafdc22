/**
 * Lists the checks of lab 15 (replicated log). They test Raft's election, replication and commitment, the handling of
 * clients, and the answers to three questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { create as createRaft } from '#reference/layers/raft/raft.ts';
import { create as createService } from '#reference/layers/raft/service.ts';
import { own } from './checks/own.ts';
import { raftChecks } from './checks/playing.ts';
import { questionChecks } from './checks/questions/questions.ts';
import { hints, hintsByDiagnosis } from './hints.ts';

export const checkpoint: Checkpoint = {
  budget: BUDGET,
  checks: withHints(hints, [...raftChecks, ...questionChecks]),
  hintsByDiagnosis,
  own,
  notCovered:
    'snapshots, changes of membership, sessions that expire, torn writes (lab 10), servers that lie (lab 12)',
  reference: { raft: { create: createRaft }, service: { create: createService } },
};
