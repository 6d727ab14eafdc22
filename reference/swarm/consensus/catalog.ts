/**
 * The catalogue of the swarm's four consensus algorithms: the faults that each one tolerates, the variant that a
 * Byzantine agent ("liar") runs, and the bugs ("canaries") that can be planted in it.
 */
import { MESSAGE_AGENTS_MAX } from '../engines/options.ts';
import { blake3, toHex } from '#reference/layers/swarm/hash.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Algorithm, ReplicaContext } from './algorithm.ts';
import { createGossip, GOSSIP_RULES } from './gossip.ts';
import { createHotStuff, HOTSTUFF_RULES } from './hotstuff.ts';
import { createPbft } from './pbft.ts';
import { createRaft } from './raft.ts';
import type { ClientRequest } from './signing.ts';

export const ALGORITHMS = ['raft', 'pbft', 'hotstuff', 'gossip'] as const;
export type AlgorithmName = (typeof ALGORITHMS)[number];

export interface Bounds {
  readonly votesMin: number;
  /** With this many agents that do not take part, the others still decide. */
  readonly silentMax: number;
  /** With this many liars, correct agents still agree. */
  readonly liarsMax: number;
}

export interface AlgorithmEntry {
  readonly title: string;
  readonly source: string;
  /** The most agents that a run may have. */
  readonly agentsMax: number;
  readonly replacesLeader: boolean;
  bounds(agents: number): Bounds;
  readonly honest: Algorithm;
  /** A liar runs the same code, without the rules that protect a decision. */
  readonly lying: Algorithm;
}

const majority = (agents: number): Bounds => {
  const votesMin = Math.floor(agents / 2) + 1;
  return { votesMin, silentMax: agents - votesMin, liarsMax: 0 };
};

const byzantine = (agents: number): Bounds => {
  const { votesMin, faultsMax } = quorumOf(agents);
  return { votesMin, silentMax: agents - votesMin, liarsMax: faultsMax };
};

const withContext = (
  algorithm: Algorithm,
  change: (context: ReplicaContext) => Partial<ReplicaContext>,
): Algorithm => ({
  ...algorithm,
  start: (context, saved) => algorithm.start({ ...context, ...change(context) }, saved),
});

const PBFT_WITHOUT_HISTORY = createPbft({ carriedOver: () => undefined });

/** In these rounds a liar contacts everybody: first with its state, and then with its vote. */
const RUSH_ROUNDS = [1, 4];

export const CATALOG: Readonly<Record<AlgorithmName, AlgorithmEntry>> = {
  raft: {
    title: 'Raft',
    source: 'Ongaro and Ousterhout, 2014, section 5',
    agentsMax: MESSAGE_AGENTS_MAX,
    replacesLeader: true,
    bounds: majority,
    honest: createRaft(),
    lying: withContext(createRaft(), () => ({ votesMin: 1 })),
  },
  pbft: {
    title: 'PBFT',
    source: 'Castro and Liskov, 1999, section 4',
    agentsMax: 1_000,
    replacesLeader: true,
    bounds: byzantine,
    honest: createPbft(),
    lying: PBFT_WITHOUT_HISTORY,
  },
  hotstuff: {
    title: 'HotStuff',
    source: 'Yin and others, 2019, section 4',
    agentsMax: MESSAGE_AGENTS_MAX,
    replacesLeader: true,
    bounds: byzantine,
    honest: createHotStuff(),
    lying: createHotStuff({ isHigher: () => false, isSafe: () => true }),
  },
  gossip: {
    title: 'gossip',
    source: 'push-pull with the rule relayed-votes',
    agentsMax: MESSAGE_AGENTS_MAX,
    replacesLeader: false,
    bounds: byzantine,
    honest: createGossip(),
    lying: createGossip({
      contacts: (context, round) =>
        RUSH_ROUNDS.includes(round)
          ? [...Array(context.agents).keys()].filter((peer) => peer !== context.self)
          : GOSSIP_RULES.contacts(context, round),
    }),
  },
};

/** A bug that is planted in every correct agent. It shows that the laws can fail, and what the missing rule is for. */
export interface Canary {
  readonly summary: string;
  readonly algorithms: readonly AlgorithmName[];
  /** Whether the bug is in the format of the messages, so that Byzantine agents have it too. */
  readonly isInFormat?: boolean;
  plant(honest: Algorithm): Algorithm;
}

const ambiguousDigestOf = ({ value, signature }: ClientRequest): string =>
  toHex(blake3(Buffer.concat([signature, Buffer.from(value)])));

export const CANARIES = {
  'stale-leader': {
    summary: 'a voter elects a candidate whose log is older than its own',
    algorithms: ['raft'],
    plant: () => createRaft({ isUpToDate: () => true }),
  },
  'forget-prepared': {
    summary: 'a new view ignores what earlier views have prepared',
    algorithms: ['pbft'],
    plant: () => PBFT_WITHOUT_HISTORY,
  },
  'no-lock': {
    summary: 'an agent votes against its lock',
    algorithms: ['hotstuff'],
    plant: () => createHotStuff({ ...HOTSTUFF_RULES, isSafe: () => true }),
  },
  'small-quorum': {
    summary: 'a quorum has one vote too few',
    algorithms: ALGORITHMS,
    plant: (honest) => withContext(honest, ({ votesMin }) => ({ votesMin: votesMin - 1 })),
  },
  amnesia: {
    summary: 'an agent restarts with an empty disk',
    algorithms: ['raft', 'pbft', 'hotstuff'],
    plant: (honest) => ({ ...honest, start: (context) => honest.start(context) }),
  },
  credulous: {
    summary: "an agent does not check the client's signature",
    algorithms: ['pbft', 'hotstuff', 'gossip'],
    plant: (honest) => withContext(honest, () => ({ isGenuine: () => true })),
  },
  'ambiguous-digest': {
    summary: 'the digest of a request joins its signature and its value without a length',
    algorithms: ['pbft', 'hotstuff'],
    isInFormat: true,
    plant: (honest) => withContext(honest, () => ({ digestOf: ambiguousDigestOf })),
  },
} as const satisfies Readonly<Record<string, Canary>>;
export type CanaryName = keyof typeof CANARIES;
