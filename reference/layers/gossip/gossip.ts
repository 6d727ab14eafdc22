/**
 * Gossip: the state machine that carries the records of one topic between nodes.
 *
 * Picture a village. News is told at once to a few neighbours, who tell a few more the first time
 * they hear it (push: Announce). Now and then two of them compare notes, and whoever missed something
 * asks for it (pull: Digest, PullRequest, PullResponse). Somebody who hears the end of a story first
 * keeps it to himself and asks for the beginning (waiting room, Request, Response).
 *
 * Every input gives a list of effects. Records are stored before anything is said about them, because
 * the host sends nothing before the stores of the same step are durable.
 *
 * The files of this layer:
 *
 *   gossip.ts            what comes in, and which part answers
 *   push.ts              news by peers, and what they answer by id
 *   feeders.ts           which peers we ask for pushes, if we have many
 *   anti-entropy.ts      two nodes compare what they hold, and pull what is missing
 *   responder.ts         what peers ask of us
 *   outbound.ts          what we say of our own accord; digest-timer.ts how often
 *   inbound.ts           records become effects; each passes admission.ts, however it came
 *   state.ts             what is remembered: topic-log.ts what is held, waiting.ts what is not whole yet,
 *                        want-list.ts asked for by id, pulls.ts asked for by run, peers.ts who is here
 *   retention/window.ts  topics that forget: gaps, old age; retention/window-log.ts and retention/window-chains.ts in place of
 *                        topic-log.ts, and retention/graph.ts in place of its log-rows.ts
 */
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import { createAntiEntropy } from './anti-entropy.ts';
import { createIntake } from './inbound.ts';
import { createPush } from './push.ts';
import { createService } from './responder.ts';
import { createState } from './state.ts';
import { createVoice } from './outbound.ts';
import { WINDOW_TICK_MS } from './retention/window.ts';

const nextTick: Effect = { effect: 'schedule', timer: 'window', delayMs: WINDOW_TICK_MS };

/** The reference implementation of layer 7. */
export const create: CreateGossip = (options) => {
  const { self, topic } = options;
  const state = createState(options);
  const { log, waiting, window, cadence, peers, feeders, wants, chosen, audience } = state;
  const voice = createVoice(options, state);
  const { announce, sayDigest, ask, askAgain } = voice;
  const intake = createIntake(options, state, voice);
  const { takeClaims, takeFreed, takeOwn, trim } = intake;
  const push = createPush(state, voice, intake);
  const antiEntropy = createAntiEntropy(options, state, voice, intake);
  const service = createService(options, state);

  /** Lets out what is too old, and passes over gaps that nobody fills. */
  const tickWindow = (now: number): Effect[] => {
    const passed = window?.passed(now, waiting.missing()) ?? [];
    const named = passed.map((id): Effect => {
      wants.remove(id);
      return { effect: 'log', event: 'gap_passed', detail: `${id} in ${topic}` };
    });
    return [...named, ...takeFreed(passed).effects, ...trim()];
  };

  return {
    receive(now, peer, message) {
      switch (message.type) {
        case 'announce':
          return push.receiveAnnounce(now, peer, message);
        case 'request':
          return service.answerRequest(peer, message);
        case 'response':
          return push.receiveResponse(now, peer, message);
        case 'digest':
          return antiEntropy.receiveDigest(now, peer, message);
        case 'pull-request':
          return service.answerPull(peer, message);
        case 'pull-response':
          return antiEntropy.receivePullResponse(now, peer, message);
      }
    },

    elapsed(now, timer) {
      switch (timer) {
        case 'digest':
          return [
            // An empty window has nothing to offer, and whoever holds more says so itself.
            ...(window && log.count === 0 ? [] : sayDigest(now, chosen())),
            ...askAgain(now),
            { effect: 'schedule', timer, delayMs: cadence.next() },
          ];
        case 'wants':
          return ask(now);
        case 'pull':
          return antiEntropy.expirePull(now);
        case 'feeders':
          return feeders.review((peer) => sayDigest(now, [peer]));
        case 'window':
          return [...tickWindow(now), nextTick];
        default:
          throw new Error(`gossip: unknown timer ${timer}`);
      }
    },

    publish(now, record) {
      const { effects, taken } = takeOwn(record);
      return [...effects, ...announce(audience(self, taken), taken), ...ask(now)];
    },

    import(now, claims) {
      const { effects, taken } = takeClaims(claims, self);
      if (taken.length > 0) effects.push(...sayDigest(now, chosen()));
      return [...effects, ...ask(now)];
    },

    certified(now, certificate) {
      const { effects, taken } = takeFreed([certificate]);
      if (effects.length === 0) return [];
      return [...effects, ...announce(audience(self, taken), taken), ...ask(now)];
    },

    joined(now, peer) {
      peers.of(peer).joined = true;
      return [...sayDigest(now, [peer]), ...feeders.changed()];
    },

    left: antiEntropy.left,

    // --- At start ---------------------------------------------------------------------------------

    ...(window && { restoreMark: window.restoreMark, marks: window.marks }),

    ...(log.packing && { packing: log.packing }),

    restore(record, depth) {
      const { certificate } = record;
      if (certificate !== undefined && options.isCertified?.(certificate) === false) {
        throw new Error(`${record.id} names certificate ${certificate}, which is not certified`);
      }
      if (window ? window.restore(record, depth) : log.add(record)) return;
      const [missing] = log.missing(record);
      const reason =
        missing === undefined ? 'does not fit its chain' : `names ${missing}, not held`;
      throw new Error(`${record.id} ${reason}`);
    },

    start: () => [
      // What was stored may have grown old since, or the topic remembers less today.
      ...trim(),
      { effect: 'schedule', timer: 'digest', delayMs: cadence.next() },
      ...(window ? [nextTick] : []),
    ],

    // --- For reading ------------------------------------------------------------------------------

    knowledge: log,
    waiting() {
      const own = waiting.countOf(self);
      return { records: waiting.size, missing: waiting.missing(), ...(own > 0 && { own }) };
    },
  };
};
