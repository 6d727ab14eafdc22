/**
 * Delta compression for the digests on one connection. A delta carries only those counts of the version vector
 * (`clock`) that differ from a vector which the peer already has.
 *
 * That vector is the *base*. It comes from the peer's own last digest of the topic, so it needs no acknowledgement. A
 * delta identifies its base by hash. The peer therefore finds exactly that vector among those that it has sent, or
 * none. The gossip layer sends and receives only whole digests.
 */
import type { Content } from '#contracts/content.ts';
import type { Topic } from '#contracts/identifiers.ts';
import {
  CLOCK_COMPONENTS_MAX,
  TOPICS_MAX,
  type Digest,
  type DigestOnLink,
} from '#contracts/messages.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { createTokenBucket } from '#reference/layers/shared/token-bucket.ts';

/**
 * The number of sent vectors that a connection keeps for each topic. A peer refers to an evicted base only if this many
 * newer vectors have not reached it.
 */
export const BASES_MAX = 4;

/**
 * The rate limit for incoming deltas: a burst of `DELTAS_MAX`, then one every `DELTA_SPACING_MS`. A small delta can
 * cost as much work as a whole vector.
 */
export const DELTAS_MAX = 128;
export const DELTA_SPACING_MS = 100;

/** The hash of a base is longer than one count, so a delta must leave out at least two. */
const OMITTED_MIN = 2;

type Clock = Digest['clock'];

/** A version vector as two lists, which take a quarter of the memory of an object. */
interface SentClock {
  readonly authors: readonly string[];
  readonly counts: readonly number[];
}

interface Bases {
  /** The last distinct vectors that were sent, by hash, oldest first. */
  readonly sent: Map<string, SentClock>;
  /** The last vector that was received. */
  received: Clock | undefined;
}

/** The reasons why a delta cannot be expanded to a digest. */
export type DeltaStatus = 'session_too_often' | 'digest_base_unknown' | 'message_malformed';

/** Compresses and expands the digests of one connection, and remembers their version vectors. */
export interface Deltas {
  /**
   * Returns a delta if the peer supports deltas, one is shorter, and the rate limit allows it. Otherwise returns the
   * digest itself. The caller must pass every digest that it sends, because its vector is remembered as a possible
   * base.
   */
  shorten(now: number, digest: Digest, peerReadsDeltas: boolean): DigestOnLink;
  /** Returns the whole digest that the peer has sent, and remembers its vector. */
  expand(now: number, digest: DigestOnLink): Outcome<Digest, DeltaStatus>;
  /**
   * Call this when the peer did not find a base. Digests of this topic are sent whole until the peer's next one
   * arrives.
   */
  forget(topic: Topic): void;
}

/** Sets a key as the newest of a map, and deletes the oldest key if there are too many. */
const setNewest = <Key, Value>(map: Map<Key, Value>, key: Key, value: Value, max: number): void => {
  map.delete(key);
  map.set(key, value);
  if (map.size > max) map.delete(map.keys().next().value!);
};

/**
 * The counts of `clock` that differ from `base`. Undefined if a delta saves nothing, or would have to remove an author.
 */
const changesFrom = (base: Clock, clock: Clock): Clock | undefined => {
  if (!Object.keys(base).every((author) => Object.hasOwn(clock, author))) return undefined;
  const counts = Object.entries(clock);
  const changes = counts.filter(([author, count]) => base[author as keyof Clock] !== count);
  return counts.length - changes.length >= OMITTED_MIN ? Object.fromEntries(changes) : undefined;
};

/** Applies a delta to its base. The authors are sorted, as they are in a vector that arrives whole. */
const withChanges = ({ authors, counts }: SentClock, changes: Clock): Clock => {
  const clock = new Map(authors.map((author, index) => [author, counts[index]!]));
  for (const [author, count] of Object.entries(changes)) clock.set(author, count);
  return Object.fromEntries([...clock].sort(([left], [right]) => (left < right ? -1 : 1)));
};

/** Makes the state for a new connection, which has no base. The caller must not share it between connections. */
export const createDeltas = (content: Pick<Content, 'id'>): Deltas => {
  /** Only a digest that this node sends adds a topic, so a peer cannot fill this map. */
  const topics = new Map<Topic, Bases>();
  // The burst for sending is half of the peer's limit, because the network may deliver many deltas at once.
  const sending = createTokenBucket(DELTA_SPACING_MS, DELTAS_MAX / 2);
  const receiving = createTokenBucket(DELTA_SPACING_MS, DELTAS_MAX);

  const hashOf = (clock: Clock): string => {
    const hash = content.id(clock);
    if (!hash.ok) throw new Error(`a clock has no canonical form: ${hash.reason}`);
    return hash.value;
  };

  const wholeOf = (
    now: number,
    { base, ...digest }: DigestOnLink,
  ): Outcome<Digest, DeltaStatus> => {
    if (base === undefined) return accepted(digest);
    if (!receiving.take(now)) return refused('session_too_often', 'digest');
    const sent = topics.get(digest.topic)?.sent.get(base);
    if (!sent) return refused('digest_base_unknown', digest.topic);
    const clock = withChanges(sent, digest.clock);
    const authors = Object.keys(clock).length;
    if (authors <= CLOCK_COMPONENTS_MAX) return accepted({ ...digest, clock });
    return refused(
      'message_malformed',
      `digest.clock: expected at most ${CLOCK_COMPONENTS_MAX} counts with those of the base, came ${authors}`,
    );
  };

  return {
    shorten(now, digest, peerReadsDeltas) {
      const { topic, clock } = digest;
      const bases = topics.get(topic) ?? { sent: new Map(), received: undefined };
      setNewest(topics, topic, bases, TOPICS_MAX);
      const sent = { authors: Object.keys(clock), counts: Object.values(clock) };
      setNewest(bases.sent, hashOf(clock), sent, BASES_MAX);
      if (!peerReadsDeltas || !bases.received) return digest;
      const changes = changesFrom(bases.received, clock);
      if (!changes || !sending.take(now)) return digest;
      return { ...digest, clock: changes, base: hashOf(bases.received) };
    },
    expand(now, digest) {
      const whole = wholeOf(now, digest);
      const bases = topics.get(digest.topic);
      if (whole.ok && bases) bases.received = whole.value.clock;
      return whole;
    },
    forget(topic) {
      const bases = topics.get(topic);
      if (bases) bases.received = undefined;
    },
  };
};
