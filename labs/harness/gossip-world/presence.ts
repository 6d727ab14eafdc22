/** Who runs in a world, and who is linked with whom: nodes meet and part, their processes stop and start. */
import type { Member } from './member.ts';
import type { WorldNetwork } from './network.ts';

export interface Presence {
  /** A member that runs; undefined for a stopped one, and for somebody from outside. */
  running(name: string): Member | undefined;
  /** A link between the two, which both notice. If one of them is stopped, they meet when it runs again. */
  meet(left: string, right: string): void;
  /** The link ends, and both notice. */
  part(left: string, right: string): void;
  stop(name: string): void;
  /** Runs a stopped member again, and gives it its links back. */
  start(name: string): void;
}

export const createPresence = (
  members: ReadonlyMap<string, Member>,
  network: Pick<WorldNetwork, 'link' | 'unlink' | 'isLinked'>,
): Presence => {
  /** Stopped members, each with those whom it meets again. */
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
