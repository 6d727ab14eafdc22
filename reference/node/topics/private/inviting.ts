/**
 * Inviting: each linked reader of a private topic is sent its lists of readers, whether it has joined or not.
 *
 * A list has no acknowledgement, and a link may lose it. So it is sent again, after a pause that doubles each time. A
 * program that is too old for private topics answers with `unsubscribe`. It gets the lists only after the longest
 * pause.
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
  /** Whether a peer is to be sent the lists now. If so, it counts as sent. */
  isDue(now: number, peer: Did, topic: PrivateTopic): boolean;
  /** The peer answered that it has no such topic. False if it was not invited to it. */
  onDeclined(peer: Did, topic: Topic): boolean;
  /** Whether the program of a linked peer is too old for private topics. */
  isOutdated(peer: Did): boolean;
  /** The peer has subscribed to a private topic, so its program is not too old. */
  onSubscribed(peer: Did): void;
  /** A link ended. */
  forget(peer: Did): void;
}

export const createInviting = (): Inviting => {
  const sent = new Map<Did, Map<Topic, LastSent>>();
  const outdated = new Set<Did>();

  return {
    isDue(now, peer, { topic, lists }) {
      const ofPeer = sent.get(peer) ?? new Map<Topic, LastSent>();
      const last = ofPeer.get(topic);
      const isKnown = last?.lists === lists;
      if (lists.length === 0 || (isKnown && now < last.againAt)) return false;
      const doubled = isKnown ? Math.min(last.pauseMs * 2, PAUSE_MS_MAX) : PAUSE_MS_MIN;
      const pauseMs = outdated.has(peer) ? PAUSE_MS_MAX : doubled;
      sent.set(peer, ofPeer.set(topic, { lists, pauseMs, againAt: now + pauseMs }));
      return true;
    },
    onDeclined(peer, topic) {
      if (!sent.get(peer)?.has(topic)) return false;
      outdated.add(peer);
      return true;
    },
    isOutdated: (peer) => outdated.has(peer),
    onSubscribed: (peer) => void outdated.delete(peer),
    forget(peer) {
      sent.delete(peer);
      outdated.delete(peer);
    },
  };
};
