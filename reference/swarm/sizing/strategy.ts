/**
 * Chooses a consensus algorithm for a size, a deadline and a kind of fault, by a cost model.
 *
 * The model counts what one decision without faults costs, and tests compare these counts with runs. Prices turn the
 * counts into a time. The strategy chooses the first algorithm that fits. If none is in time, it chooses the fastest.
 */
import assert from 'node:assert/strict';
import { ALGORITHMS, type AlgorithmName } from '../consensus/catalog.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { closedFormRounds } from './oracle.ts';

/** crash: agents stop. byzantine: they lie. */
export const FAULT_MODELS = ['crash', 'byzantine'] as const;
export type FaultModel = (typeof FAULT_MODELS)[number];

export const STRATEGY_AGENTS_MAX = 2_000_000;

export interface Demand {
  readonly agents: number;
  /** The time in which a decision should reach every agent. */
  readonly latencyMsMax: number;
  readonly faults: FaultModel;
}

/** The counts of one decision. */
interface Work {
  /** Message delays, one after another. */
  readonly delays: number;
  /** Of all agents together. */
  readonly messages: number;
  /** Messages that the busiest agent sends and receives. */
  readonly peakLoad: number;
  /** Signatures that the busiest agent checks. */
  readonly peakChecks: number;
}

export interface Cost extends Work {
  readonly algorithm: AlgorithmName;
  readonly latencyMs: number;
}

export interface Candidate extends Cost {
  /** `unsafe`: it does not survive liars. `needless`: it pays for liars, and there are none. */
  readonly fit: 'fits' | 'too-slow' | 'too-many-messages' | 'unsafe' | 'needless';
}

export interface Strategy extends Cost {
  readonly isInTime: boolean;
  /** All algorithms, in the order of preference. */
  readonly candidates: readonly Candidate[];
}

/** Assumptions about the machines. A run does not measure them. */
export interface Prices {
  readonly roundTripMs: number;
  /** To send or receive one message: system call, framing, authentication code. */
  readonly messageMs: number;
  /** To verify one Ed25519 signature in Node. */
  readonly checkMs: number;
  /** The most messages that a decision with a leader may cost. PBFT reaches this at a thousand agents. */
  readonly messagesMax: number;
}

export const PRICES_DEFAULT: Prices = {
  roundTripMs: 10,
  messageMs: 0.01,
  checkMs: 0.104,
  messagesMax: 2_000_000,
};

export const chooseStrategy = (demand: Demand, prices: Prices = PRICES_DEFAULT): Strategy => {
  const { agents, latencyMsMax } = demand;
  assert(
    Number.isSafeInteger(agents) && agents >= 2 && agents <= STRATEGY_AGENTS_MAX,
    `expected from 2 to ${STRATEGY_AGENTS_MAX} agents, came ${agents}`,
  );
  assert(latencyMsMax >= 0, `expected a deadline of 0 ms or more, came ${latencyMsMax}`);
  const candidates = ALGORITHMS.map((algorithm): Candidate => {
    const cost = costOf(algorithm, demand, prices);
    return { ...cost, fit: fitOf(cost, demand, prices) };
  });
  const { fit, ...cost } =
    candidates.find((each) => each.fit === 'fits') ??
    candidates.filter((each) => each.fit === 'too-slow').sort((a, b) => a.latencyMs - b.latencyMs)[0]!; // prettier-ignore
  return { ...cost, isInTime: fit === 'fits', candidates };
};

/** What one decision costs with that algorithm. */
export const costOf = (algorithm: AlgorithmName, demand: Demand, prices = PRICES_DEFAULT): Cost => {
  const work = WORK[algorithm](demand);
  const { roundTripMs, messageMs, checkMs } = prices;
  const { delays, peakLoad, peakChecks } = work;
  const latencyMs = (delays * roundTripMs) / 2 + peakLoad * messageMs + peakChecks * checkMs;
  return { algorithm, ...work, latencyMs };
};

