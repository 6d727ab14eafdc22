/**
 * Layer 12, the swarm: a Byzantine reliable broadcast of one versioned state, among ten to a million agents (simulated
 * nodes).
 *
 * An agent does three separate things with a state:
 *
 * - It **receives** the state. Rounds of push-pull gossip spread it.
 * - It **votes** for the state. An agent signs one vote per version, for the first valid state.
 * - It **accepts** the state (decides on it), by one of the `ACCEPTANCE_RULES`. Only `direct-votes` and the rules after
 *   it tolerate a Byzantine agent.
 *
 * Time is counted in rounds. No order of events depends on a clock.
 *
 * A round is the same in all engines of the simulator. Every agent contacts `fanOut` other agents, chosen uniformly at
 * random. In a contact, each side sends what it knew at the end of the previous round.
 */

/** The id of a state: the BLAKE3 hash of all its fields, in 64 lower-case hex digits. */
export type StateId = string;

/** The index of an agent among the members, from 0. The number also selects the agent's key. */
export type AgentNumber = number;

/** The id of version 0, which has no writer. The first written state has it as `previousHash`. */
export const GENESIS_STATE_ID: StateId = '0'.repeat(64);

/** One proposal of a value. */
export interface VersionedState {
  readonly epoch: number;
  /**
   * The accepted version plus 1. A higher version is refused, so a Byzantine agent cannot use up the version numbers.
   */
  readonly version: number;
  /** The id of the accepted state that this state follows. */
  readonly previousHash: StateId;
  /** The BLAKE3 hash of the value, in 64 hex digits. The value itself is sent separately. */
  readonly valueHash: string;
  readonly writer: AgentNumber;
}

/** A state with its id and the signature of its writer. */
export interface SignedState extends VersionedState {
  readonly id: StateId;
  /** The writer's Ed25519 signature over a domain tag and the id, 64 bytes. */
  readonly signature: Uint8Array;
}

/** A signed statement that the voter supports this state, and no other state with the same version. */
export interface Vote {
  readonly epoch: number;
  readonly version: number;
  readonly id: StateId;
  readonly voter: AgentNumber;
  /** The voter's Ed25519 signature over a domain tag, the epoch, the version and the id, 64 bytes. */
  readonly signature: Uint8Array;
}

/**
 * The proof of an equivocation: two votes of one voter, or two states of one writer, for the same epoch and version.
 * Anybody who has the public keys can check it.
 */
export type Equivocation =
  | { readonly by: AgentNumber; readonly votes: readonly [Vote, Vote] }
  | { readonly by: AgentNumber; readonly states: readonly [SignedState, SignedState] };

/** A state with the votes of a quorum. The receiver can check it without trusting the sender. */
export interface QuorumCertificate {
  readonly state: SignedState;
  /** The votes, sorted by voter. */
  readonly votes: readonly Vote[];
}

/**
 * How many of the `members` may be Byzantine, and how many votes a decision needs.
 *
 * ```text
 * faultsMax = floor((members - 1) / 3)
 * votesMin  = floor((members + faultsMax) / 2) + 1
 * ```
 *
 * Any two quorums share an honest member. The honest members can form a quorum without the Byzantine ones.
 */
export interface Quorum {
  readonly members: number;
  readonly faultsMax: number;
  readonly votesMin: number;
}

/**
 * The rules by which an agent accepts a state, weakest first. A Byzantine agent can break each of the first three
 * rules.
 */
export const ACCEPTANCE_RULES = [
  /**
   * Accepts the highest version whose hash is right. One Byzantine agent breaks this rule, because a hash proves
   * integrity, not authority.
   */
  'highest-version',
  /**
   * Also requires that the writer signed the state, that its version is the next one, and that it links to the accepted
   * state. A writer that signs two states breaks this rule: an agent that receives the other state later replaces its
   * own.
   */
  'signed-writer',
  /**
   * Also requires that enough agents hold the version, whatever its hash. This rule breaks if two states have one
   * version, because votes for one state count for the other.
   */
  'version-votes',
  /**
   * Requires a quorum of votes for this exact id, each received directly from its voter. This rule is safe but slow, as
   * in the coupon collector's problem.
   */
  'direct-votes',
  /** Requires a quorum of signed votes for this exact id, received from any agent: a quorum certificate. */
  'relayed-votes',
  /** A randomly chosen committee certifies the state, and gossip spreads the certificate. */
  'committee',
] as const;
/** One of `ACCEPTANCE_RULES`. */
export type AcceptanceRule = (typeof ACCEPTANCE_RULES)[number];

/**
 * The behaviours of Byzantine agents. The options of a run name one behaviour, and the share or the number of such
 * agents.
 */
export const LIES = ['silent', 'forge', 'bad-hash', 'equivocate', 'flood'] as const;
/** One of `LIES`. */
export type Lie = (typeof LIES)[number];

/** Signs and verifies with the key of an agent, selected by its number. */
export interface SwarmKeys {
  sign(agent: AgentNumber, message: Uint8Array): Uint8Array;
  verify(agent: AgentNumber, message: Uint8Array, signature: Uint8Array): boolean;
}

