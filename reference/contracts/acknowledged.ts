/**
 * The types for the _note_: a small file that a node keeps next to its store, in its data directory. Names in the code
 * call that directory the _home_.
 *
 * The note records what the node has acknowledged, and where the directory was at that time. With it, the node detects
 * a store that has lost records, and a directory that was copied or restored from a backup.
 */
import type { Did, Json } from './identifiers.ts';

/**
 * Why a node does not sign with its key, in order of precedence.
 *
 * - `key_elsewhere`: another machine signs with the same key.
 * - `records_missing`: the last record that this node signed is missing from the store.
 * - `home_copied`: the data directory was copied or restored, or the key was copied into it. No peer has reported
 *   which records this directory lacks.
 */
export const HOME_STATUSES = ['key_elsewhere', 'records_missing', 'home_copied'] as const;
/** One of `HOME_STATUSES`. */
export type HomeStatus = (typeof HOME_STATUSES)[number];

/**
 * The answers that a steward (a voting member of the council) still needs after a restore, before it signs in the
 * council's topic.
 */
export interface CouncilWait {
  /** The other stewards who have not answered. */
  readonly stewards: readonly Did[];
  /** How many of them must answer. */
  readonly answersMissing: number;
  /** A message for the operator, with the names of these stewards and the commands that help. */
  readonly reason: string;
}

/** The state of a data directory, for operators. */
export interface HomeView {
  /** How many acknowledged records are missing, and what the operator can do. Undefined if none is missing. */
  readonly loss: { readonly records: number; readonly reason: string } | undefined;
  /** Why the node does not sign. Undefined if it signs. */
  readonly objection: { readonly status: HomeStatus; readonly reason: string } | undefined;
  /** True while this steward signs nothing in the council's topic, because no peer has answered since the start. */
  readonly isCouncilUnheard?: true;
  /** Defined while this steward signs nothing in the council's topic, because the directory may lack its votes. */
  readonly councilWait?: CouncilWait;
}

/** Reads and writes the note of one data directory. Only the process that has opened the store may use it. */
export interface HomeNotes {
  /** The last note. Undefined if there is no note, or if it cannot be read. */
  readonly found: Json | undefined;
  /**
   * Whether the data directory is still the one in which the note was written.
   *
   * - False for a copy, for a restored backup, and if the note cannot be read.
   * - True if no note was ever written.
   */
  readonly isInPlace: boolean;
  /**
   * Replaces the note. Calls `done` when the new note is durable, in the order of the calls. If the note cannot be made
   * durable, `done` gets an error, and no later note is written.
   */
  write(note: Json, done: (error?: Error) => void): void;
  /** From the next note on, the data directory counts as the original, even if it was copied or restored. */
  settle(): void;
  /** From the next note on, the data directory counts as restored from a backup. */
  unsettle(): void;
  /** Waits for the writes in progress. */
  close(): Promise<void>;
}
