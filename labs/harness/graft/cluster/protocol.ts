/** The messages between `npm run lab 15 graft` and its server processes. Raft's own messages use `links.ts` instead. */
import type { Finding, Place } from '#checkpoint';
import type { Command } from '#contracts/raft.ts';
import type { TransportKind } from '#reference/daemon/transports.ts';
import type { Answer } from '../../raft-world/client.ts';
import type { State, Stored } from '../../raft-world/run.ts';
import type { Graft } from '../guarding.ts';
import type { Promised } from './promises.ts';

export const NAMES: readonly string[] = ['s1', 's2', 's3'];

/** Where the running servers listen, by name. */
export type Addresses = Readonly<Record<string, string | undefined>>;

/** What the learner reads about a failure. */
export type Failure = Omit<Finding, 'diagnosis'> & { readonly place: Place };

/** The first message to a process. */
export interface Setup {
  readonly name: string;
  readonly graft: Graft;
  readonly transport: TransportKind;
  /** The directory that holds a folder for each server. */
  readonly directory: string;
  /** A secret that begins each message between servers, because any local program can connect to their ports. */
  readonly token: string;
}

export type Order =
  | { readonly type: 'addresses'; readonly addresses: Addresses }
  /** `awaitsLeader`: after `start`, the server gets no message and no timer until an AppendEntries arrives. */
  | { readonly type: 'start'; readonly awaitsLeader: boolean }
  | { readonly type: 'request'; readonly command: Command }
  /** From now on, timers take `factor` times as long as the code asks for. */
  | { readonly type: 'slowdown'; readonly factor: number }
  | { readonly type: 'pause' };

export type Report =
  | { readonly type: 'listening'; readonly address: string }
  | { readonly type: 'started'; readonly stored: Stored; readonly state: State }
  | { readonly type: 'state'; readonly state: State; readonly isPaused: boolean }
  | { readonly type: 'answer'; readonly answer: Answer }
  /** The server's file lacks something that it has promised. It has paused, so that it is killed at this point. */
  | { readonly type: 'unstored'; readonly promised: Promised }
  | { readonly type: 'failed'; readonly failure: Failure }
  /** A batch, with its write, took longer than a heartbeat interval. */
  | { readonly type: 'slow'; readonly batchMs: number }
  /** The disk or the transport has failed. */
  | { readonly type: 'environment'; readonly reason: string };
