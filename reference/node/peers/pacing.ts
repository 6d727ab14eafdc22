/**
 * Paces a node's outgoing messages, so that they stay within the limits of its peers (`rates.ts`, `byte-quotas.ts`).
 *
 * A peer drops a message that exceeds its limits, and a dropped pull costs a timeout. The limits apply to all topics
 * together, and the gossip of one topic knows nothing of the others. So two rules apply here:
 *
 * - A pull needs one of `pullsMax` slots. The slot is free again when the pull is served, or one back-off after the
 *   peer has answered "wait". A pull without a slot is not sent: this node answers it locally with "wait".
 * - If this node is a stranger to the peer (the lowest trust class), it pauses between the messages that cost a token
 *   of the peer's rate limit.
 *
 * No message reports which trust class a node has at a peer, so the class is an estimate. A wrong one costs only time.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { GossipMessage, PullRequest, PullResponse } from '#contracts/messages.ts';
import { BUDGETS, type TrustClass } from '#contracts/trust.ts';
import { deferred } from './byte-quotas.ts';

/**
 * The pause between two messages of a stranger. It leaves the burst of the peer's token bucket unused, as a reserve for
 * messages that arrive together.
 */
const STRANGER_SPACING_MS = 1_100 / BUDGETS.Isolated.messagesPerSecondMax;
/**
 * The length limit of a peer's queue. If more messages wait, the oldest is sent at once, because the peer may trust
 * this node and accept them all.
 */
const QUEUED_MAX = 8;
/** While a pull has no answer, other topics ask for its slot at this interval. */
const POLL_MS = 100;
/** The gap between the retries of topics that wait for the same slot. They retry in the order of their turns. */
const TURN_MS = 10;
/**
 * The delay of a local "wait" answer, which imitates a peer's delay. A learner's gossip may pull again at once, and
 * without a delay a simulated clock would never advance.
 */
const ANSWER_MS = 5;

/** The messages for which `rates.ts` spends a token of the sender's class. */
const COSTLY: readonly GossipMessage['type'][] = [
  'announce',
  'request',
  'response',
  'pull-request',
];

export interface PacingOptions {
  readonly host: Pick<Host, 'after' | 'monotonic'>;
  /** The trust class that this node probably has at a peer. */
  readonly classAt: (peer: Did) => TrustClass;
}

export interface Pacing {
  /**
   * Reserves a slot for a pull. If none is free, it returns false and the caller must not send the pull, which gets a
   * local "wait" answer a moment later.
   */
  admitPull(peer: Did, request: PullRequest): boolean;
  /** Sets the receiver of the local "wait" answers. The caller must call this before the first `admitPull`. */
  onPostponed(receive: (peer: Did, response: PullResponse) => void): void;
  /** Calls `transmit` now, or when the pause after the last message is over. */
  send(peer: Did, message: GossipMessage, transmit: () => void): void;
  /** Updates the slots when a pull is answered. The caller must pass each message that has arrived on a link. */
  onMessage(peer: Did, message: GossipMessage): void;
  onDisconnected(peer: Did): void;
}

interface Pulls {
  /** The slots in use, by the nonces of their pulls. */
  readonly slots: Map<string, { readonly freeAt: number; readonly isAnswered: boolean }>;
  /** The topics that got no slot, in the order in which they first asked. */
  readonly waiting: Set<Topic>;
}

export const createPacing = ({ host, classAt }: PacingOptions): Pacing => {
  const pulls = new Map<Did, Pulls>();
  /** The messages that wait for a pause to end. A peer has an entry only during a pause. */
  const queues = new Map<Did, (() => void)[]>();
  let receive: (peer: Did, response: PullResponse) => void;

  const pullsAt = (peer: Did): Pulls => {
    const known = pulls.get(peer);
    if (known) return known;
    const fresh: Pulls = { slots: new Map(), waiting: new Set() };
    // A stranger's only slot opens a little later, when the first digests of all topics have arrived.
    if (classAt(peer) === 'Isolated') {
      fresh.slots.set('', { freeAt: host.monotonic() + POLL_MS, isAnswered: true });
    }
    pulls.set(peer, fresh);
    return fresh;
  };

  const takeSlot = (peer: Did, nonce: string, isAnswered: boolean): void => {
    const freeAt = host.monotonic() + BUDGETS[classAt(peer)].backOffMsMin;
    pullsAt(peer).slots.set(nonce, { freeAt, isAnswered });
  };

  /** The time until a slot may be free; 0 if one is. */
  const slotWaitMs = (peer: Did): number => {
    const { slots } = pullsAt(peer);
    const now = host.monotonic();
    for (const [nonce, { freeAt }] of slots) if (freeAt <= now) slots.delete(nonce);
    if (slots.size < BUDGETS[classAt(peer)].pullsMax) return 0;
    const waits = [...slots.values()].map((slot) =>
      slot.isAnswered ? slot.freeAt - now : POLL_MS,
    );
    return Math.ceil(Math.min(...waits));
  };

  const pause = (peer: Did, queue: (() => void)[]): void => {
    queues.set(peer, queue);
    host.after(STRANGER_SPACING_MS, () => {
      if (queues.get(peer) !== queue) return;
      const transmit = queue.shift();
      if (transmit) pause(peer, queue);
      else queues.delete(peer);
      transmit?.();
    });
  };

  return {
    admitPull(peer, request) {
      const { topic, nonce } = request;
      const { waiting } = pullsAt(peer);
      const waitMs = slotWaitMs(peer);
      if (waitMs === 0) {
        waiting.delete(topic);
        takeSlot(peer, nonce, false);
        return true;
      }
      // The council's topic goes first: ledger entries wait for the certificates in it, and a certificate may make this
      // node a member.
      const turn = topic === COUNCIL_TOPIC ? 0 : [...waiting.add(topic)].indexOf(topic) + 1;
      host.after(ANSWER_MS, () => receive(peer, deferred(request, waitMs + turn * TURN_MS)));
      return false;
    },
    onPostponed(receiver) {
      receive = receiver;
    },
    send(peer, message, transmit) {
      if (!COSTLY.includes(message.type)) return transmit();
      const queue = queues.get(peer);
      if (queue) {
        queue.push(transmit);
        if (queue.length > QUEUED_MAX) queue.shift()!();
        return;
      }
      if (classAt(peer) === 'Isolated') pause(peer, []);
      transmit();
    },
    onMessage(peer, message) {
      if (message.type !== 'pull-response' || !message.done) return;
      const isOurs = pulls.get(peer)?.slots.delete(message.nonce);
      if (isOurs && message.waitMs !== undefined) takeSlot(peer, message.nonce, true);
    },
    onDisconnected(peer) {
      pulls.delete(peer);
      queues.delete(peer);
    },
  };
};
