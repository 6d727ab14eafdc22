/**
 * Gossip: the state machine that replicates the records of one topic.
 *
 *   push   a node announces each new record to a few peers, who do the same (Announce)
 *   wait   a record waits for its missing ancestors, which are requested by id (Request, Response)
 *   pull   nodes exchange digests, and the one that is behind pulls (Digest, PullRequest, PullResponse)
 *
 * Every input returns a list of effects. The host makes the `store` effects of a step durable before it sends
 * anything, so no peer receives a record that a crash could lose here.
 *
 * This file routes the inputs. Read admission.ts and pull/anti-entropy.ts next. The other files:
 *
 *   inbound.ts     turns the results of admission into effects
 *   outbound.ts    sends announcements and digests
 *   missing.ts     requests records by id, and answers such requests
 *   state.ts       holds topic-log.ts, waiting.ts, want-list.ts and peers.ts
 *   forks/         limits how many branches of a fork are kept
 *   feeders/       reduces duplicate pushes in a large network
 *   retention/     removes old records, in a topic that has a retention window
 */
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Announce } from '#contracts/messages.ts';
import { createInbound, type Received } from './inbound.ts';
import { createMissing } from './missing.ts';
import { createOutbound } from './outbound.ts';
import { createAntiEntropy } from './pull/anti-entropy.ts';
import { createResponder } from './pull/responder.ts';
import { NEXT_WINDOW_TICK, onWindowTick } from './retention/tick.ts';
import { createState } from './state.ts';

/** The reference implementation of layer 7. */
export const create: CreateGossip = (options) => {
  const { self, topic } = options;
  const state = createState(options);
  const { log, waiting, peers, digestTimer, feeders, window } = state;
  const outbound = createOutbound(options, state);
  const inbound = createInbound(options, state, outbound);
  const missing = createMissing(options, state, inbound);
  const antiEntropy = createAntiEntropy(options, state, { inbound, outbound, missing });
  const responder = createResponder(options, log);
  const { push, sendDigest, randomPeers } = outbound;
  const { requestMissing, retryMissing } = missing;

  /** Handles an announcement, which has small records in full, and only the ids of large ones. */
  const onAnnounce = (now: number, peer: Did, message: Announce): Effect[] => {
    feeders.onAnnounce(peer, message);
    const received = inbound.take(message.records, peer);
    missing.want(message.ids, peer);
    return forward(now, peer, received);
  };

  /** Pushes only the records that were new here, so a push dies out. Then fetches what is still missing. */
  const forward = (now: number, peer: Did, { effects, taken }: Received): Effect[] => [
    ...effects,
    ...push(taken, peer),
    ...antiEntropy.catchUp(now, peer),
  ];

  const scheduleDigest = (): Effect => ({
    effect: 'schedule',
    timer: 'digest',
    delayMs: digestTimer.nextDelayMs(),
  });

  const onDigestTimer = (now: number): Effect[] => {
    // A topic whose retention window is empty has nothing to offer, and a peer that has records sends digests itself.
    const digests = window && log.count === 0 ? [] : sendDigest(now, randomPeers());
    return [...digests, ...retryMissing(now), scheduleDigest()];
  };

  return {
    receive(now, peer, message) {
      switch (message.type) {
        case 'announce':
          return onAnnounce(now, peer, message);
        case 'request':
          return missing.onRequest(peer, message);
        case 'response':
          return forward(now, peer, missing.onResponse(peer, message));
        case 'digest':
          return antiEntropy.onDigest(now, peer, message);
        case 'pull-request':
          return responder.onPullRequest(peer, message);
        case 'pull-response':
          return antiEntropy.onPullResponse(now, peer, message);
      }
    },

    elapsed(now, timer) {
      switch (timer) {
        case 'digest':
          return onDigestTimer(now);
        case 'wants':
          return requestMissing(now);
        case 'pull':
          return antiEntropy.onPullTimer(now);
        case 'feeders':
          return feeders.onTimer((peer) => sendDigest(now, [peer]));
        case 'window':
          return onWindowTick(now, topic, state, inbound);
        default:
          throw new Error(`gossip: unknown timer ${timer}`);
      }
    },

    publish(now, record) {
      const { effects, taken } = inbound.takeOwn(record);
      return [...effects, ...push(taken, self), ...requestMissing(now)];
    },

    import(now, claims) {
      const { effects, taken } = inbound.take(claims, self);
      if (taken.length > 0) effects.push(...sendDigest(now, randomPeers()));
      return [...effects, ...requestMissing(now)];
    },

    certified(now, certificate) {
      const { effects, taken } = inbound.takeWaitingFor([certificate]);
      if (effects.length === 0) return [];
      return [...effects, ...push(taken, self), ...requestMissing(now)];
    },

    joined(now, peer) {
      peers.of(peer).joined = true;
      return [...sendDigest(now, [peer]), ...feeders.onPeersChanged()];
    },

    left(now, peer) {
      peers.remove(peer);
      return [...feeders.onPeersChanged(), ...antiEntropy.onPeerLeft(now, peer)];
    },

    // --- At start ---------------------------------------------------------------------------------

    restore(record, depth) {
      const { id, certificate } = record;
      if (certificate !== undefined && options.isCertified?.(certificate) === false) {
        throw new Error(`${id} names certificate ${certificate}, which is not certified`);
      }
      if (window ? window.restore(record, depth) : log.add(record)) return;
      const [link] = log.missing(record);
      const reason = link === undefined ? 'does not fit its chain' : `names ${link}, not held`;
      throw new Error(`${id} ${reason}`);
    },
    ...(window && { restoreMark: window.restoreMark, marks: window.marks }),
    ...(log.packing && { packing: log.packing }),

    // Stored records may have expired while the node was stopped, so the window is trimmed first.
    start: (now) => [
      ...(window?.review(now) ?? []),
      ...inbound.trimWindow(),
      scheduleDigest(),
      ...(window ? [NEXT_WINDOW_TICK] : []),
    ],

    // --- For reading ------------------------------------------------------------------------------

    knowledge: log,
    waiting() {
      const own = waiting.countOf(self);
      return { records: waiting.size, missing: waiting.missing(), ...(own > 0 && { own }) };
    },
    waitingRecords: waiting.records,
  };
};
