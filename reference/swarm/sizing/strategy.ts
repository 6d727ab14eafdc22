/**
 * Chooses a consensus algorithm for a swarm by a cost model, given its size, a deadline and a kind of fault.
 *
 * The model counts what one decision without faults costs, and tests compare these counts with runs. Prices turn the
 * counts into a time. Every algorithm is estimated twice: all agents vote, or a committee votes and gossip spreads the
 * result. Of the estimates that fit, the strategy chooses the one with the strongest guarantees.
 */
import assert from 'node:assert/strict';
import { ALGORITHMS, CATALOG, type AlgorithmName } from '../consensus/catalog.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { COMMITTEE_CHANCE_MAX, smallestCommittee } from './committee.ts';
import { closedFormRounds } from './oracle.ts';

/** Under `crash`, faulty agents stop. Under `byzantine`, they may behave in any way. */
export const FAULT_MODELS = ['crash', 'byzantine'] as const;
export type FaultModel = (typeof FAULT_MODELS)[number];

export const STRATEGY_AGENTS_MAX = 2_000_000;

export interface Demand {
  readonly agents: number;
  /** The time in which a decision should reach every agent. */
  readonly latencyMsMax: number;
  readonly faults: FaultModel;
}

/** Who votes. Only estimates with the same electorate survive the same number of faults. */
interface Electorate {
  /** The size of the committee, or null if all agents vote. */
  readonly committee: number | null;
  /** How many of all agents may be faulty. */
  readonly faultyMax: number;
}

/** The counts of one decision, or of a part of it. */
interface Work {
  /** Message delays, one after another, until the last agent has decided. */
  readonly delays: number;
  /** The messages of all agents together. */
  readonly messages: number;
  /** Messages that the busiest agent sends and receives. */
  readonly peakLoad: number;
  /** Signatures that the busiest agent checks. */
  readonly peakChecks: number;
}

export interface Cost extends Work, Electorate {
  readonly algorithm: AlgorithmName;
  readonly latencyMs: number;
}

export interface Candidate extends Cost {
  /**
   * `unsafe` means that the algorithm does not tolerate Byzantine agents, and `needless` that it pays for tolerating
   * them although there are none.
   */
  readonly fit: 'fits' | 'too-slow' | 'too-many-messages' | 'unsafe' | 'needless';
}

export interface Strategy extends Cost {
  readonly isInTime: boolean;
  /** Each algorithm with the electorate of the choice. */
  readonly candidates: readonly Candidate[];
  /** Each algorithm with each electorate. */
  readonly estimates: readonly Candidate[];
}

/** Assumptions about the machines. A run does not measure them. */
export interface Prices {
  readonly roundTripMs: number;
  /** The time to send or receive one message: system call, framing, authentication code. */
  readonly messageMs: number;
  /** The time to verify one Ed25519 signature in Node.js. */
  readonly checkMs: number;
  /** A decision must cost fewer messages than this for each agent. PBFT does so up to a thousand agents. */
  readonly messagesPerAgentBound: number;
}

export const PRICES_DEFAULT: Prices = {
  roundTripMs: 10,
  messageMs: 0.01,
  checkMs: 0.104,
  messagesPerAgentBound: 2_000,
};

/** A committee is sized for this share of faulty agents. */
export const COMMITTEE_LIAR_SHARE = 0.1;
/** A smaller swarm gets no committee, because a vote of all agents is cheap there. */
export const COMMITTEE_AGENTS_MIN = 100;

/**
 * Prefers consensus among all agents, which survives most faults, then consensus in a committee, and then gossip, which
 * is only Byzantine reliable broadcast. If nothing is in time, it chooses the fastest consensus.
 */
export const chooseStrategy = (demand: Demand, prices: Prices = PRICES_DEFAULT): Strategy => {
  const { agents, latencyMsMax } = demand;
  assert(
    Number.isSafeInteger(agents) && agents >= 2 && agents <= STRATEGY_AGENTS_MAX,
    `expected from 2 to ${STRATEGY_AGENTS_MAX} agents, came ${agents}`,
  );
  assert(latencyMsMax >= 0, `expected a deadline of 0 ms or more, came ${latencyMsMax}`);
  const estimates = electoratesOf(demand).flatMap((electorate) =>
    ALGORITHMS.map((algorithm): Candidate => {
      const cost = costOf(algorithm, electorate, demand, prices);
      return { ...cost, fit: fitOf(cost, demand, prices) };
    }),
  );
  const consensus = estimates.filter(({ algorithm }) => CATALOG[algorithm].replacesLeader);
  const { fit, ...cost } =
    consensus.find((each) => each.fit === 'fits') ??
    estimates.find((each) => each.fit === 'fits') ??
    consensus
      .filter((each) => each.fit === 'too-slow')
      .sort((a, b) => a.latencyMs - b.latencyMs)[0]!;
  const candidates = estimates.filter(({ committee }) => committee === cost.committee);
  return { ...cost, isInTime: fit === 'fits', candidates, estimates };
};

/** All agents, and in a large swarm also the committee that `rule committee` would draw. */
const electoratesOf = ({ agents, faults }: Demand): Electorate[] => {
  const faultyMax =
    faults === 'crash' ? CATALOG.raft.bounds(agents).silentMax : quorumOf(agents).faultsMax;
  const all = { committee: null, faultyMax };
  if (agents < COMMITTEE_AGENTS_MIN) return [all];
  const liars = Math.floor(COMMITTEE_LIAR_SHARE * agents);
  const members = smallestCommittee({ agents, liars, chanceMax: COMMITTEE_CHANCE_MAX });
  assert(members.ok, 'expected a share of liars for which a committee exists');
  return [all, { committee: members.value, faultyMax: liars }];
};

