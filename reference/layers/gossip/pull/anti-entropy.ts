/**
 * Anti-entropy, the pull side of gossip: two nodes compare digests, and the one that is behind pulls the records that
 * it lacks.
 *
 *   Digest -> PullRequest -> PullResponse, in one or more frames -> the next PullRequest, or a Digest
 *
 * A digest is unverified, so it is only a reason to ask. At most one pull is open at a time, because three peers that
 * are all ahead would send the same records three times.
 *
 * A _search_ is a pull for differences that version vectors (`clock`) do not show, and may take several rounds (lab 08,
 * the pull protocol). On a first reading, you can skip searches and the lines about `feeders` and `window`. `window` is
 * undefined unless the topic removes old records.
 */
import type { Effect } from '#contracts/effects.ts';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import { BATCH_MAX, type Announce, type Digest, type PullResponse } from '#contracts/messages.ts';
import type { Inbound } from '../inbound.ts';
import type { Missing } from '../missing.ts';
import type { Outbound } from '../outbound.ts';
import { sample } from '../random.ts';
import type { GossipState } from '../state.ts';
import type { OpenPull } from './active-pull.ts';
import { createRequester } from './requester.ts';

/** A search ends if more rounds than this in a row bring no new record. An honest peer needs fewer. */
const EMPTY_ROUNDS_MAX = 16;
/** If more records than this wait, one pull is cheaper than requesting their ancestors one by one. */
const WAITING_FEW = 16;

/** Handles digests, the responses to pulls, and the timer of the open pull. */
export const createAntiEntropy = (
  options: GossipOptions,
  state: GossipState,
  { inbound, outbound, missing }: { inbound: Inbound; outbound: Outbound; missing: Missing },
) => {
  const { topic, reconciliation, random, settings } = options;
  const { log, waiting, peers, activePull, feeders, window } = state;
  const { announce, sendDigest, randomPeers, resetDigestInterval } = outbound;
  const { requestMissing } = missing;
  const requester = createRequester(options, state);
  // `startPull` asks the first of some peers whose last digest shows records that we lack, unless a pull is open.
  const { startPull, sendPullRequest } = requester;

  const onDigest = (now: number, peer: Did, digest: Digest): Effect[] => {
    if (!peers.addNonce(peer, digest.nonce)) {
      return [{ effect: 'log', event: 'digest_repeated', peer }];
    }
    if (!peers.of(peer).incomingDigests.take(now)) {
      return [{ effect: 'log', event: 'digest_too_often', peer }];
    }
    peers.of(peer).lastDigest = digest;
    // `hidden` means that the version vectors are equal but the records differ, as after a fork. Version vectors do not
    // show the gaps in a retention window either.
    const { behind, ahead, hidden, offer, refused } = reconciliation.compare(log, digest);
    const effects = behind || hidden || window ? startPull(now, [peer], { search: hidden }) : [];
    effects.push(...feeders.onDigest(peer, digest.nonce));
    if (ahead) effects.push(...sendDigest(now, [peer]));
    if (offer.length > 0) {
      const ids = sample(offer, BATCH_MAX, random);
      const message: Announce = { type: 'announce', topic, records: [], ids };
      effects.push({ effect: 'send', peer, message });
    }
    if (refused !== undefined) {
      effects.push({ effect: 'log', event: 'filter_refused', peer, detail: refused });
    }
    return effects;
  };

  const onPullResponse = (now: number, peer: Did, response: PullResponse): Effect[] => {
    if (!activePull.matches(peer, response.nonce)) {
      return [{ effect: 'log', event: 'response_unsolicited', peer }];
    }
    const before = window && log.clock();
    const { effects, taken } = inbound.take(response.records, peer);
    activePull.onProgress(now, taken.length);
    // Pulled records are not forwarded, except those that fill a gap in a retention window, which no digest would show.
    const filling = taken.filter(({ author, sequence }) => sequence <= (before?.get(author) ?? 0));
    effects.push(...announce(randomPeers(peer), filling));
    const newest = response.truncated ? undefined : taken.at(-1);
    if (newest) effects.push(...feeders.onFetched(peer, newest.id));
    const pull = response.done && activePull.close();
    return pull ? [...effects, ...onPullDone(now, pull, response)] : effects;
  };

  /** Decides what follows the last frame of a response. */
  const onPullDone = (now: number, pull: OpenPull, response: PullResponse): Effect[] => {
    const { peer, received } = pull;
    if (response.waitMs !== undefined) {
      requester.postpone(now, pull, response.waitMs); // The peer is busy.
      return pullFromAnyPeer(now);
    }
    if (received > 0) requester.forgetGapQuery(pull); // The peer may be able to fill more gaps.
    const followUp = requester.followUpQuery(pull, response);
    const emptyRounds = received > 0 ? 0 : pull.emptyRounds + 1;
    if (followUp && emptyRounds <= EMPTY_ROUNDS_MAX) {
      return sendPullRequest(now, peer, followUp, emptyRounds);
    }
    // A digest that brought no record is forgotten, so that a false digest does not cause pulls without end.
    if (received === 0) peers.of(peer).lastDigest = undefined;
    const hasCaughtUp = received > 0 && !response.truncated;
    const digests = hasCaughtUp ? sendDigest(now, randomPeers(peer)) : [];
    return [...digests, ...startPull(now, [peer, ...peers.all()]), ...requestMissing(now)];
  };

  /** Gives up a pull that has brought nothing for too long, and tries another peer. */
  const onPullTimer = (now: number): Effect[] => {
    if (!activePull.isOpen) return startPull(now, peers.all()); // A busy peer may be ready by now.
    const pull = activePull.closeIfExpired(now);
    if (!pull) return [{ effect: 'schedule', timer: 'pull', delayMs: settings.pullTimeoutMs }];
    peers.of(pull.peer).lastDigest = undefined;
    requester.forgetGapQuery(pull);
    return [
      { effect: 'log', event: 'pull_timed_out', peer: pull.peer, detail: topic },
      ...resetDigestInterval(), // Records are still missing, so digests must not back off.
      ...pullFromAnyPeer(now),
    ];
  };

  const onPeerLeft = (now: number, peer: Did): Effect[] =>
    activePull.closeIfFrom(peer) ? pullFromAnyPeer(now) : [];

  const pullFromAnyPeer = (now: number): Effect[] => [
    ...startPull(now, peers.all()),
    ...requestMissing(now),
  ];

  /** Requests missing records by id. If many records wait, we are far behind or lack a branch, and pull instead. */
  const catchUp = (now: number, peer: Did): Effect[] => {
    if (activePull.isOpen) return [];
    if (waiting.size <= WAITING_FEW) return requestMissing(now);
    const effects = startPull(now, [peer], { search: true });
    if (activePull.isOpen) return effects;
    return [...effects, ...sendDigest(now, [peer]), ...requestMissing(now)];
  };

  return { onDigest, onPullResponse, onPullTimer, onPeerLeft, catchUp };
};
