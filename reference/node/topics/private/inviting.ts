/**
 * Decides when the node sends the reader lists of a private topic to a connected reader. The lists are the invitation,
 * and each reader gets them whether it has joined the topic or not.
 *
 * A list is not acknowledged, and a link may lose it. So it is sent again, after a pause that doubles each time.
 */
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { PrivateTopic } from './registry.ts';

const PAUSE_MS_MIN = 5_000;
const PAUSE_MS_MAX = 600_000;

interface LastSent {
  readonly lists: PrivateTopic['lists'];
  readonly pauseMs: number;
  readonly againAt: number;
}

export interface Inviting {
  /** Whether the lists are due to be sent to a peer. If so, they count as sent, and the caller must send them. */
  isDue(now: number, peer: Did, topic: PrivateTopic): boolean;
  /** Deletes the state about a peer. The caller must call this when the peer disconnects. */
  forget(peer: Did): void;
}

export const createInviting = (): Inviting => {
  const sent = new Map<Did, Map<Topic, LastSent>>();

  return {
    isDue(now, peer, { topic, lists }) {
      const ofPeer = sent.get(peer) ?? new Map<Topic, LastSent>();
      const last = ofPeer.get(topic);
      const isKnown = last?.lists === lists;
      if (lists.length === 0 || (isKnown && now < last.againAt)) return false;
      const pauseMs = isKnown ? Math.min(last.pauseMs * 2, PAUSE_MS_MAX) : PAUSE_MS_MIN;
      sent.set(peer, ofPeer.set(topic, { lists, pauseMs, againAt: now + pauseMs }));
      return true;
    },
    forget(peer) {
      sent.delete(peer);
    },
  };
};
