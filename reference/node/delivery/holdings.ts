/**
 * Tracks which records each connected peer is known to have (its _holdings_), from the messages of that connection.
 *
 * The next digest of a peer may be many seconds away. A _probe_ is faster: an ordinary Request for records that this
 * node already has. Peers of every version answer with the records that they have stored, and list the others as
 * missing.
 */
import type { VectorClock } from '#contracts/clock.ts';
import type { Content } from '#contracts/content.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { BATCH_MAX, type Digest, type Response, type TopicMessage } from '#contracts/messages.ts';
import type { Trust } from '#contracts/trust.ts';
import { isPartial } from '#reference/layers/shared/partial-digest.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isDurable, isLedger } from '../topics/policies.ts';
import type { Confirmations } from './confirmations.ts';
import { isBehind, tipsOfSender } from './digest-tips.ts';

/** How many probed ids are remembered for each peer and topic. */
const PROBED_MAX = 8 * BATCH_MAX;
/** The maximum number of disconnected peers whose holdings are kept. */
const DEPARTED_MAX = 128;

/** The known state of one peer in one topic. It is created when the peer's first digest arrives. */
export interface Holding {
  readonly peer: Did;
  readonly topic: Topic;
  /** The last digest of the peer. */
  digest: Digest;
  /** When that digest arrived, in monotonic time. */
  receivedAtMs: number;
  /** The tips (last records of the chains) that this digest describes, once they are known. */
  tips: ReadonlySet<RecordId> | undefined;
  /** Whether the peer has answered a pull completely since this digest. */
  isPulled: boolean;
  /** How often the peer has asked for records. */
  requests: number;
  readonly probed: Map<RecordId, 'asked' | 'held' | 'missing'>;
}

export interface HoldingsOptions {
  readonly self: Did;
  readonly content: Pick<Content, 'hash'>;
  readonly gossips: Gossips;
  readonly trust: Pick<Trust, 'mayRead'>;
  readonly confirmations: Pick<Confirmations, 'confirm' | 'tipsNotShown'>;
  readonly monotonic: Host['monotonic'];
  readonly read: RecordStore['read'];
  readonly onDigest: (holding: Holding) => void;
  readonly send: (peer: Did, message: TopicMessage) => void;
}

export interface Holdings {
  /**
   * Inspects a message. Returns true if it only answers a probe, so that gossip does not need it. The caller must pass
   * each message here before gossip gets it.
   */
  take(peer: Did, message: TopicMessage): boolean;
  /** Compares the peer's digest again, because gossip may have stored the records that it counts. */
  review(peer: Did, topic: Topic): void;
  /**
   * Forgets a peer's holdings in these topics. Without `topics`, the peer has disconnected, and only `last` still
   * returns its holdings.
   */
  forget(peer: Did, topics?: readonly Topic[]): void;
  /** The holdings in open topics, of the peers that may read them. */
  all(): readonly Holding[];
  /** The holding of a peer, or the one that it had when its last connection ended. */
  last(peer: Did, topic: Topic): Holding | undefined;
  holds(holding: Holding, id: RecordId): boolean;
  /** The version vector of the digest, raised to include the records that the peer has sent in answers to probes. */
  clockOf(holding: Holding): VectorClock;
  /** Whether this node has fetched all records that the peer's digest counts. */
  isCaughtUp(holding: Holding): boolean;
  /** Asks the peer whether it has these records. Only the first `BATCH_MAX` ids are sent. */
  probe(holding: Holding, ids: readonly RecordId[]): void;
  /** Announces the ids that the last probe found missing, as the push may have been lost. If there are none, probes. */
  offer(holding: Holding, ids: readonly RecordId[]): void;
}

