/**
 * Decides when the node saves a snapshot: when its topics have changed, once a minute, and when it stops.
 *
 * Only one save runs at a time. All requests that arrive during a save share the next one. A state that equals the last
 * saved state is not written again. If a save fails, the failure is counted and logged, and the node goes on, because
 * the next save may work.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { NodeCount } from '#contracts/node.ts';
import type { CoordinationState, SnapshotStore } from '#contracts/snapshot.ts';

/** The interval between periodic saves. A crash can lose what the node learned about other authors during this time. */
export const SAVE_INTERVAL_MS = 60_000;

export interface SnapshotterOptions {
  readonly host: Pick<Host, 'after' | 'log'>;
  /** The store for snapshots. If it is undefined, nothing is saved. */
  readonly snapshots: SnapshotStore | undefined;
  readonly state: () => CoordinationState;
  readonly count: (event: NodeCount, fields: { readonly [name: string]: unknown }) => void;
}

export interface Snapshotter {
  /** Starts the automatic saves. */
  start(): void;
  /** Reports that the topics have changed. After `start`, this begins a save in the background. */
  markDirty(): void;
  /** Saves the current state. Resolves when it is durable, and rejects with a `Fault` if the save fails. */
  save(): Promise<void>;
  /** Ends the automatic saves with one last save, if they were started. Never rejects, and is safe to call twice. */
  stop(): Promise<void>;
}

export const createSnapshotter = (options: SnapshotterOptions): Snapshotter => {
  const { host, snapshots, state, count } = options;
  /** The last saved state as JSON. Undefined if it is not certain which state is on disk. */
  let saved: string | undefined;
  let running: Promise<void> | undefined;
  let next: Promise<void> | undefined;
  let timer: Cancel | undefined;

  const write = async (): Promise<void> => {
    if (!snapshots) throw new Fault('usage', 'this node keeps no snapshots: it has no directory');
    const now = state();
    const text = JSON.stringify(now);
    if (text === saved) return;
    saved = undefined;
    try {
      await snapshots.save(now);
      saved = text;
    } catch (error) {
      count('snapshot_failed', { reason: messageOf(error) });
      host.log('error', 'snapshot_failed', { reason: messageOf(error) });
      throw error;
    }
  };

  const save = (): Promise<void> => {
    if (!running) {
      running = write().finally(() => {
        running = undefined;
      });
      return running;
    }
    next ??= running
      .catch(() => undefined)
      .then(() => {
        next = undefined;
        return save();
      });
    return next;
  };

  /** Saves in the background. It ignores a failure, because `write` has already reported it. */
  const saveQuietly = (): Promise<void> => save().catch(() => undefined);

  const tick = (): void => {
    timer = host.after(SAVE_INTERVAL_MS, () => {
      void saveQuietly();
      tick();
    });
  };

  return {
    start() {
      if (snapshots && !timer) tick();
    },
    markDirty() {
      if (timer) void saveQuietly();
    },
    save,
    async stop() {
      if (!timer) return running?.catch(() => undefined);
      timer();
      timer = undefined;
      await saveQuietly();
    },
  };
};
