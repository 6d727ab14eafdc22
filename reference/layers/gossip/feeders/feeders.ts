/**
 * Reduces duplicate pushes in gossip. A node with many peers asks three of them, its _feeders_, to push every record to
 * it, and asks the others to push less.
 *
 * With random pushes, many copies are needed so that every node gets one. A node that chooses its own senders needs
 * only three copies. At 200 nodes, an entry costs 3.4 messages per receiver instead of 6.2 (`npm run bench delivery`).
 * A node states which pushes it wants in a _wish_ (wish.ts). Peers that send no wish get random pushes, and are never
 * chosen.
 *
 * If a node has to fetch a record that no feeder announces, it chooses new feeders. The peer that had the record
 * becomes one, because it may be the only path to the author. The others are random, so that Byzantine peers cannot
 * make themselves all of the feeders.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Announce } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { claimedId } from '../claim.ts';
import type { GossipPeers } from '../peers.ts';
import { wishIn, withWish, type Wish } from './wish.ts';

/** If every fifth frame is lost, all three pushes of a record are lost in 0.8 % of the cases. */
export const FEEDERS = 3;
/** A node chooses feeders once this many subscribers have sent a wish. With fewer, random pushes cost little more. */
export const CANDIDATES_MIN = 8;
/**
 * The delay from a change to the next choice of feeders. The current feeders have this long to announce a fetched
 * record.
 */
export const REVIEW_MS = 1_000;

/** The feeders of this node in one topic. A method that returns effects may set the timer `feeders`. */
export interface Feeders {
  /**
   * The peers to push records from `source` to: those that chose us as feeder, and those of `randomPeers` that want it.
   */
  pushTargets(records: readonly SignedRecord[], source: Did, randomPeers: readonly Did[]): Did[];
  /**
   * Puts our wish into the nonce of a digest, and counts the wish as sent. The caller must send that digest to `peer`.
   */
  stamp(peer: Did, nonce: string): string;
  /** Reads the wish of a peer from the nonce of its digest. */
  onDigest(peer: Did, nonce: string): Effect[];
  /** The caller must call this when a peer has joined or left. */
  onPeersChanged(): Effect[];
  /** Handles a record that was missing, and was fetched from `peer`. */
  onFetched(peer: Did, id: RecordId): Effect[];
  onAnnounce(peer: Did, message: Announce): void;
  /** Chooses the feeders, and sends the wishes that have changed. `sendDigest` may be rate-limited and send nothing. */
  onTimer(sendDigest: (peer: Did) => Effect[]): Effect[];
}

export const createFeeders = (peers: GossipPeers, random: () => number): Feeders => {
  /** The chosen feeders. The list is empty while there are too few candidates. */
  let feeders: readonly Did[] = [];
  /** A fetched record that no feeder has announced so far. */
  let missed: { readonly id: RecordId; readonly peer: Did } | undefined;
  let isReviewDue = false;

  const wishOf = (did: Did): Wish | undefined => peers.of(did).wish;

  const candidates = (): Did[] => peers.joined().filter((did) => wishOf(did) !== undefined);

  const wishFor = (peer: Did): Wish => {
    if (feeders.length === 0) return 'push-any';
    return feeders.includes(peer) ? 'push-all' : 'push-few';
  };

  const scheduleReview = (): Effect[] => {
    if (isReviewDue || (feeders.length === 0 && candidates().length < CANDIDATES_MIN)) return [];
    isReviewDue = true;
    return [{ effect: 'schedule', timer: 'feeders', delayMs: REVIEW_MS }];
  };

  /**
   * Chooses the peers with the lowest ranks. A peer keeps its random rank until a record is missed, so a new connection
   * changes at most one feeder.
   */
  const choose = (among: readonly Did[]): readonly Did[] => {
    if (among.length < CANDIDATES_MIN) return [];
    for (const did of among) {
      const peer = peers.of(did);
      if (missed) peer.feederRank = did === missed.peer ? -1 : random();
      else peer.feederRank ??= random();
    }
    const rankOf = (did: Did): number => peers.of(did).feederRank!;
    return among.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, FEEDERS);
  };

  const isWishUnsent = (peer: Did): boolean => peers.of(peer).sentWish !== wishFor(peer);

  return {
    pushTargets(records, source, randomPeers) {
      const fed = peers.joined().filter((did) => did !== source && wishOf(did) === 'push-all');
      // The first two hops from the author take few messages and determine the delay, so they ignore `push-few`.
      const isEarly = records.some(({ author }) => author === source);
      const others = randomPeers.filter((did) => isEarly || wishOf(did) !== 'push-few');
      return [...new Set([...fed, ...others])];
    },
    stamp(peer, nonce) {
      const wish = wishFor(peer);
      peers.of(peer).sentWish = wish;
      return withWish(nonce, wish);
    },
    onDigest(did, nonce) {
      const peer = peers.of(did);
      const before = peer.wish;
      peer.wish = wishIn(nonce);
      return (before === undefined) === (peer.wish === undefined) ? [] : scheduleReview();
    },
    onPeersChanged: scheduleReview,
    onFetched(peer, id) {
      if (feeders.length > 0) missed ??= { id, peer };
      return scheduleReview();
    },
    onAnnounce(peer, { records, ids }) {
      if (!missed || !feeders.includes(peer)) return;
      if ([...ids, ...records.map(claimedId)].includes(missed.id)) missed = undefined;
    },
    onTimer(sendDigest) {
      const among = candidates();
      feeders = choose(among);
      missed = undefined;
      const effects = feeders.filter(isWishUnsent).flatMap(sendDigest);
      // The other peers are asked to push less only after all feeders have been sent their wish.
      if (!feeders.some(isWishUnsent)) {
        effects.push(...among.filter(isWishUnsent).flatMap(sendDigest));
      }
      isReviewDue = among.some(isWishUnsent);
      if (isReviewDue) effects.push({ effect: 'schedule', timer: 'feeders', delayMs: REVIEW_MS });
      return effects;
    },
  };
};
