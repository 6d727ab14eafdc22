/**
 * Records when a rate limit last delayed the records of a topic, for each connected peer. The node's command `compare`
 * reports that.
 */
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { GossipMessage } from '#contracts/messages.ts';
import type { Throttle } from '#contracts/replicas.ts';
import type { Gossips } from '../topics/gossips.ts';

export interface Throttles {
  /** Records that this node has dropped or deferred a message because of a limit. */
  onHeldUp(peer: Did, message: GossipMessage): void;
  /**
   * Records that the peer has deferred a pull, if the message says so. The caller must pass each message that has
   * arrived on a link.
   */
  onMessage(peer: Did, message: GossipMessage): void;
  onDisconnected(peer: Did): void;
  msAgo(peer: Did, topic: Topic): ReadonlyMap<Throttle, number>;
}

export const createThrottles = (gossips: Gossips, monotonic: Host['monotonic']): Throttles => {
  const timesMs = new Map<Did, Map<Topic, Map<Throttle, number>>>();

  const note = (peer: Did, topic: Topic, throttle: Throttle): void => {
    // Only open topics are recorded, because a peer can invent any number of topics.
    if (!gossips.has(topic)) return;
    const topics = timesMs.getOrInsertComputed(peer, () => new Map());
    topics.getOrInsertComputed(topic, () => new Map()).set(throttle, monotonic());
  };

  return {
    onHeldUp(peer, message) {
      if ('records' in message) note(peer, message.topic, 'delivery_dropped');
      if (message.type === 'request' || message.type === 'pull-request') {
        note(peer, message.topic, 'request_held');
      }
    },
    onMessage(peer, message) {
      if (message.type === 'pull-response' && message.waitMs !== undefined) {
        note(peer, message.topic, 'pull_deferred');
      }
    },
    onDisconnected: (peer) => void timesMs.delete(peer),
    msAgo(peer, topic) {
      const times = [...(timesMs.get(peer)?.get(topic) ?? [])];
      return new Map(times.map(([throttle, atMs]) => [throttle, monotonic() - atMs]));
    },
  };
};
