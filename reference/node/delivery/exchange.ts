/**
 * One run of the command `sync`. Gossip moves the records, and this file finds out when gossip has finished.
 *
 * A connection can be dead, and its last digest old. So this node sends its own digests to each peer, and a peer that
 * is ahead answers them. Then the node sends a _barrier_: a request (probe) for a random id. A connection keeps
 * messages in order, so the peer's digests arrive before its answer to the barrier.
 */
import type { SyncReport } from '#contracts/delivery.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isLedger } from '../topics/policies.ts';
import type { TopicPeers } from '../topics/topic-peers.ts';
import { tipsBy, type Confirmations } from './confirmations.ts';
import type { Holding, Holdings } from './holdings.ts';

/** How long a complete exchange waits for further peers that have not answered, or have stopped fetching. */
const LINGER_MS = 3_000;

export interface ExchangeOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'monotonic' | 'randomBytes'>;
  readonly gossips: Gossips;
  readonly holdings: Holdings;
  readonly confirmations: Pick<Confirmations, 'unconfirmed'>;
  /** The peers that are connected at the moment. */
  readonly peers: () => readonly Did[];
  /** The ledgers of all currencies, including closed ledgers. */
  readonly ledgers: () => readonly Topic[];
  readonly sendDigest: (holding: Holding) => void;
  readonly subscription: TopicPeers['subscription'];
}

export interface Exchange {
  /** Sends each peer at most one probe or announcement, which even the rate limit of a stranger allows. */
  round(): void;
  isOver(): boolean;
  /** Whether only refusals have arrived, and for some time nothing else has happened. */
  isRefused(): boolean;
  report(): SyncReport;
}

export const createExchange = (options: ExchangeOptions): Exchange => {
  const { self, host, gossips, holdings, confirmations, peers } = options;
  const randomId = (): RecordId => Buffer.from(host.randomBytes(32)).toString('hex') as RecordId;
  let barrier = randomId();
  let topicCount = gossips.size;
  /** The last round in which each peer got a message about each topic, so that the topics take turns. */
  const turns = new Map<Holding, number>();
  let rounds = 0;
  let progress = { count: 0, atMs: host.monotonic() };
  /**
   * The tips (last records of the chains) of each topic when the exchange first read them. They stay fixed, because an
   * exchange on a busy node would never end if it had to deliver the newest tips.
   */
  const goals = new Map<
    Topic,
    { readonly all: readonly RecordId[]; readonly own: readonly RecordId[] }
  >();

  /**
   * The peers and topics that must be in sync. The topic of addresses is left out: it is fetched if there is time, but
   * missing addresses do not make an exchange fail.
   */
  const required = (): readonly Holding[] =>
    holdings.all().filter(({ topic }) => topic !== ADDRESS_TOPIC);

  const goalIn = (topic: Topic, whose: 'all' | 'own'): readonly RecordId[] => {
    const { knowledge } = gossipOf(gossips, topic);
    const goal = goals.get(topic) ?? {
      all: knowledge.tips().map(({ id }) => id),
      own: tipsBy(knowledge, self),
    };
    goals.set(topic, goal);
    return goal[whose].filter((id) => knowledge.has(id));
  };

  const lackedBy = (holding: Holding, whose: 'all' | 'own'): readonly RecordId[] =>
    goalIn(holding.topic, whose).filter((id) => !holdings.holds(holding, id));

  const hasAnswered = ({ probed }: Holding): boolean => probed.get(barrier) === 'missing';
  const peersOf = (some: readonly Holding[]): readonly Did[] =>
    [...new Set(some.map(({ peer }) => peer))].sort();

  /**
   * Whether at least one peer has this node's records of a topic. A topic that no connected peer has open counts as
   * delivered, unless it is a ledger with unconfirmed records.
   */
  const isDelivered = (topic: Topic, all: readonly Holding[]): boolean => {
    const readers = all.filter((holding) => holding.topic === topic);
    if (readers.length > 0) return readers.some((each) => lackedBy(each, 'own').length === 0);
    return !isLedger(topic) || confirmations.unconfirmed(topic).size === 0;
  };

  const refuses = (peer: Did): boolean =>
    options.ledgers().some((topic) => options.subscription(peer, topic).ofSelf === 'not_permitted');

  const report = (): SyncReport => {
    const all = required();
    const refusing = peers().filter(refuses);
    const answered = peersOf(all.filter(hasAnswered)).filter((peer) => !refusing.includes(peer));
    const ahead = peersOf(all.filter((holding) => !holdings.isCaughtUp(holding)));
    const topics = new Set([...gossips.keys(), ...options.ledgers()]);
    const unconfirmedIn = [...topics].filter((topic) => !isDelivered(topic, all));
    const isComplete = answered.length > 0 && ahead.length + unconfirmedIn.length === 0;
    return { isComplete, answered, refusing, ahead, unconfirmedIn };
  };

  /** Whether for `LINGER_MS` no peer has sent a first digest, asked for records, or refused this node. */
  const isQuiet = (): boolean => {
    const all = required();
    const count = all.reduce(
      (sum, { requests }) => sum + requests,
      all.length + peers().filter(refuses).length,
    );
    if (count !== progress.count) progress = { count, atMs: host.monotonic() };
    return host.monotonic() - progress.atMs >= LINGER_MS;
  };

  for (const holding of holdings.all()) options.sendDigest(holding);

  return {
    report,
    round() {
      rounds += 1;
      // A certificate that has just arrived may have opened the ledger of a new currency.
      if (topicCount !== gossips.size) [topicCount, barrier] = [gossips.size, randomId()];
      const all = required().toSorted((a, b) => (turns.get(a) ?? 0) - (turns.get(b) ?? 0));
      for (const peer of peersOf(all)) {
        const shared = all.filter((holding) => holding.peer === peer);
        const isAnswered = shared.some(hasAnswered);
        const next = isAnswered
          ? shared.find((each) => lackedBy(each, 'all').length > 0)
          : shared[0];
        if (!next) continue;
        turns.set(next, rounds);
        if (isAnswered) holdings.offer(next, lackedBy(next, 'all'));
        else holdings.probe(next, [barrier]);
      }
    },
    isOver() {
      const hasLingered = isQuiet();
      const { isComplete, answered } = report();
      if (!isComplete || topicCount !== gossips.size) return false;
      const isEverybodyDone =
        answered.length === peers().length &&
        holdings.all().every(holdings.isCaughtUp) &&
        required().every((each) => lackedBy(each, 'all').length === 0);
      return isEverybodyDone || hasLingered;
    },
    isRefused() {
      const { answered, refusing, ahead } = report();
      return isQuiet() && refusing.length > 0 && answered.length + ahead.length === 0;
    },
  };
};
