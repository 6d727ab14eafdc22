/**
 * The types of the simulation of lab 15 (Raft): the schedule that is played, and the run that is observed. Both are
 * JSON, because they cross a process boundary.
 */
import type {
  AppendEntries,
  Command,
  LogEntry,
  Message,
  Operation,
  RaftSettings,
  Result,
  Role,
} from '#contracts/raft.ts';
import type { Traffic } from '../world/network.ts';
import type { Print, Timed } from '../world/timeline.ts';
import type { EffectSlip } from '../world/effect-slips.ts';

export const SETTINGS: RaftSettings = Object.freeze({
  heartbeatMs: 100,
  electionTimeoutMinMs: 500,
  electionTimeoutMaxMs: 1_000,
});

export const CREDIT_LIMIT = 10;

/** What the cluster must reach once the network has healed. */
export type Goal = 'leader' | 'lasting leader' | 'logs' | 'applied' | 'answers';

export interface Schedule {
  /** The number of servers. */
  readonly size: number;
  /** For each server, the terms of the entries that it has stored at the beginning. All begin in the highest term. */
  readonly logs?: readonly (readonly number[])[];
  readonly steps: readonly string[];
  readonly goal?: Goal | undefined;
  /** The seed of the servers' random timeouts. */
  readonly seed: string;
}

/** A log entry as its term and the name of its command: `2:ann#1`. */
export type Entry = string;

export const NO_OP = 'no-op';
export const nameOf = (command: Pick<Command, 'client' | 'serial'> | null): string =>
  command ? `${command.client}#${command.serial}` : NO_OP;
export const entryOf = ({ term, command }: LogEntry): Entry => `${term}:${nameOf(command)}`;
export const commandOf = (entry: Entry): string => entry.slice(entry.indexOf(':') + 1);

/** Returns the term of the entry at `index`, counted from 1, or 0 if the log has no such entry. */
export const termAt = (log: readonly Entry[], index: number): number =>
  Number.parseInt(log[index - 1] ?? '0');

/** The number of entries with which both logs begin. */
export const sharedLength = (left: readonly Entry[], right: readonly Entry[]): number => {
  const first = left.findIndex((entry, place) => entry !== right[place]);
  return first < 0 ? left.length : first;
};

export interface Stored {
  readonly term: number;
  readonly votedFor: string | null;
  readonly log: readonly Entry[];
}

export interface State extends Stored {
  readonly role: Role;
  readonly commitIndex: number;
}

export const FIRST_STATE: State = {
  term: 0,
  votedFor: null,
  log: [],
  role: 'follower',
  commitIndex: 0,
};

/** What the timeline keeps of a message. */
export type Said =
  | Exclude<Message, AppendEntries>
  | (Omit<AppendEntries, 'entries'> & { readonly entries: readonly Entry[] })
  /** A message between a client and a server, or of a type that the learner has added. No checked property reads it. */
  | { readonly type: 'other'; readonly text: string; readonly label?: string };

/** An event that makes a server act. `of` is the index of the `say` event in which the message was sent. */
export type Cause = { readonly node: string } & (
  | { readonly on: 'start'; readonly stored: Stored }
  /** `isEarly`: a step has made this server's clock run ahead. */
  | { readonly on: 'timer'; readonly timer: string; readonly isEarly?: true }
  | { readonly on: 'hear'; readonly of: number; readonly isCopy?: true }
  | { readonly on: 'propose'; readonly command: string }
);

/** What a server or a client does. */
type Act = { readonly node: string } & (
  | { readonly on: 'store'; readonly stored: Stored }
  | { readonly on: 'state'; readonly state: State }
  | { readonly on: 'apply'; readonly index: number; readonly command: string }
  /** The service executes a payment: while it applies this command, or else in `request`. */
  | { readonly on: 'execute'; readonly command: string | null }
  /** No timer of this server is set. */
  | { readonly on: 'idle' }
  /** The server's code returned something that a host cannot use. The run ends here. */
  | {
      readonly on: 'unusable';
      readonly call: string;
      readonly saw: string;
      readonly expected: string;
      readonly slip?: EffectSlip;
    }
  | { readonly on: 'invoke'; readonly operation: Operation }
  /** An answer arrives at a client, which may have it already. */
  | { readonly on: 'reach'; readonly of: number; readonly isCopy?: true }
  | { readonly on: 'return'; readonly result: Result; readonly from: string }
);

export type Happening =
  { readonly on: 'step'; readonly step: string } | Traffic<Said> | Cause | Act | Print;
export type Event = Timed<Happening>;

export interface RaftRun {
  readonly servers: readonly string[];
  readonly events: readonly Event[];
  /** Whether the servers never stopped sending, so that the run was ended in the middle. */
  readonly endless: boolean;
  /** The part of the goal that was not reached in time, and a server or client that shows it. */
  readonly missed?: { readonly goal: Goal | 'appended'; readonly node?: string };
  /** Whether the failure of this run is caused by a variable that the servers share. */
  readonly shares?: boolean;
}
