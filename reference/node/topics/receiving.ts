/**
 * Checks each message from a peer, and passes it to the gossip of its topic or to the subscriptions.
 *
 * Three questions are the same for every topic, so they are answered here and not in gossip. Is the topic open? May the
 * peer read it (`access/access.ts`)? How many bytes may the answer have (`peers/byte-quotas.ts`)?
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Effect } from '#contracts/effects.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type {
  Digest,
  GossipMessage,
  PullRequest,
  PullResponse,
  Request,
  SubscriptionMessage,
  TopicMessage,
} from '#contracts/messages.ts';
import type { NodeCount } from '#contracts/node.ts';
import { isPrivate } from '#contracts/topics.ts';
import type { Trust } from '#contracts/trust.ts';
import { isPulledFromAnybody } from '../access/access.ts';
import type { HeldDigests } from '../access/held-digests.ts';
import type { ReplacedKeys } from '../access/replaced-keys.ts';
import type { Holdings } from '../delivery/holdings.ts';
import type { CountedFields } from '../operator/counters.ts';
import { deferred, type ByteQuotas } from '../peers/byte-quotas.ts';
import { councilPartsOf } from './council-parts.ts';
import { gossipOf, type Gossips } from './gossips.ts';
import type { TopicPeers } from './topic-peers.ts';

/** Whether a message asks for records. */
const isRequest = (message: TopicMessage): message is PullRequest | Request =>
  message.type === 'request' || message.type === 'pull-request';

export interface ReceivingOptions {
  readonly gossips: Gossips;
  readonly topicPeers: Pick<TopicPeers, 'isConnected' | 'receive'>;
  readonly trust: Pick<Trust, 'mayRead' | 'mayPublish' | 'budget'>;
  readonly heldDigests: Pick<HeldDigests, 'hold' | 'release'>;
  readonly replacedKeys: Pick<ReplacedKeys, 'serves' | 'answer'>;
  readonly host: Pick<Host, 'monotonic'>;
  readonly send: (peer: Did, message: SubscriptionMessage | PullResponse) => void;
  /** How many bytes each peer may still get. */
  readonly byteQuotas: ByteQuotas;
  /** Performs the effects that a topic's gossip has returned. */
  readonly perform: (topic: Topic, effects: readonly Effect[]) => void;
  readonly count: (event: NodeCount, fields: CountedFields) => void;
  /** Whether a message is within the limits of its peer (`peers/rates.ts`). */
  readonly isWithinLimits: (peer: Did, message: GossipMessage) => boolean;
  /** Called when a message was dropped or deferred because of a limit (`peers/throttles.ts`). */
  readonly onHeldUp?: (peer: Did, message: GossipMessage) => void;
  /** Called with the effects of a peer's message, after they were performed. */
  readonly afterRemoteEffects: (peer: Did, effects: readonly Effect[]) => void;
  /**
   * Processes the invitations in a message before gossip gets it. Returns true if the message needs no further handling
   * (`private/private-topics.ts`).
   */
  readonly takeInvitations?: (peer: Did, message: GossipMessage) => boolean;
  /**
   * Returns the message to pass to gossip. A response to a request for this node's own lost records becomes an Announce
   * (`authoring/recovery.ts`).
   */
  readonly onRecoveryResponse: (peer: Did, message: TopicMessage) => TopicMessage;
  /** Tracks which records each peer has, from the messages that it sends. */
  readonly holdings?: Pick<Holdings, 'take' | 'review' | 'forget'>;
  /** Called when a peer that may read a topic has sent its digest. */
  readonly onDigest: (peer: Did, digest: Digest) => void;
  /** Called when any other peer has sent its digest. */
  readonly onHeld: (peer: Did, digest: Digest) => void;
}

/** Handles a message from a peer. Drops it if the peer is not connected. */
export type Receive = (peer: Did, message: GossipMessage) => void;

