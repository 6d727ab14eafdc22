/**
 * The interface of an acceptance rule in the swarm simulator: the part of an agent that decides what it stores, sends
 * and accepts. The file also has helpers for bit sets of voters.
 */
import type {
  AgentNumber,
  Equivocation,
  Proposal,
  Quorum,
  QuorumCertificate,
  Standing,
  StateId,
  SwarmDigest,
  SwarmKeys,
  Vote,
} from '#contracts/swarm.ts';
import type { Checks } from '../engines/checks.ts';

/** The states and votes that one message carries. */
export interface Payload {
  readonly proposals: readonly Proposal[];
  readonly votes: readonly Vote[];
}

/** The result of merging a payload. 'false' means that no correct agent would have sent it. */
export type MergeResult = 'news' | 'nothing_new' | 'false';

export interface Acceptance {
  /** Takes a snapshot at the start of a round. Until the next call, the agent sends only what is in the snapshot. */
  freeze(): void;
  /** The digest of the snapshot. */
  digest(): SwarmDigest;
  /** What the other agent lacks of the snapshot, if anything. */
  lackedBy(other: SwarmDigest, whom: AgentNumber): Payload | undefined;
  /** Whether the other agent may have something that this one lacks now. */
  wants(other: SwarmDigest, from: AgentNumber): boolean;
  /** Checks a payload, and stores what is valid and new. */
  take(from: AgentNumber, payload: Payload): MergeResult;
  /** The accepted state. */
  held(): Standing;
  /** The proofs that an agent has signed two states or two votes for one version. */
  evidence(): readonly Equivocation[];
  /** The proof of the accepted state; undefined if nothing is accepted, or if the rule has no votes. */
  certificate(): QuorumCertificate | undefined;
}

/** Who an agent is, and what it knows of the swarm. */
export interface AgentConfig {
  readonly number: AgentNumber;
  readonly agents: number;
  readonly start: Standing;
  /** The agents that vote; undefined if all do. */
  readonly committee: ReadonlySet<AgentNumber> | undefined;
  readonly quorum: Quorum;
  readonly keys: SwarmKeys;
  readonly checks: Checks;
  /** Starts a span of telemetry before a vote is counted, and returns the function that ends it. */
  readonly counting?: () => () => void;
}

/** An empty set of voters, with one bit for each agent. */
export const noVoters = (agents: number): Uint8Array => new Uint8Array(Math.ceil(agents / 8));

export const hasVoter = (voters: Uint8Array, agent: AgentNumber): boolean =>
  ((voters[agent >> 3] ?? 0) & (1 << (agent & 7))) !== 0;

export const addVoter = (voters: Uint8Array, agent: AgentNumber): void => {
  voters[agent >> 3]! |= 1 << (agent & 7);
};

/** The voters that are in `ours` and not in `theirs`. */
export const votersLacking = (ours: Uint8Array, theirs: Uint8Array): readonly AgentNumber[] => {
  const lacking: AgentNumber[] = [];
  for (let at = 0; at < ours.length; at++) {
    const left = ours[at]! & ~(theirs[at] ?? 0);
    for (let bit = 0; left >> bit !== 0; bit++) if ((left >> bit) & 1) lacking.push(at * 8 + bit);
  }
  return lacking;
};

/** Whether any voter is in `ours` and not in `theirs`. */
export const hasMore = (ours: Uint8Array, theirs: Uint8Array): boolean => {
  for (let at = 0; at < ours.length; at++) if (ours[at]! & ~(theirs[at] ?? 0)) return true;
  return false;
};

/** Whether the digest lists this state as a candidate. */
export const isKnownIn = (digest: SwarmDigest, id: StateId): boolean =>
  digest.candidates.some((candidate) => candidate.id === id);
