/**
 * Layer 10, snapshot: encodes the coordination state of a node as bytes, and decodes it. A damaged snapshot is
 * detected, and is never loaded in part.
 *
 * The coordination state is small and rarely changes. It has the topics with their policies, the subscribers of each
 * topic, and the version vectors (`clocks`). Records are in the store, not in the snapshot.
 */
import type { Content } from './content.ts';
import type { Outcome } from './outcome.ts';
import type { Did, RecordId, Topic } from './identifiers.ts';
import type { TopicPolicy } from './topics.ts';

/**
 * Why no state was loaded, in order of precedence.
 *
 * - `none`: no snapshot was ever saved.
 * - `newer_version`: the snapshot is intact, but a newer program wrote it.
 * - `damaged`: the bytes differ from those that were saved.
 */
export const SNAPSHOT_STATUSES = ['none', 'newer_version', 'damaged'] as const;
/** One of `SNAPSHOT_STATUSES`. */
export type SnapshotStatus = (typeof SNAPSHOT_STATUSES)[number];

/** The value of `magic`, the first field of the header. */
export const SNAPSHOT_MAGIC = 'murmuration/snapshot';
/** The version of the format that this program writes. Older versions are migrated when they are read. */
export const SNAPSHOT_VERSION = 1;
/**
 * Maximum size of a snapshot with its header, in bytes: 16 MiB. That is enough for 250 000 counters of version vectors.
 */
export const SNAPSHOT_BYTES_MAX = 16_777_216;
/** Maximum number of items in each list or map of a snapshot. */
export const SNAPSHOT_MEMBERS_MAX = 16_384;

/** The last record of the node's own chain in a topic with a retention. */
export interface OwnTip {
  readonly sequence: number;
  readonly id: RecordId;
  /**
   * The timestamp of that record. Version 1 stores it, but nothing reads it. The next record gets the time of the
   * clock, even if that is earlier.
   */
  readonly timestamp: number;
}

/** The state that a snapshot saves. */
export interface CoordinationState {
  readonly owner: Did;
  /** The policies of the topics, sorted by name. */
  readonly topics: readonly TopicPolicy[];
  /** The subscribers of each topic. They include this node if it subscribes. */
  readonly subscriptions: { readonly [topic: Topic]: readonly Did[] };
  readonly clocks: { readonly [topic: Topic]: { readonly [author: Did]: number } };
  readonly ownTips: { readonly [topic: Topic]: OwnTip };
}

/**
 * Layer 10: encodes and decodes snapshots. A snapshot is one header line, followed by the state as JSON:
 *
 * ```text
 * {"magic":"murmuration/snapshot","version":1,"length":BYTES,"sha256":HEX}
 * {"owner":...,"topics":[...],"subscriptions":{...},"clocks":{...},"ownTips":{...}}
 * ```
 *
 * - `length` is the number of bytes after the first newline. No other bytes follow them.
 * - `sha256` is the hash of the whole text without the part `,"sha256":HEX`. So the hash also protects the header: a
 *   flipped bit cannot change the version unnoticed.
 * - The format of the header is the same in every version.
 */
export interface Snapshot {
  /**
   * Encodes a state. All lists and keys are sorted, so equal states give equal bytes.
   *
   * Throws if `decode` would refuse the result, for example because of an exceeded limit or an invalid name. That is a
   * bug of the caller, and nothing is written.
   */
  encode(state: CoordinationState): Uint8Array;
  /**
   * Decodes the whole state, or refuses it. Any value that is not explicitly allowed, such as an unknown kind of
   * `access`, makes the snapshot `damaged`. Returns `newer_version` only if the checksum is right.
   */
  decode(bytes: Uint8Array): Outcome<CoordinationState, Exclude<SnapshotStatus, 'none'>>;
  /** Makes the layer's own store for snapshots at this path. Without this method, the node stores them in two files. */
  storeAt?(path: string): SnapshotStore;
}

/** The dependencies of layer 10. */
export interface SnapshotOptions {
  readonly content: Content;
}

/** Makes layer 10. */
export type CreateSnapshot = (options: SnapshotOptions) => Snapshot;

/** The snapshot that was loaded at start. */
export interface LoadedSnapshot {
  readonly state: CoordinationState;
  /**
   * `previous` if the newest snapshot could not be read, or if a crash happened before that file got its final name.
   */
  readonly generation: 'current' | 'previous';
  /** Why the current generation was not loaded. */
  readonly fallback?: string;
}

/** Keeps the state of a node between runs, in two generations. */
export interface SnapshotStore {
  /** Reads one generation. The `reason` of a refusal names its location. */
  read(
    generation: LoadedSnapshot['generation'],
  ): Promise<Outcome<CoordinationState, SnapshotStatus>>;
  /** Loads the newest readable generation. Never skips a snapshot of a newer program to load an older one. */
  load(): Promise<Outcome<LoadedSnapshot, SnapshotStatus>>;
  /**
   * Saves a state, and resolves when it is durable. After a failure, a readable generation remains.
   *
   * Rejects with a `Fault`:
   *
   * - `store_failed`: the write failed.
   * - `snapshot_newer`, `snapshot_other`: the existing snapshot belongs to a newer program or to another node, and must
   *   not be replaced.
   */
  save(state: CoordinationState): Promise<void>;
  /**
   * Removes the half-written files that a crash left, and resolves with their number. The caller must call it at start.
   */
  sweep(): Promise<number>;
}
