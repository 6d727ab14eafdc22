/** Tracks which nodes of the simulated gossip network are running, and which are connected. */
import type { Member } from './member.ts';
import type { WorldNetwork } from './network.ts';

export interface Presence {
  /** Returns a running member, or undefined for a stopped member or an outside peer. */
  running(name: string): Member | undefined;
  /** Connects two nodes, and notifies both. If one of them is stopped, they connect when it runs again. */
  meet(left: string, right: string): void;
  /** Disconnects two nodes, and notifies both. */
  part(left: string, right: string): void;
  stop(name: string): void;
  /** Runs a stopped member again, and gives it its links back. */
  start(name: string): void;
}

export const createPresence = (
  members: ReadonlyMap<string, Member>,
  network: Pick<WorldNetwork, 'link' | 'unlink' | 'isLinked'>,
): Presence => {
  /** The stopped members, each with the peers to which it connects when it restarts. */
  const stopped = new Map<string, Set<string>>();

  const running = (name: string): Member | undefined =>
    stopped.has(name) ? undefined : members.get(name);

  const meet = (left: string, right: string): void => {
    const later = stopped.get(left)?.add(right) ?? stopped.get(right)?.add(left);
    if (later) return;
    network.link(left, right);
    running(left)?.joined(right);
    running(right)?.joined(left);
  };

  const part = (left: string, right: string): void => {
    stopped.get(left)?.delete(right);
    stopped.get(right)?.delete(left);
    if (!network.isLinked(left, right)) return;
    network.unlink(left, right);
    running(left)?.left(right);
    running(right)?.left(left);
  };

  return {
    running,
    meet,
    part,
    stop(name) {
      if (stopped.has(name)) return;
      const peers = [...members.keys()].filter((other) => network.isLinked(name, other));
      // The process itself is not notified: it is gone.
      stopped.set(name, new Set());
      for (const peer of peers) part(name, peer);
      for (const peer of peers) meet(name, peer);
    },
    start(name) {
      const peers = stopped.get(name);
      if (!peers) return;
      stopped.delete(name);
      members.get(name)!.restart();
      for (const peer of peers) meet(name, peer);
    },
  };
};
