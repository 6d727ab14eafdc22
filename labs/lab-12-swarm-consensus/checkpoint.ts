/** The checkpoint of lab 12, swarm consensus: quorums, agents that vote, whole swarms with liars, three questions. */
import { withHints, type Checkpoint } from '#checkpoint';
import { acceptCheck } from './checks/accepting.ts';
import { committeeCheck } from './checks/committee.ts';
import { debugCheck } from './checks/debug.ts';
import { explainCheck } from './checks/explain.ts';
import { quorumChecks } from './checks/quorums.ts';
import { swarmChecks } from './checks/swarms.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { vouchCheck } from './checks/vouching.ts';
import { hints } from './hints.ts';
import * as agent from './reference/agent.ts';
import * as quorum from './reference/quorum.ts';

const [quorumCheck, strangerCheck] = quorumChecks;

export const checkpoint: Checkpoint = {
  checks: withHints(hints, [
    quorumCheck,
    vouchCheck,
    acceptCheck,
    strangerCheck,
    ...swarmChecks,
    committeeCheck,
    traceCheck,
    explainCheck,
    debugCheck,
  ]),
  notCovered:
    'forged signatures, which the kit refuses, certificates in a ledger (the capstone), and groups of agents (lab 13)',
  reference: { quorum: { ...quorum }, agent: { ...agent } },
  versus,
};
