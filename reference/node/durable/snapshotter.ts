/**
 * The snapshotter: saves snapshots when topics have changed, once a minute, and at the end.
 *
 * Only one save runs at a time. All requests that come during a save are served by the next one. A state that was saved
 * last is not written again. If a save fails, that is counted and logged, and the node goes on: the next save may work.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { NodeCount } from '#contracts/node.ts';
import type { CoordinationState, SnapshotStore } from '#contracts/snapshot.ts';

/** Pause between saves. A crash can lose so much of what is known about other authors. */
export const SAVE_INTERVAL_MS = 60_000;

export interface SnapshotterOptions {
  readonly host: Pick<Host, 'after' | 'log'>;
  /** Undefined: nothing is saved. */
  readonly snapshots: SnapshotStore | undefined;
  readonly state: () => CoordinationState;
  readonly count: (event: NodeCount, fields: { readonly [name: string]: unknown }) => void;
}

export interface Snapshotter {
  /** From now on snapshots are saved by themselves. */
  start(): void;
  /** The topics have changed. Starts a save that nobody waits for. */
  markDirty(): void;
  /** Saves now; resolves when it is durable, rejects with the Fault. */
  save(): Promise<void>;
  /** Saves a last time if it had begun; never rejects. Safe to call twice. */
  stop(): Promise<void>;
}

export const createSnapshotter = (options: SnapshotterOptions): Snapshotter => {
  const { host, snapshots, state, count } = options;
  /** The state of the last save; undefined if that is not certain. */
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

  /** For saves that nobody waits for. `write` has already reported a failure. */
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
