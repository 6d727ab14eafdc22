/**
 * Recovery: a node whose data directory may lack records that its key has signed (its _own_ records) asks peers for
 * them.
 *
 * The request is an ordinary pull for the last own record and all later ones, so peers of every version answer it. If
 * an answer contains that last record and all that follow it, this node knows the length of its chain. If the key has
 * signed nothing in a topic, it is enough that a peer has the same records as this node.
 *
 * Only the answer of a _witness_ counts: a member that can know what the key has signed (`witnesses.ts`). In a topic
 * without any records, the answer of every member counts.
 */
import type { Host } from '#contracts/host.ts';
import type { Did, Json, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Digest, PullRequest, TopicMessage } from '#contracts/messages.ts';
import type { Reconciliation } from '#contracts/reconciliation.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import type { Witnesses } from './witnesses.ts';

/** The pause before the same peer is asked about the same topic again. */
const ASK_AGAIN_MS = 1_000;

export interface RecoveryOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'monotonic' | 'randomBytes'>;
  readonly gossips: Gossips;
  readonly reconciliation: Pick<Reconciliation, 'summarise'>;
  readonly store: Pick<RecordStore, 'ownEnd'>;
  readonly witnesses: Witnesses;
  /** Whether every node has this topic. That is false for a currency that was added later, which a node may leave. */
  readonly isFounding: (topic: Topic) => boolean;
  /** The peers that are connected at the moment. */
  readonly peers: () => readonly Did[];
  readonly send: (peer: Did, request: PullRequest) => void;
  /** The maximum number of bytes that one pull asks for. */
  readonly pullBytesMax: number;
}

export interface Recovery {
  /** Remembers the fingerprint in a peer's digest. Only peers that have sent a digest are asked. */
  onDigest(peer: Did, digest: Digest): void;
  /** Asks the connected witnesses for this node's own records in a topic. */
  request(topic: Topic): void;
  /**
   * Returns the message that the caller must pass to gossip. An answer to a pull of the recovery becomes an Announce
   * with its new records, because gossip did not send the request and would refuse the answer. Any other message is
   * returned unchanged.
   */
  onResponse(peer: Did, message: TopicMessage): TopicMessage;
  /** Whether this node has all its own records in a topic, as far as a peer has confirmed. */
  isComplete(topic: Topic): boolean;
  /** Forgets the chain lengths that peers have confirmed. */
  restart(): void;
}

interface PendingPull {
  readonly peer: Did;
  readonly topic: Topic;
  /** The record that the answer must contain. */
  readonly end: RecordId;
  /** The first sequence number that was requested. */
  readonly from: number;
  containsEnd: boolean;
  /** The highest sequence number that has arrived. */
  length: number;
}

export const createRecovery = (options: RecoveryOptions): Recovery => {
  const { self, host, gossips, store, witnesses, isFounding, peers } = options;
  /** The unanswered pulls, keyed by nonce. */
  const pulls = new Map<string, PendingPull>();
  /** The time at which a peer may be asked again, keyed by topic and peer. */
  const nextAt = new Map<string, number>();
  /** The fingerprint in the last digest, keyed by topic and peer. */
  const fingerprints = new Map<string, string>();
  /** The length of this node's chain in each topic, according to a complete answer of a peer. */
  const lengths = new Map<Topic, number>();

  const knowledgeOf = (topic: Topic) => gossipOf(gossips, topic).knowledge;
  const lengthOf = (topic: Topic): number => knowledgeOf(topic).clock().get(self) ?? 0;

  /** This node's last record: the one in the topic, or else the one in the tally that is kept outside the store. */
  const endOf = (topic: Topic): RecordId | undefined => {
    const length = lengthOf(topic);
    return knowledgeOf(topic).run(self, length, length)[0] ?? store.ownEnd(topic)?.id;
  };

  /** Whether a peer is a witness, and has sent all the digests that could show that it is not. */
  const isBelieved = (peer: Did, topic: Topic): boolean =>
    witnesses.has(peer, topic) &&
    [topic, ...witnesses.topics().filter(isFounding)].every((each) =>
      fingerprints.has(`${each} ${peer}`),
    );

  return {
    onDigest: (peer, { topic, fingerprint }) =>
      void fingerprints.set(`${topic} ${peer}`, fingerprint),

    request(topic) {
      const end = endOf(topic);
      if (end === undefined) return;
      for (const peer of peers()) {
        const key = `${topic} ${peer}`;
        if (!isBelieved(peer, topic) || host.monotonic() < (nextAt.get(key) ?? 0)) continue;
        nextAt.set(key, host.monotonic() + ASK_AGAIN_MS);
        const nonce = Buffer.from(host.randomBytes(16)).toString('base64url');
        const from = Math.max(1, lengthOf(topic));
        const ranges = [{ author: self, from, to: Number.MAX_SAFE_INTEGER }];
        pulls.set(nonce, { peer, topic, end, from, containsEnd: false, length: 0 });
        const maxBytes = options.pullBytesMax;
        options.send(peer, { type: 'pull-request', topic, ranges, maxBytes, nonce });
      }
    },

    onResponse(peer, message) {
      const pull = message.type === 'pull-response' && pulls.get(message.nonce);
      if (!pull || pull.peer !== peer) return message;
      const { topic } = pull;
      for (const record of message.records) {
        const { id, sequence } = Object(record) as { readonly [name: string]: Json };
        if (id === pull.end) pull.containsEnd = true;
        if (typeof sequence === 'number') pull.length = Math.max(pull.length, sequence);
      }
      if (message.done) {
        pulls.delete(message.nonce);
        if (message.truncated) {
          nextAt.set(`${topic} ${peer}`, host.monotonic() + (message.waitMs ?? 0));
        } else if (pull.length === 0) witnesses.onOwnLacking(peer, topic, pull.from);
        else if (pull.containsEnd && witnesses.has(peer, topic)) lengths.set(topic, pull.length);
      }
      const { has } = knowledgeOf(topic);
      const isNew = (record: Json): boolean => !has((Object(record) as { id: RecordId }).id);
      return { type: 'announce', topic, records: message.records.filter(isNew), ids: [] };
    },

    isComplete(topic) {
      const length = lengths.get(topic);
      if (length !== undefined) return lengthOf(topic) >= length;
      if (endOf(topic) !== undefined) return false;
      const { fingerprint } = options.reconciliation.summarise(knowledgeOf(topic));
      const isEmpty = knowledgeOf(topic).count === 0;
      return peers().some(
        (peer) =>
          fingerprints.get(`${topic} ${peer}`) === fingerprint &&
          (isEmpty || isBelieved(peer, topic)),
      );
    },

    restart: () => lengths.clear(),
  };
};
