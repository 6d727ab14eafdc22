/**
 * Keeps the last digests of peers that may not read their topics. Such a peer may be a member whose admission has not
 * reached this node, and its next digests may be a minute away when it does.
 */
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Digest } from '#contracts/messages.ts';
import type { Trust } from '#contracts/trust.ts';
import { isDurable } from '../topics/policies.ts';

export interface HeldDigests {
  /** Keeps a digest of a ledger or of the council's topic. The caller must have checked that the topic is open. */
  hold(peer: Did, digest: Digest): void;
  /** Removes and returns the digests of the topics that the peer may read by now. */
  release(peer: Did): readonly Digest[];
  onDisconnected(peer: Did): void;
}

export const createHeldDigests = (trust: Pick<Trust, 'mayRead'>): HeldDigests => {
  const held = new Map<Did, Map<Topic, Digest>>();
  return {
    hold(peer, digest) {
      if (!isDurable(digest.topic)) return;
      held.getOrInsertComputed(peer, () => new Map()).set(digest.topic, digest);
    },
    release(peer) {
      const digests = held.get(peer);
      if (!digests) return [];
      const released = [...digests.values()].filter(({ topic }) => trust.mayRead(topic, peer));
      for (const { topic } of released) digests.delete(topic);
      return released;
    },
    onDisconnected: (peer) => void held.delete(peer),
  };
};