/** Gossip has no limit on messages: they are spread over all agents, and no other algorithm is left. */
const fitOf = (cost: Cost, { faults, latencyMsMax }: Demand, prices: Prices): Candidate['fit'] => {
  if (cost.algorithm !== 'gossip') {
    const isRaft = cost.algorithm === 'raft';
    if (isRaft && faults === 'byzantine') return 'unsafe';
    if (!isRaft && faults === 'crash') return 'needless';
    if (cost.messages > prices.messagesMax) return 'too-many-messages';
  }
  return cost.latencyMs <= latencyMsMax ? 'fits' : 'too-slow';
};

const WORK: Readonly<Record<AlgorithmName, (demand: Demand) => Work>> = {
  /** The entry, the replies, and the message that tells the followers about the commit. */
  raft: ({ agents }) => {
    const messages = 3 * (agents - 1);
    return { delays: 3, messages, peakLoad: messages, peakChecks: 0 };
  },
  /** An agent checks the request, and two quorums without its own votes. */
  pbft: ({ agents }) => ({
    delays: 3,
    messages: 2 * agents * (agents - 1),
    peakLoad: 4 * (agents - 1),
    peakChecks: 2 * quorumOf(agents).votesMin - 1,
  }),
  /** Four exchanges with the leader. An agent checks the request and three certificates. */
  hotstuff: ({ agents }) => {
    const messages = 8 * (agents - 1);
    const peakChecks = 3 * quorumOf(agents).votesMin + 1;
    return { delays: 8, messages, peakLoad: messages, peakChecks };
  },
  /** A digest and an answer for each contact. If agents lie, a committee votes before the state spreads. */
  gossip: (demand) => {
    const { agents } = demand;
    const { fanOut, spreadRounds, voters, voteRounds } = gossipPlanOf(demand);
    const rounds = voteRounds + spreadRounds;
    return {
      delays: Math.ceil(DELAYS_PER_GOSSIP_ROUND * rounds),
      messages: 2 * (agents * fanOut * spreadRounds + voters * COMMITTEE_FAN_OUT * voteRounds),
      peakLoad: 2 * rounds * (fanOut + inDegreeMax(agents, fanOut)),
      peakChecks: voters,
    };
  },
};

/** A contact takes two delays to pull a state, and three to push it. This is the measured mean. */
export const DELAYS_PER_GOSSIP_ROUND = 2.4;

/** A committee of this size is unsafe in one of 10^9 draws, if this share of the agents lies. */
const COMMITTEE_MEMBERS = 88;
export const COMMITTEE_LIAR_SHARE = 0.1;
const COMMITTEE_FAN_OUT = 3;

/** Up to a size, a fan-out. */
const FAN_OUTS = [
  [10, 3],
  [100, 5],
  [1_000, 8],
  [10_000, 10],
  [100_000, 12],
  [Infinity, 15],
] as const;

export interface GossipPlan {
  readonly fanOut: number;
  readonly spreadRounds: number;
  /** At most this many agents are in the committee. 0 if no agent lies. */
  readonly voters: number;
  readonly voteRounds: number;
}

/** How gossip would meet the demand. The vote takes two spreads among the committee: the state, and then the votes. */
export const gossipPlanOf = ({ agents, faults }: Demand): GossipPlan => {
  const fanOut = Math.min(agents - 1, FAN_OUTS.find(([size]) => agents <= size)![1]);
  const voters = faults === 'crash' ? 0 : Math.min(agents, COMMITTEE_MEMBERS);
  return {
    fanOut,
    spreadRounds: Math.ceil(closedFormRounds(agents, fanOut)),
    voters,
    voteRounds: voters === 0 ? 0 : Math.ceil(2 * closedFormRounds(voters, COMMITTEE_FAN_OUT)),
  };
};

/** Contacts that others open with the busiest agent in a round: the mean, and a bound on the Poisson tail. */
const inDegreeMax = (agents: number, fanOut: number): number =>
  Math.min(agents - 1, Math.ceil(fanOut + 3 * Math.sqrt(fanOut) + Math.log2(agents)));
