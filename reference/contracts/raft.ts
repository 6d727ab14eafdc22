/**
 * The contract of Raft, with which several servers keep one replicated log. Names are those of figure 2 in Ongaro and
 * Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended version). Lab 15 builds it; the reference
 * node does not use it.
 *
 * A server has two parts. `Raft` orders commands without reading them. `Service` takes them from clients, and executes
 * them on a state machine. Neither does I/O or reads a clock: each function returns effects, which a host performs.
 */

/** The name of a server, such as `s1`. */
export type ServerId = string;

/** An operation on the state machine: a payment, or a read of an account's balance. */
export type Operation =
  | { readonly type: 'pay'; readonly from: string; readonly to: string; readonly amount: number }
  | { readonly type: 'read'; readonly account: string };

/** The result of an operation. */
export interface Result {
  /** False if a payment was refused. */
  readonly ok: boolean;
  /** The balance of the payer afterwards, or of the account that was read. */
  readonly balance: number;
}

/** A client's request. A client has one open command at a time, and sends it again until it gets an answer. */
export interface Command {
  readonly client: string;
  /** Counts this client's commands from 1. A retry has the same number. */
  readonly serial: number;
  readonly operation: Operation;
}

/** One entry of a log. */
export interface LogEntry {
  /** The term of the leader that created it. */
  readonly term: number;
  /** The command, or null for a no-op, which a leader may append (§8). */
  readonly command: Command | null;
}

/** The state that survives a restart. */
export interface PersistentState {
  readonly currentTerm: number;
  readonly votedFor: ServerId | null;
  /** Indexes begin at 1, as in the paper: the entry with index `i` is `log[i - 1]`. */
  readonly log: readonly LogEntry[];
}

/** A candidate asks for a vote. For an empty log, `lastLogIndex` and `lastLogTerm` are 0. */
export interface RequestVote {
  readonly type: 'RequestVote';
  readonly term: number;
  readonly candidateId: ServerId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/** The reply to `RequestVote`. */
export interface RequestVoteReply {
  readonly type: 'RequestVoteReply';
  readonly term: number;
  readonly voteGranted: boolean;
}

/** A leader sends the entries after `prevLogIndex`, or none. Index 0 comes before the first entry, and has term 0. */
export interface AppendEntries {
  readonly type: 'AppendEntries';
  readonly term: number;
  readonly leaderId: ServerId;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: number;
}

/** The reply to `AppendEntries`. It does not identify its request, so it has more fields than in figure 2. */
export interface AppendEntriesReply {
  readonly type: 'AppendEntriesReply';
  readonly term: number;
  readonly success: boolean;
  /** If `success` is true, the follower's log is known to equal the leader's up to this index. Otherwise it is 0. */
  readonly matchIndex: number;
  /**
   * In a refusal, `conflictIndex` and `conflictTerm` can help the leader to find where the logs differ (§5.3). Only
   * your own code reads them.
   */
  readonly conflictIndex?: number;
  readonly conflictTerm?: number;
}

/**
 * A message between servers. It can be lost, late or duplicated. It travels as JSON, with any fields that you add.
 * These four types must keep their meaning, so an extension such as pre-vote needs types of its own.
 */
export type Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply;

/** One action for the host. Within one list of effects, the host performs `store` before anything leaves the server. */
export type Effect =
  /** Replace the stored state with a copy of this one, durably. */
  | { readonly effect: 'store'; readonly state: PersistentState }
  | { readonly effect: 'send'; readonly peer: ServerId; readonly message: Message }
  /** Call `elapsed(timer)` once, after `delayMs`. This replaces a timer of the same name. No timer can be cancelled. */
  | { readonly effect: 'schedule'; readonly timer: string; readonly delayMs: number }
  /** Hand a committed command to the service: in order, each index once, and from index 1 again after a restart. */
  | { readonly effect: 'apply'; readonly index: number; readonly command: Command | null }
  /** Answer a command. The host drops the answer if that client has not asked this server. */
  | {
      readonly effect: 'answer';
      readonly client: string;
      readonly serial: number;
      readonly result: Result;
    };

/** The role of a server in its current term. */
export type Role = 'follower' | 'candidate' | 'leader';

/** A server's variables as they are in memory. */
export interface Status extends PersistentState {
  readonly role: Role;
  readonly commitIndex: number;
}

/** The consensus module of one server. */
export interface Raft {
  /**
   * Starts the server, and must be the first call. On the first boot, `stored` has term 0, no vote and an empty log.
   */
  start(stored: PersistentState): readonly Effect[];
  /** Handles a timer that has expired. */
  elapsed(timer: string): readonly Effect[];
  receive(from: ServerId, message: Message): readonly Effect[];
  /** A leader appends the command to its log and replicates it. Any other server ignores it. */
  propose(command: Command): readonly Effect[];
  /** Returns the server's variables, and changes nothing. */
  status(): Status;
}

/** The timing settings of a cluster. */
export interface RaftSettings {
  /** A leader sends to each follower at least this often. */
  readonly heartbeatMs: number;
  /** An election timeout lies between `electionTimeoutMinMs` and `electionTimeoutMaxMs`. */
  readonly electionTimeoutMinMs: number;
  readonly electionTimeoutMaxMs: number;
}

/** The configuration of a server. */
export interface RaftOptions {
  readonly self: ServerId;
  /** The other servers. They never change. */
  readonly peers: readonly ServerId[];
  /** Returns a random number, uniform in [0, 1). */
  readonly random: () => number;
  readonly settings: RaftSettings;
}

/** Makes the consensus module. The host calls it again after each restart. */
export type CreateRaft = (options: RaftOptions) => Raft;

/** The part of a server that clients talk to. It stores nothing: after a restart, the log is applied again. */
export interface Service {
  /**
   * Handles a client's command, which may arrive late or more than once. A client that gets no answer tries the other
   * servers.
   */
  request(command: Command): readonly Effect[];
  /** Handles the next committed command of the log. The host leaves out no-ops. */
  apply(command: Command): readonly Effect[];
}

/** The dependencies of a service. */
export interface ServiceOptions {
  /** This server's Raft. The service returns the effects of `propose` among its own. */
  readonly raft: Pick<Raft, 'propose' | 'status'>;
  /** Executes an operation on this server's state machine, which holds the balances of the accounts. */
  readonly execute: (operation: Operation) => Result;
}

/** Makes the service. The host calls it again after each restart. */
export type CreateService = (options: ServiceOptions) => Service;
