/**
 * Limits how many messages the node accepts from each peer.
 *
 * A message about records costs one token from the bucket that the trust layer keeps for the peer, however many records
 * it contains. Digests and answers to this node's pulls cost no token here, because gossip limits them. Subscriptions
 * have a small token bucket of their own. If the conduct of a peer is very bad, all its messages are dropped until its
 * penalty has decayed.
 */
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { GossipMessage } from '#contracts/messages.ts';
import type { NodeCount } from '#contracts/node.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import { createTokenBucket, type TokenBucket } from '#reference/layers/shared/token-bucket.ts';

/** The largest burst of subscription messages that the node accepts from one session. */
export const SUBSCRIPTION_MESSAGES_MAX = 64;
/** After a burst, the node accepts one subscription message in each interval of this length. */
export const SUBSCRIPTION_MESSAGE_SPACING_MS = 500;

export interface RateLimitsOptions {
  readonly trust: Pick<TrustLayer, 'spend' | 'conduct'>;
  readonly monotonic: Host['monotonic'];
  readonly count: (event: NodeCount, fields: { readonly [name: string]: unknown }) => void;
}

/** The limits of one node, for all its peers. */
export interface RateLimits {
  /**
   * Whether the node accepts this message, which may cost a token. A refusal is counted. The caller must call this once
   * for each message.
   */
  isWithinLimits(peer: Did, message: GossipMessage): boolean;
  /** Deletes the peer's token bucket for subscriptions. */
  onDisconnected(peer: Did): void;
}

export const createRateLimits = ({ trust, monotonic, count }: RateLimitsOptions): RateLimits => {
  /** The token bucket of each connected peer for subscription messages. */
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
