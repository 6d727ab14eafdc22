/**
 * Lists the checks of lab 12 (swarm consensus). They test quorums, agents that vote, swarms with faulty agents, and the
 * answers to three questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { acceptCheck } from './checks/accepting.ts';
import { splitCheck } from './checks/agreement.ts';
import { certificateCheck } from './checks/certificates.ts';
import { committeeCheck } from './checks/committee.ts';
import { silenceCheck } from './checks/crashes.ts';
import { debugCheck } from './checks/debug.ts';
import { explainCheck } from './checks/explain.ts';
import { quorumCheck } from './checks/quorums.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { vouchCheck } from './checks/vouching.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as agent from './reference/agent.ts';
import * as quorum from './reference/quorum.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 200_000 },
  checks: withHints(hints, [
    quorumCheck,
    vouchCheck,
    acceptCheck,
    certificateCheck,
    silenceCheck,
    splitCheck,
    committeeCheck,
    traceCheck,
    explainCheck,
    debugCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'forged signatures, which the kit refuses, certificates in a ledger (the capstone), and groups of agents (lab 13)',
  reference: { quorum: { ...quorum }, agent: { ...agent } },
  versus,
};
