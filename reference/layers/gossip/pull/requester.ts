/**
 * The requesting side of a pull in gossip: chooses a peer and a query, and sends the request.
 *
 * Most queries ask for ranges of sequence numbers, which follow from the version vectors of the two nodes. A _search_
 * also finds differences that version vectors do not show. It sends a Bloom filter or hashes of ranges of ids, and may
 * take several rounds.
 */
import type { Effect } from '#contracts/effects.ts';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import { type PullRequest, type PullResponse } from '#contracts/messages.ts';
import type { Pull as PullQuery, Summary } from '#contracts/reconciliation.ts';
import { isPartial } from '#reference/layers/shared/partial-digest.ts';
import { randomNonce, randomSalt } from '../random.ts';
import type { GossipState } from '../state.ts';
import type { OpenPull } from './active-pull.ts';

/** The longest time for which a busy peer can postpone our pulls from it. */
const POSTPONE_MS_MAX = 60_000;

const isEmpty = ({ ranges, filter, claims }: PullQuery): boolean =>
  ranges.length === 0 && !filter && !claims;

/** Makes the functions that open a pull. They return the effects that send the request and set its timer. */
export const createRequester = (options: GossipOptions, state: GossipState) => {
  const { topic, reconciliation, random, settings } = options;
  const { log, waiting, peers, activePull, window } = state;

  /**
   * Pulls from the first candidate that has records which we lack, unless a pull is open. If only busy peers are left,
   * sets the timer to the earliest time at which one of them may be asked again.
   */
  const startPull = (
    now: number,
    candidates: readonly Did[],
    { search = false } = {},
  ): Effect[] => {
    if (activePull.isOpen) return [];
    let delayMs = Infinity;
    for (const peer of candidates) {
      const { retryAfter, lastDigest, pausedQuery } = peers.of(peer);
      if (now < retryAfter) {
        if (lastDigest || pausedQuery) delayMs = Math.min(delayMs, retryAfter - now);
        continue;
      }
      const query = firstQuery(peer, search);
      if (query) return sendPullRequest(now, peer, query, 0);
    }
    return delayMs === Infinity ? [] : [{ effect: 'schedule', timer: 'pull', delayMs }];
  };

  /** Opens a pull and sends its request. The caller must ensure that no other pull is open. */
  const sendPullRequest = (
    now: number,
    peer: Did,
    query: PullQuery,
    emptyRounds: number,
  ): Effect[] => {
    const message: PullRequest = {
      type: 'pull-request',
      ...query,
      maxBytes: settings.pullBytesMax,
      nonce: randomNonce(random),
    };
    activePull.open(now, { peer, query, nonce: message.nonce, emptyRounds });
    return [
      { effect: 'send', peer, message },
      { effect: 'schedule', timer: 'pull', delayMs: settings.pullTimeoutMs },
    ];
  };

  /** The query that the peer has postponed, or else one for the records that its last digest shows and we lack. */
  const firstQuery = (peer: Did, search: boolean): PullQuery | undefined => {
    const { lastDigest, pausedQuery } = peers.of(peer);
    peers.of(peer).pausedQuery = undefined;
    if (pausedQuery) return pausedQuery;
    if (!lastDigest) return undefined;
    const salt = search || isPartial(lastDigest) ? randomSalt(random) : undefined;
    const query = reconciliation.request(log, lastDigest, salt);
    return isEmpty(query) ? gapQuery(peer, lastDigest) : query;
  };

  /** The next round of a search, or the next page of its result. Undefined if the pull is complete. */
  const followUpQuery = (pull: OpenPull, response: PullResponse): PullQuery | undefined =>
    reconciliation.next?.(log, pull.query, response, randomSalt(random)) ?? branchQuery(pull);

  /**
   * If the requested ranges brought only records that wait for ancestors, these belong to a branch of a fork that we
   * lack. Version vectors do not show where the branch begins. So this query searches for all records that we lack,
   * instead of requesting one ancestor after the other.
   */
  const branchQuery = ({ peer, query, received }: OpenPull): PullQuery | undefined => {
    const { lastDigest } = peers.of(peer);
    const isBranch = query.ranges.length > 0 && received === 0 && waiting.missing().length > 0;
    if (!lastDigest || !isBranch) return undefined;
    const search = reconciliation.request(log, { ...lastDigest, clock: {} }, randomSalt(random));
    return isEmpty(search) ? undefined : search;
  };

  /** A query for the gaps in the retention window. A peer is asked once, and again when a new gap has opened. */
  const gapQuery = (peer: Did, digest: Summary): PullQuery | undefined => {
    const gapsOpened = window?.gapsOpened ?? 0;
    if (gapsOpened === (peers.of(peer).gapQuery?.gapsOpened ?? 0)) return undefined;
    const query = { topic, ranges: window?.gaps(digest) ?? [] };
    peers.of(peer).gapQuery = { gapsOpened, query };
    return isEmpty(query) ? undefined : query;
  };

  /** If this pull asked for gaps, forgets that it did, so that its peer will be asked for them again. */
  const forgetGapQuery = ({ peer, query }: OpenPull): void => {
    if (peers.of(peer).gapQuery?.query === query) peers.of(peer).gapQuery = undefined;
  };

  /**
   * Stops pulling from a busy peer for `waitMs`. The query of a search is saved. A query for ranges is not, because it
   * can be computed from the version vectors again.
   */
  const postpone = (now: number, pull: OpenPull, waitMs: number): void => {
    forgetGapQuery(pull);
    const peer = peers.of(pull.peer);
    peer.retryAfter = now + Math.min(waitMs, POSTPONE_MS_MAX);
    if (pull.query.ranges.length === 0) peer.pausedQuery = pull.query;
  };

  return { startPull, sendPullRequest, followUpQuery, forgetGapQuery, postpone };
};
