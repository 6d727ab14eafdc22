/**
 * Loads a node's coordination state (topics, subscriptions and clocks) from the file `snapshot` or the generation
 * before it. That happens before the node is made, while the lock of the store keeps other processes from saving.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { LogLevel } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { CoordinationState, SnapshotStore } from '#contracts/snapshot.ts';
import { createSnapshotFile, otherFault } from '#reference/host/snapshot-file.ts';
import type { Home } from './home.ts';

/** The options of `createNode` that concern the snapshot. */
export interface Remembered {
  readonly snapshots: SnapshotStore;
  readonly coordination?: CoordinationState;
}

type Tell = (level: LogLevel, event: string, fields: { readonly reason: string }) => void;

export const snapshotsOf = ({ snapshotPath: path }: Home, layers: NodeLayers): SnapshotStore => {
  const snapshot = layers.snapshot({ content: layers.content() });
  return snapshot.storeAt?.(path) ?? createSnapshotFile({ path, snapshot });
};

/**
 * Loads the snapshot for a node that starts. Damage is logged, and never prevents the start: the node loses the changes
 * since the generation before, or the whole state. A snapshot of a newer program or of another owner does prevent it.
 * The Faults `snapshot_newer` and `snapshot_other` then name the command that helps.
 */
export const recall = async (
  home: Home,
  layers: NodeLayers,
  self: Did,
  tell: Tell,
): Promise<Remembered> => {
  const snapshots = snapshotsOf(home, layers);
  await snapshots
    .sweep()
    .catch((error: unknown) => tell('warn', 'snapshot_unswept', { reason: messageOf(error) }));
  const loaded = await snapshots.load();
  if (!loaded.ok) {
    if (loaded.status === 'newer_version') throw new Fault('snapshot_newer', loaded.reason);
    if (loaded.status === 'damaged') tell('error', 'snapshot_damaged', { reason: loaded.reason });
    return { snapshots };
  }
  const { state, fallback } = loaded.value;
  if (state.owner !== self) throw otherFault(home.snapshotPath, state.owner);
  if (fallback !== undefined) tell('warn', 'snapshot_previous', { reason: fallback });
  return { snapshots, coordination: state };
};

/**
 * Loads the snapshot for a call to a node that does not run. A snapshot that is unreadable or has another owner is
 * ignored.
 */
export const glance = async (home: Home, layers: NodeLayers, self: Did): Promise<Remembered> => {
  const snapshots = snapshotsOf(home, layers);
  const loaded = await snapshots.load();
  const isOurs = loaded.ok && loaded.value.state.owner === self;
  return isOurs ? { snapshots, coordination: loaded.value.state } : { snapshots };
};
