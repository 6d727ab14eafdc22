/**
 * The state that gossip keeps for each connected peer. It is created on first use, so it also exists for a peer that
 * sends messages without having joined the topic.
 */
import type { GossipSettings } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Pull as PullQuery, Summary } from '#contracts/reconciliation.ts';
import { createTokenBucket, type TokenBucket } from '#reference/layers/shared/token-bucket.ts';
import type { Wish } from './feeders/wish.ts';

export interface Peer {
  /** Whether the peer has subscribed to the topic. */
  joined: boolean;

  /**
   * The peer's last digest. It is unverified, so it is only a reason to pull. It is cleared after a pull that timed out
   * or brought nothing.
   */
  lastDigest: Summary | undefined;
  /** The nonces of the peer's latest digests, oldest first. A replayed digest is ignored. */
  readonly nonces: string[];
  /** The rate limit for digests to the peer. */
  readonly outgoingDigests: TokenBucket;
  /** The rate limit for digests from the peer. Its burst is one more than the sender's, because clocks drift. */
  readonly incomingDigests: TokenBucket;

  /** The time before which we must not pull from the peer, because it was busy and has asked us to wait. */
  retryAfter: number;
  /** A query that the busy peer did not answer. It is kept only if comparing version vectors would not repeat it. */
  pausedQuery: PullQuery | undefined;
  /** The last query for gaps in the retention window, and the value of `gapsOpened` at that time. */
  gapQuery: { readonly gapsOpened: number; readonly query: PullQuery } | undefined;

  /** Which pushes the peer's last digest asked for (feeders/wish.ts). Earlier versions of the node send no wish. */
  wish: Wish | undefined;
  /** Which pushes our last digest asked the peer for. */
  sentWish: Wish | undefined;
  /** The peers with the lowest ranks become our feeders, which push every new record to us (feeders/feeders.ts). */
  feederRank: number | undefined;
}

const DIGEST_BURST = 2;
/** How many nonces are remembered for each peer. */
const NONCES_MAX = 64;

export const createPeers = ({ digestSpacingMs }: GossipSettings) => {
  const peers = new Map<Did, Peer>();
  return {
    /** Returns the state of a peer, and creates it if there is none. */
    of(did: Did): Peer {
      const known = peers.get(did);
      if (known) return known;
      const peer: Peer = {
        joined: false,
        lastDigest: undefined,
        nonces: [],
        outgoingDigests: createTokenBucket(digestSpacingMs, DIGEST_BURST),
        incomingDigests: createTokenBucket(digestSpacingMs, DIGEST_BURST + 1),
        retryAfter: -Infinity,
        pausedQuery: undefined,
        gapQuery: undefined,
        wish: undefined,
        sentWish: undefined,
        feederRank: undefined,
      };
      peers.set(did, peer);
      return peer;
    },
    /** Remembers the nonce of a digest. Returns false if the peer has used it recently. */
    addNonce(did: Did, nonce: string): boolean {
      const { nonces } = this.of(did);
      if (nonces.includes(nonce)) return false;
      nonces.push(nonce);
      if (nonces.length > NONCES_MAX) nonces.shift();
      return true;
    },
    remove: (did: Did): void => void peers.delete(did),
    all: (): readonly Did[] => [...peers.keys()],
    joined: (): readonly Did[] => [...peers].filter(([, { joined }]) => joined).map(([did]) => did),
  };
};
export type GossipPeers = ReturnType<typeof createPeers>;