/** The last state that an agent accepted, and the writer of the next state. */
export interface Standing {
  readonly epoch: number;
  readonly version: number;
  readonly id: StateId;
  /** The writer of the epoch. States by other agents do not count. */
  readonly writer: AgentNumber;
}

/** A state with its value, as it is offered to an agent. */
export interface Proposal {
  readonly state: SignedState;
  readonly value: Uint8Array;
}

/**
 * A summary of what an agent knew at the end of the previous round. From two digests, both sides see what each side
 * lacks.
 */
export interface SwarmDigest {
  readonly version: number;
  readonly id: StateId;
  /** The states that are being voted on. There are several only if the writer equivocates. */
  readonly candidates: readonly {
    readonly id: StateId;
    /** One bit for each agent whose vote the sender holds. Agent `n` is bit `n % 8` of byte `floor(n / 8)`. */
    readonly voters: Uint8Array;
  }[];
}

/**
 * The messages between agents. An agent sends its digest first. States and votes follow only if the digests differ.
 *
 * - `push_pull` opens a contact. The answer is `push`, `pull`, both of them, or `ack`.
 * - `push` carries the states and votes that the receiver lacks.
 * - `pull` asks for the states and votes that the sender lacks. The answer is `push`.
 * - `ack` means that neither side has anything new for the other.
 */
export type SwarmMessage =
  | { readonly type: 'push_pull'; readonly digest: SwarmDigest }
  | { readonly type: 'pull'; readonly digest: SwarmDigest }
  | {
      readonly type: 'push';
      readonly proposals: readonly Proposal[];
      readonly votes: readonly Vote[];
    }
  | { readonly type: 'ack'; readonly version: number };
/** The name of a message between agents. */
export type SwarmMessageType = SwarmMessage['type'];

/** The interface through which an engine runs one agent, honest or not. */
export interface SwarmAgent {
  /** Starts a round. In this round, the agent sends only what it has learned before this call. */
  begin(round: number): void;
  /** Returns the message that opens a contact. Undefined if the agent sends nothing. */
  open(to: AgentNumber): SwarmMessage | undefined;
  /**
   * Handles a message, and returns the answers in order. The agent passes on new information from the next round on.
   */
  hear(from: AgentNumber, message: SwarmMessage): readonly SwarmMessage[];
  /** The state that the agent has accepted, including what it has learned in this round. */
  held(): Standing;
}

/** The result of one round. */
export interface RoundReport {
  readonly round: number;
  /** The number of honest agents that hold the newest accepted state at the end of the round. */
  readonly informed: number;
  readonly contacts: number;
}

/**
 * How many honest agents hold the same state: less than half, at least half, or all. Byzantine agents are not counted.
 */
export const CONVERGENCE_STATES = ['diverged', 'partial', 'converged'] as const;
/** One of `CONVERGENCE_STATES`. */
export type ConvergenceState = (typeof CONVERGENCE_STATES)[number];

/** The result of adding a vote to a tally. */
export const TALLY_STATUSES = ['counted', 'duplicate', 'equivocation', 'not_a_member'] as const;
/** One of `TALLY_STATUSES`. */
export type TallyStatus = (typeof TALLY_STATUSES)[number];

/**
 * Counts votes by `(epoch, version, id)`. The caller must have checked their signatures. If a voter votes for two
 * states of one version, both votes count, and they are evidence of an equivocation. So a later vote never undoes a
 * decision.
 */
export interface Tally {
  add(vote: Pick<Vote, 'epoch' | 'version' | 'id' | 'voter'>): TallyStatus;
  /** The agents who voted for this state, sorted. */
  voters(epoch: number, version: number, id: string): readonly AgentNumber[];
  /**
   * The ids that have enough votes, sorted. There are several only if more agents have equivocated than the quorum
   * tolerates.
   */
  decided(epoch: number, version: number): readonly string[];
  /** The agents who voted for two states of one version, sorted. */
  equivocators(): readonly AgentNumber[];
}

/** Proves that a leaf is in a tree: its position, and the sibling hashes (32 bytes each) from the leaf to the root. */
export interface MerkleProof {
  readonly leaf: number;
  readonly leaves: number;
  readonly siblings: readonly Uint8Array[];
}

/**
 * Merkle trees with BLAKE3. Leaves and inner nodes are hashed in separate domains (RFC 6962, section 2.1). A node
 * without a sibling moves up a level, and is not duplicated. So two different lists never have the same root.
 */
export interface Merkle {
  /** The root of the tree with these leaves. Without leaves, it is the hash of zero bytes. */
  root(leaves: readonly Uint8Array[]): Uint8Array;
  prove(leaves: readonly Uint8Array[], leaf: number): MerkleProof;
  verify(root: Uint8Array, leaf: Uint8Array, proof: MerkleProof): boolean;
}

/** The part of layer 12 that a node also uses: quorums, tallies, Merkle trees and ids of states. */
export interface Swarm {
  quorum(members: number): Quorum;
  /** Makes a tally that decides at `votesMin` votes. That number may be higher than the one that `quorum` returns. */
  tally(electorate: Pick<Quorum, 'members' | 'votesMin'>): Tally;
  readonly merkle: Merkle;
  stateId(state: VersionedState): StateId;
}

/** Makes layer 12. */
export type CreateSwarm = () => Swarm;