export const createHoldings = (options: HoldingsOptions): Holdings => {
  const { self, content, gossips, trust, confirmations, read, send } = options;
  const byPeer = new Map<Did, Map<Topic, Holding>>();
  const departed = new Map<Did, Map<Topic, Holding>>();

  const isOwn = (id: RecordId): boolean => read(id)?.author === self;

  const tipsOf = (holding: Holding): Holding['tips'] => {
    if (holding.tips) return holding.tips;
    const { topic, digest } = holding;
    const tips = tipsOfSender(content, gossipOf(gossips, topic).knowledge, digest);
    if (!tips) return undefined;
    const own = tips.flatMap(({ author, id }) => (author === self ? id : []));
    if (isLedger(topic)) confirmations.confirm(topic, own);
    holding.tips = new Set(tips.map(({ id }) => id));
    return holding.tips;
  };

  const onDigest = (peer: Did, digest: Digest): void => {
    const { topic } = digest;
    const topics = byPeer.getOrInsertComputed(peer, () => new Map());
    const kept = topics.get(topic) ?? { peer, topic, requests: 0, probed: new Map() };
    const fresh = { digest, receivedAtMs: options.monotonic(), tips: undefined, isPulled: false };
    const holding = Object.assign(kept, fresh);
    topics.set(topic, holding);
    departed.delete(peer);
    options.onDigest(holding);
  };

  const depart = (peer: Did): void => {
    const topics = byPeer.get(peer);
    byPeer.delete(peer);
    if (topics) departed.set(peer, topics);
    if (departed.size > DEPARTED_MAX) departed.delete(departed.keys().next().value!);
  };

  const onResponse = ({ topic, probed }: Holding, { records, missing }: Response): boolean => {
    const { knowledge } = gossipOf(gossips, topic);
    const held = records
      .map((record) => (Object(record) as { readonly id: RecordId }).id)
      .filter((id) => probed.has(id) && knowledge.has(id));
    const lacked = missing.filter((id) => probed.has(id));
    for (const id of held) probed.set(id, 'held');
    for (const id of lacked) probed.set(id, 'missing');
    if (isLedger(topic)) confirmations.confirm(topic, held.filter(isOwn));
    const count = held.length + lacked.length;
    return count > 0 && count === records.length + missing.length;
  };

  const probe: Holdings['probe'] = ({ peer, topic, probed }, all) => {
    const ids = all.slice(0, BATCH_MAX);
    for (const id of ids) probed.set(id, 'asked');
    while (probed.size > PROBED_MAX) probed.delete(probed.keys().next().value!);
    send(peer, { type: 'request', topic, ids });
  };

  return {
    take(peer, message) {
      if (message.type === 'digest') onDigest(peer, message);
      const holding = byPeer.get(peer)?.get(message.topic);
      if (!holding) return false;
      if (message.type === 'request' || message.type === 'pull-request') holding.requests += 1;
      if (message.type === 'pull-response') holding.isPulled = message.done && !message.truncated;
      return message.type === 'response' && onResponse(holding, message);
    },
    review(peer, topic) {
      const holding = byPeer.get(peer)?.get(topic);
      if (!holding?.digest.clock[self] || !isLedger(topic) || !gossips.has(topic)) return;
      if (confirmations.tipsNotShown(topic).length > 0) tipsOf(holding);
    },
    forget(peer, topics) {
      if (!topics) depart(peer);
      for (const topic of topics ?? []) byPeer.get(peer)?.delete(topic);
    },
    all: () =>
      [...byPeer.values()]
        .flatMap((topics) => [...topics.values()])
        .filter(({ topic, peer }) => gossips.has(topic) && trust.mayRead(topic, peer)),
    last: (peer, topic) => (byPeer.get(peer) ?? departed.get(peer))?.get(topic),
    holds: (holding, id) => holding.probed.get(id) === 'held' || holding.tips?.has(id) === true,
    clockOf({ digest, probed }) {
      const clock = new Map(Object.entries(digest.clock) as [Did, number][]);
      const absent = isPartial(digest) ? Infinity : 0;
      for (const [id, state] of probed) {
        const record = state === 'held' ? read(id) : undefined;
        if (!record || record.sequence <= (clock.get(record.author) ?? absent)) continue;
        clock.set(record.author, record.sequence);
      }
      return clock;
    },
    isCaughtUp(holding) {
      if (tipsOf(holding)) return true;
      // In a topic that deletes old records, a version vector also counts records that no node can send any more.
      const { topic, digest, isPulled } = holding;
      return (
        !isDurable(topic) && (isPulled || !isBehind(gossipOf(gossips, topic).knowledge, digest))
      );
    },
    probe,
    offer(holding, all) {
      const { peer, topic, probed } = holding;
      const ids = all.filter((id) => probed.get(id) === 'missing').slice(0, BATCH_MAX);
      if (ids.length === 0) return probe(holding, all);
      for (const id of ids) probed.set(id, 'asked');
      send(peer, { type: 'announce', topic, records: [], ids });
    },
  };
};
