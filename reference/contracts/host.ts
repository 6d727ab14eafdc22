/**
 * The host: everything that a node needs from its environment. That is time, random numbers, a store, a transport, a
 * log and telemetry.
 *
 * The real host and the simulated host implement the same interface, so the node cannot tell them apart.
 */
import type { Did } from './identifiers.ts';
import type { CheckAhead } from './records.ts';
import type { Telemetry } from './telemetry.ts';
import type { Transport } from './transport.ts';

/** Stops a timer. Does nothing if the timer has already fired. */
export type Cancel = () => void;

/** One change of a store. */
export interface Write {
  readonly key: string;
  /** The new value. Undefined deletes the key. */
  readonly value: string | undefined;
}

/** A key-value store with atomic commits. Keys and values are Unicode; keys sort by their UTF-8 bytes. */
export interface DurableStore {
  /** Reads a value. Returns only committed values. */
  get(key: string): string | undefined;
  /**
   * The committed pairs whose key begins with `prefix`, in key order, as they were when the loop began. Use it at start
   * and for backups. It is asynchronous because LevelDB has no synchronous iterator. A store may leave out the keys
   * before `from`.
   */
  load(prefix: string, from?: string): AsyncIterable<readonly [key: string, value: string]>;
  /**
   * Commits the writes atomically, in the order of the calls. Calls `done` when the writes are durable. If they cannot
   * be made durable, `done` gets an error, and no later write is committed.
   */
  commit(writes: readonly Write[], done: (error?: Error) => void): void;
  /** Waits for the commits in progress. Safe to call twice. */
  close(): Promise<void>;
}

/** The severity of a line in the log. */
export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** The environment of one node. */
export interface Host {
  /** The wall clock, in milliseconds since 1970. Use it for timestamps. It may jump. */
  now(): number;
  /**
   * The earliest plausible time: if `now` is before it, the clock is wrong. The default is the time when this version
   * of the kit was made.
   */
  readonly nowMsMin?: number;
  /** Milliseconds from an arbitrary start. The value never decreases. Use it for intervals. */
  monotonic(): number;
  /** A uniform random number in `[0, 1)`. */
  random(): number;
  randomBytes(length: number): Uint8Array;
  after(delayMs: number, run: () => void): Cancel;
  readonly store: DurableStore;
  readonly transport: Transport;
  readonly telemetry: Telemetry;
  /** Checks signatures on other cores. Undefined in the simulated host, and on a machine with one core. */
  readonly checkAhead?: CheckAhead | undefined;
  log(level: LogLevel, event: string, fields?: { readonly [name: string]: unknown }): void;
}

/** An address to dial, and the DID that is expected there, if it is known. */
export interface Candidate {
  readonly address: string;
  readonly did: Did | undefined;
}