/** The time that the busiest agent spends on its messages and signatures. */
export const workMsOf = (
  { peakLoad, peakChecks }: Pick<Work, 'peakLoad' | 'peakChecks'>,
  { messageMs, checkMs }: Prices = PRICES_DEFAULT,
): number => peakLoad * messageMs + peakChecks * checkMs;

const costOf = (
  algorithm: AlgorithmName,
  electorate: Electorate,
  { agents, faults }: Demand,
  prices: Prices,
): Cost => {
  const { committee } = electorate;
  // Without liars, gossip needs no vote: the writer decides alone.
  const hasVote = algorithm !== 'gossip' || faults === 'byzantine';
  const vote = hasVote ? VOTES[algorithm](committee ?? agents) : NO_WORK;
  const plan = spreadPlanOf(agents);
  const spread = committee !== null || !hasVote ? gossipWork(agents, plan) : NO_WORK;
  const work: Work = {
    delays: vote.delays + spread.delays,
    messages: vote.messages + spread.messages,
    peakLoad: vote.peakLoad + spread.peakLoad,
    peakChecks: vote.peakChecks,
  };
  // An agent checks the committee's certificate before it passes it on, so each round waits for those checks.
  const relayChecks =
    committee !== null && faults === 'byzantine' ? plan.rounds * quorumOf(committee).votesMin : 0;
  const latencyMs =
    (work.delays * prices.roundTripMs) / 2 + workMsOf(work, prices) + relayChecks * prices.checkMs;
  return { algorithm, ...electorate, ...work, latencyMs };
};

const fitOf = (cost: Cost, demand: Demand, prices: Prices): Candidate['fit'] => {
  const { algorithm, committee, messages, latencyMs } = cost;
  if (algorithm === 'raft' && demand.faults === 'byzantine') return 'unsafe';
  const paysForLiars = algorithm === 'gossip' ? committee !== null : algorithm !== 'raft';
  if (paysForLiars && demand.faults === 'crash') return 'needless';
  if (messages >= prices.messagesPerAgentBound * demand.agents) return 'too-many-messages';
  return latencyMs <= demand.latencyMsMax ? 'fits' : 'too-slow';
};

const NO_WORK: Work = { delays: 0, messages: 0, peakLoad: 0, peakChecks: 0 };

/** The cost of a vote in each algorithm, by the number of voters. */
export const VOTES: Readonly<Record<AlgorithmName, (voters: number) => Work>> = {
  /** The messages are the entry, the replies, and the one that tells the followers about the commit. */
  raft: (voters) => {
    const messages = 3 * (voters - 1);
    return { delays: 3, messages, peakLoad: messages, peakChecks: 0 };
  },
  /** An agent checks the request, and two quorums without its own votes. */
  pbft: (voters) => ({
    delays: 3,
    messages: 2 * voters * (voters - 1),
    peakLoad: 4 * (voters - 1),
    peakChecks: 2 * quorumOf(voters).votesMin - 1,
  }),
  /** There are four exchanges with the leader. An agent checks the request and three certificates. */
  hotstuff: (voters) => {
    const messages = 8 * (voters - 1);
    const peakChecks = 3 * quorumOf(voters).votesMin + 1;
    return { delays: 8, messages, peakLoad: messages, peakChecks };
  },
  /** Nearly every contact has a third message, because both sides lack votes. An agent checks every vote. */
  gossip: (voters) => {
    const work = gossipWork(voters, votePlanOf(voters));
    return { ...work, messages: (work.messages * 3) / 2, peakChecks: voters };
  },
};

/** A contact takes two delays to pull a state, and three to push it. This is the measured mean. */
export const DELAYS_PER_GOSSIP_ROUND = 2.4;

const VOTE_FAN_OUT = 3;

/** Pairs of a swarm size and the fan-out that is used up to that size. */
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
  readonly rounds: number;
}

/** How gossip brings one state to all agents. */
export const spreadPlanOf = (agents: number): GossipPlan => {
  const fanOut = Math.min(agents - 1, FAN_OUTS.find(([size]) => agents <= size)![1]);
  return { fanOut, rounds: Math.ceil(closedFormRounds(agents, fanOut)) };
};

/** A vote by gossip takes two spreads: the state, and then the votes. */
export const votePlanOf = (voters: number): GossipPlan => ({
  fanOut: Math.min(voters - 1, VOTE_FAN_OUT),
  rounds: Math.ceil(2 * closedFormRounds(voters, VOTE_FAN_OUT)),
});

/** The cost of gossip, with a digest and an answer for each contact. */
const gossipWork = (agents: number, { fanOut, rounds }: GossipPlan): Work => ({
  delays: Math.ceil(DELAYS_PER_GOSSIP_ROUND * rounds),
  messages: 2 * agents * fanOut * rounds,
  peakLoad: 2 * rounds * (fanOut + inDegreeMax(agents, fanOut)),
  peakChecks: 0,
});

/** Contacts that others open with the busiest agent in a round: the mean, and a bound on the Poisson tail. */
const inDegreeMax = (agents: number, fanOut: number): number =>
  Math.min(agents - 1, Math.ceil(fanOut + 3 * Math.sqrt(fanOut) + Math.log2(agents)));
