/**
 * Rate limits: how many messages of a peer the node takes.
 *
 * A message about records costs one token of the peer's class (trust layer), however many records it brings. Digests
 * and answers to our own pulls cost none here, because gossip limits them. Subscriptions have a small bucket of their
 * own. If the conduct of a peer is very bad, all its messages are dropped until the blame has worn off.
 */
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { GossipMessage } from '#contracts/messages.ts';
import type { NodeCount } from '#contracts/node.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import { createTokenBucket, type TokenBucket } from '#reference/layers/shared/token-bucket.ts';

/** How many messages about subscriptions the node takes from one session at once. */
export const SUBSCRIPTION_MESSAGES_MAX = 64;
/** After that, it takes one in each such interval. */
export const SUBSCRIPTION_MESSAGE_SPACING_MS = 500;

/** What the limits are made of. */
export interface RateLimitsOptions {
  readonly trust: Pick<TrustLayer, 'spend' | 'conduct'>;
  readonly monotonic: Host['monotonic'];
  readonly count: (event: NodeCount, fields: { readonly [name: string]: unknown }) => void;
}

/** The limits of one node, for all its peers. */
export interface RateLimits {
  /** Whether the node takes this message. If not, that is counted. */
  isWithinLimits(peer: Did, message: GossipMessage): boolean;
  /** Its session ended. */
  onDisconnected(peer: Did): void;
}

/** Limits for a node without peers. */
export const createRateLimits = ({ trust, monotonic, count }: RateLimitsOptions): RateLimits => {
  /** What is left to each session for messages about subscriptions. */
  const subscriptions = new Map<Did, TokenBucket>();

  const maySubscribe = (now: number, peer: Did): boolean => {
    const bucket =
      subscriptions.get(peer) ??
      createTokenBucket(SUBSCRIPTION_MESSAGE_SPACING_MS, SUBSCRIPTION_MESSAGES_MAX);
    subscriptions.set(peer, bucket);
    return bucket.take(now);
  };

  const withinRate = (now: number, peer: Did, message: GossipMessage): boolean => {
    switch (message.type) {
      case 'subscribe':
      case 'unsubscribe':
      case 'subscribe-ack':
        return maySubscribe(now, peer);
      case 'digest':
      case 'pull-response':
        return true;
      case 'announce':
      case 'request':
      case 'response':
      case 'pull-request':
        return trust.spend(now, peer);
    }
  };

  return {
    isWithinLimits(peer, message) {
      const now = monotonic();
      if (trust.conduct(now, peer).level === 'ignored') {
        count('peer_ignored', { peer, detail: message.type });
        return false;
      }
      if (withinRate(now, peer, message)) return true;
      count('rate_exceeded', { peer, detail: message.type });
      return false;
    },
    onDisconnected: (peer) => void subscriptions.delete(peer),
  };
};
