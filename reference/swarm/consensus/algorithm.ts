/**
 * The interface between the engine and a consensus algorithm. Raft, PBFT, HotStuff and gossip implement it.
 *
 * All four solve one task. A client has signed requests, and each agent has one of them. The agents must decide on the
 * same request. Agent 0 is the first leader. Time is counted in rounds, and a round is the delay of one message.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import type { ClientRequest, Signing } from './signing.ts';

export interface Message {
  readonly type: string;
}

/** Everything that an agent can use. */
export interface ReplicaContext<Sent extends Message = Message> extends Signing {
  readonly self: AgentNumber;
  readonly agents: number;
  /** The size of a quorum. */
  readonly votesMin: number;
  /** How long an agent waits for a leader at first. */
  readonly timeoutRounds: number;
  /** The number of peers that an agent contacts at a time. Only gossip uses it. */
  readonly fanOut: number;
  /** The request that this agent proposes when it is the leader. */
  readonly request: ClientRequest;
  /** A message to the sender itself arrives at once, and is not counted. */
  send(to: AgentNumber, message: Sent): void;
  /** Sends to every agent, including the sender. */
  broadcast(message: Sent): void;
  /** Reports a decision. An agent may report it again. */
  decide(request: ClientRequest): void;
  /** Reports that the agent has given up a leader. Raft calls a view a term. The first view is 1. */
  enter(view: number): void;
  /** Returns a whole number from 0 to `count - 1`, drawn from the seed. */
  random(count: number): number;
}

/** One running agent. */
export interface Replica<Received extends Message = Message, Disk = unknown> {
  /** The state that survives a crash. A change is durable before the next message is sent. */
  readonly disk: Disk;
  /** Called at the start of each round. */
  tick(): void;
  /**
   * Receives a message. Links are authenticated: `from` is the true sender. A message has the right types, as if a
   * decoder had checked it.
   */
  hear(from: AgentNumber, message: Received): void;
}

export interface Algorithm<Sent extends Message = Message, Disk = unknown> {
  /** Starts an agent. After a crash, `saved` is its disk. */
  start(context: ReplicaContext<Sent>, saved?: Disk): Replica<Sent, Disk>;
  /** The size of a message on a wire. */
  bytesOf(message: Sent): number;
  /**
   * Signs a message that a Byzantine agent has changed, as far as the agent's own key can. If a signature covers
   * something that the message leaves out, that is taken from `seen`.
   */
  resign(context: ReplicaContext<Sent>, message: Sent, seen: Sent): Sent;
}

/** The bytes for the type, the length and the view of a message. */
export const HEADER_BYTES = 8;

/** In PBFT and HotStuff, the agents lead in turn. */
export const leaderOf = (view: number, agents: number): AgentNumber => (view - 1) % agents;

/** PBFT and HotStuff double the time-out with each view. So a view is finally long enough for any bounded delay. */
export const viewRounds = (view: number, timeoutRounds: number): number =>
  timeoutRounds * 2 ** (view - 1);
