/**
 * Feeders: a node with many links asks three peers to push every record to it, and asks the others not to.
 *
 * Random pushes must be many, or some node gets none. A node that chooses its own senders needs only three
 * copies. At 200 nodes, an entry costs 3.4 messages a receiver instead of 6.2 (`npm run bench delivery`).
 *
 * The wish is the beginning of each digest's nonce. So every digest repeats it, and earlier versions ignore it. Peers
 * without a wish get random pushes, and are never chosen.
 *
 * If a node has to fetch a record that no feeder announces, it chooses new feeders. The peer that had the record gets
 * one place, because it may be the only link to the author. Chance fills the other places, so liars cannot take all.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Announce } from '#contracts/messages.ts';
import { claimedId } from './admission.ts';
import { WISHES, type Peers, type Wish } from './peers.ts';

/** If every fifth frame is lost, all three pushes of a record are lost in 0.8 % of the cases. */
export const FEEDERS = 3;
/** A node chooses feeders if so many subscribers have sent a wish. With fewer, random pushes cost little more. */
export const CANDIDATES_MIN = 8;
/** The time from a change to the next choice. The feeders have this long to announce a fetched record. */
export const REVIEW_MS = 1_000;

/** The feeders of this node in one topic. A method that gives effects may set the timer `feeders`. */
export interface Feeders {
  /** Puts our wish into the nonce of a digest that is sent to this peer now. */
  stamp(peer: Did, nonce: string): string;
  /** Reads the wish of a peer from the nonce of its digest. */
  read(peer: Did, nonce: string): Effect[];
  /** A peer has joined or left. */
  changed(): Effect[];
  /** A record was missing, and this peer had it. */
  fetched(peer: Did, id: RecordId): Effect[];
  announced(peer: Did, message: Announce): void;
  /** Handles the timer: chooses, and sends the wishes that have changed. `tell` gives no effect if it is too soon. */
  review(tell: (peer: Did) => Effect[]): Effect[];
}

export const createFeeders = (peers: Peers, random: () => number): Feeders => {
  /** Empty while there are too few candidates. */
  let feeders: readonly Did[] = [];
  /** A fetched record that no feeder has announced so far. */
  let missed: { readonly id: RecordId; readonly peer: Did } | undefined;
  let isReviewDue = false;

  const candidates = (): Did[] => peers.joined().filter((did) => peers.of(did).wish !== undefined);

  const wishFor = (peer: Did): Wish => {
    if (feeders.length === 0) return 'push-any';
    return feeders.includes(peer) ? 'push-all' : 'push-few';
  };

  const changed = (): Effect[] => {
    if (isReviewDue || (feeders.length === 0 && candidates().length < CANDIDATES_MIN)) return [];
    isReviewDue = true;
    return [{ effect: 'schedule', timer: 'feeders', delayMs: REVIEW_MS }];
  };

  /** The lowest ranks win. A peer keeps its rank, so a new link changes at most one feeder. */
  const choose = (among: readonly Did[]): readonly Did[] => {
    if (among.length < CANDIDATES_MIN) return [];
    for (const did of among) {
      const peer = peers.of(did);
      if (missed) peer.rank = did === missed.peer ? -1 : random();
      else peer.rank ??= random();
    }
    return among.toSorted((a, b) => peers.of(a).rank! - peers.of(b).rank!).slice(0, FEEDERS);
  };

  const isUntold = (peer: Did): boolean => peers.of(peer).told !== wishFor(peer);

  return {
    stamp(peer, nonce) {
      const wish = wishFor(peer);
      peers.of(peer).told = wish;
      return wish + nonce.slice(wish.length);
    },
    read(did, nonce) {
      const peer = peers.of(did);
      const before = peer.wish;
      peer.wish = WISHES.find((wish) => nonce.startsWith(wish));
      return (before === undefined) === (peer.wish === undefined) ? [] : changed();
    },
    changed,
    fetched(peer, id) {
      if (feeders.length > 0) missed ??= { id, peer };
      return changed();
    },
    announced(peer, { records, ids }) {
      if (!missed || !feeders.includes(peer)) return;
      if ([...ids, ...records.map(claimedId)].includes(missed.id)) missed = undefined;
    },
    review(tell) {
      const among = candidates();
      feeders = choose(among);
      missed = undefined;
      const effects = feeders.filter(isUntold).flatMap(tell);
      // The others go on pushing until all feeders have been asked.
      if (!feeders.some(isUntold)) effects.push(...among.filter(isUntold).flatMap(tell));
      isReviewDue = among.some(isUntold);
      if (isReviewDue) effects.push({ effect: 'schedule', timer: 'feeders', delayMs: REVIEW_MS });
      return effects;
    },
  };
};