export const createReceiving = (options: ReceivingOptions): Receive => {
  const { gossips, topicPeers, trust, host, send, byteQuotas, perform, count, holdings } = options;
  const { heldDigests, replacedKeys } = options;

  /**
   * The message to pass to gossip, with the size of a pull limited to the peer's budget. Undefined if the message is
   * refused or deferred.
   */
  const permitted = (peer: Did, message: TopicMessage): TopicMessage | undefined => {
    const { topic } = message;
    // To a peer that may not read it, a private topic looks like one that is not open.
    if (!gossips.has(topic) || (isPrivate(topic) && !trust.mayRead(topic, peer))) {
      count('topic_unknown', { peer, detail: topic });
      // The peer still has an old subscription from this node.
      send(peer, { type: 'unsubscribe', topics: [topic] });
      return undefined;
    }
    if (!isRequest(message)) return message;
    if (!trust.mayRead(topic, peer) && !replacedKeys.serves(topic, peer)) {
      count('request_not_permitted', { peer, detail: topic });
      return undefined;
    }
    if (message.type === 'request') {
      if (byteQuotas.mayRequest(host.monotonic(), peer)) return message;
      count('request_deferred', { peer, detail: topic });
      options.onHeldUp?.(peer, message);
      return undefined;
    }
    const pull = byteQuotas.pull(host.monotonic(), peer);
    if (pull.answer !== 'served') {
      count('pull_deferred', { peer, detail: topic });
      options.onHeldUp?.(peer, message);
      if (pull.answer === 'wait') send(peer, deferred(message, pull.waitMs));
      return undefined;
    }
    const { pullBytesMax } = trust.budget(peer);
    return { ...message, maxBytes: Math.min(message.maxBytes, pullBytesMax) };
  };

  const pass = (peer: Did, message: TopicMessage): void => {
    const gossip = gossipOf(gossips, message.topic);
    const parts =
      message.topic === COUNCIL_TOPIC
        ? councilPartsOf(message, trust, gossip.knowledge)
        : [message];
    for (const part of parts) {
      const effects = gossip.receive(host.monotonic(), peer, part);
      perform(message.topic, effects);
      options.afterRemoteEffects(peer, effects);
    }
  };

  /** Handles a message of a peer that may read its topic. `isPassed` means that gossip has had it already. */
  const fromReader = (peer: Did, message: TopicMessage, isPassed = false): void => {
    if (holdings?.take(peer, message)) return;
    if (message.type === 'digest') options.onDigest(peer, message);
    if (!isPassed) pass(peer, options.onRecoveryResponse(peer, message));
    if (message.type === 'digest' || (message.type === 'pull-response' && message.done)) {
      holdings?.review(peer, message.topic);
    }
  };

  /** Takes the records that any peer sends. The digest of a non-reader proves nothing about the members' records. */
  const fromNonReader = (peer: Did, message: TopicMessage): void => {
    if (isRequest(message)) return replacedKeys.answer(peer, message);
    if (message.type !== 'digest') return pass(peer, message);
    heldDigests.hold(peer, message);
    options.onHeld(peer, message);
    if (isPulledFromAnybody(message.topic)) pass(peer, message);
  };

  return (peer, message) => {
    // A link that is closing may still deliver messages.
    if (!topicPeers.isConnected(peer)) return;
    for (const digest of heldDigests.release(peer)) {
      fromReader(peer, digest, isPulledFromAnybody(digest.topic));
    }
    if (!options.isWithinLimits(peer, message)) return options.onHeldUp?.(peer, message);
    if (options.takeInvitations?.(peer, message)) return;
    switch (message.type) {
      case 'subscribe':
      case 'unsubscribe':
      case 'subscribe-ack':
        if (message.type === 'unsubscribe') holdings?.forget(peer, message.topics);
        topicPeers.receive(peer, message);
        break;
      default: {
        const allowed = permitted(peer, message);
        if (!allowed) break;
        if (trust.mayRead(allowed.topic, peer)) fromReader(peer, allowed);
        else fromNonReader(peer, allowed);
      }
    }
  };
};
