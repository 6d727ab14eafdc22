/**
 * The action `restore` of a simulated council: a steward restores a backup, and at first reaches only the nodes that
 * have missed her last votes.
 *
 * No node can get back a record that too few others hold. So the restore waits for a moment in which at most n - quorum
 * honest stewards lack one of her records of the council, and the backup has all her entries.
 */
import { COUNCIL_TOPIC, type Office } from '#contracts/certificates.ts';
import type { Cancel } from '#contracts/host.ts';
import type { Topic } from '#contracts/identifiers.ts';
import { TOPIC, type Cluster, type NodePlace } from '../cluster.ts';
import type { CouncilAction } from '../nemesis/plan.ts';

const RETRY_MS = 250;

export interface RestoreOptions {
  readonly cluster: Cluster;
  readonly offices: readonly Office[];
  /** Calls `run` later, unless the faults have ended by then. */
  readonly later: (delayMs: number, run: () => void | Promise<void>) => void;
  /** Cuts these nodes off from the other honest nodes. */
  readonly cutOff: (nodes: readonly number[]) => Cancel;
  /** Called when the disk holds the backup, before the node starts. */
  readonly restored: (place: NodePlace) => void;
}

/** Makes the backup now, and restores it later. */
export const backUpAndRestore = (
  { cluster, offices, later, cutOff, restored }: RestoreOptions,
  { node, behind, afterMs, forMs }: Extract<CouncilAction, { do: 'restore' }>,
): void => {
  const place = cluster.honest[node]!;
  /** How many of her records a node holds. A node that is down counts as holding none. */
  const heldBy = (holder: NodePlace, topic: Topic): number =>
    holder.node?.knowledge(topic).clock().get(place.did) ?? 0;
  const backup = { disk: place.disk.copy(), notes: place.notes.copy() };
  const entries = place.failed || place.unanswered > 0 ? 0 : heldBy(place, TOPIC);
  const heal = cutOff(behind);

  const isRecoverableIn = ({ stewards, quorum }: Office): boolean => {
    const signed = heldBy(place, COUNCIL_TOPIC);
    const others = cluster.honest.filter((each) => each !== place && stewards.includes(each.did));
    const lacking = others.filter((each) => each.failed || heldBy(each, COUNCIL_TOPIC) < signed);
    return lacking.length < others.length && lacking.length <= stewards.length - quorum;
  };

  const restore = async (): Promise<void> => {
    if (!place.node || heldBy(place, TOPIC) > entries || !offices.every(isRecoverableIn)) {
      return later(RETRY_MS, restore);
    }
    cluster.crash(node);
    place.disk.restore(backup.disk);
    place.notes.restore(backup.notes);
    restored(place);
    later(forMs, cutOff([node, ...behind]));
    heal();
    await cluster.start(node);
  };
  later(afterMs, restore);
};
