/**
 * Detects replication lag: finds the connected peers that stay behind this node, and those that stay ahead of it.
 *
 * Two version vectors differ all the time, because records are on their way and a digest can be a minute old. So a
 * difference is remembered as a _goal_: the counters that one side has to reach. It is a lag if the goal is still not
 * reached after `LAG_MS_MIN`. That a peer lags can only be seen from a digest that arrives after this time.
 */
import type { VectorClock } from '#contracts/clock.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Lag } from '#contracts/replicas.ts';
import { isPartial } from '#reference/layers/shared/partial-digest.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isDurable } from '../topics/policies.ts';
import type { Holding, Holdings } from './holdings.ts';

/**
 * The time after which a difference counts as a lag. Anti-entropy needs one digest to repair a loss, and after a change
 * it sends two in about this time.
 */
export const LAG_MS_MIN = 30_000;

interface Goal {
  readonly counters: readonly (readonly [Did, number])[];
  readonly sinceMs: number;
}

interface Goals {
  readonly firstDigestMs: number;
  readonly ofPeer: Goal | undefined;
  readonly ofSelf: Goal | undefined;
}

type CounterOf = (author: Did) => number;

export interface Lags {
  /** Notes the time of a change. The caller must call it when a topic has received a record. */
  onChange(topic: Topic): void;
  /** Updates the goals. The caller must call it when a holding has a new digest. */
  onDigest(holding: Holding): void;
  list(holdings: Pick<Holdings, 'all' | 'clockOf'>): readonly Lag[];
}

const countersOf =
  (clock: VectorClock, absent = 0): CounterOf =>
  (author) =>
    clock.get(author) ?? absent;

const isOpen = (goal: Goal | undefined, counterOf: CounterOf): boolean =>
  goal?.counters.some(([author, count]) => counterOf(author) < count) ?? false;

/** The earlier goal while it is not reached, or else a goal with the counters in which `leader` is ahead. */
const nextGoal = (
  earlier: Goal | undefined,
  leader: VectorClock,
  follower: CounterOf,
  sinceMs: number,
): Goal | undefined => {
  const isStillDue = ([author, count]: readonly [Did, number]): boolean =>
    follower(author) < count && count <= (leader.get(author) ?? 0);
  if (earlier?.counters.some(isStillDue)) return earlier;
  const counters = [...leader].filter(([author, count]) => follower(author) < count);
  return counters.length > 0 ? { counters, sinceMs } : undefined;
};

export const createLags = (gossips: Gossips, monotonic: Host['monotonic']): Lags => {
  const goals = new WeakMap<Holding, Goals>();
  const changes = new Map<Topic, { readonly count: number; readonly atMs: number }>();

  /**
   * The time at which the records of a topic last changed. This function compares the count of records itself, because
   * `onChange` is called only after the commit.
   */
  const unchangedSinceMs = (topic: Topic): number => {
    const { count } = gossipOf(gossips, topic).knowledge;
    if (changes.get(topic)?.count !== count) changes.set(topic, { count, atMs: monotonic() });
    return changes.get(topic)!.atMs;
  };

  const ownClock = ({ topic }: Holding): VectorClock => gossipOf(gossips, topic).knowledge.clock();
  const absentIn = ({ digest }: Holding): number => (isPartial(digest) ? Infinity : 0);

  return {
    onChange(topic) {
      if (isDurable(topic) && gossips.has(topic)) unchangedSinceMs(topic);
    },

    onDigest(holding) {
      const { topic, digest, receivedAtMs } = holding;
      if (!isDurable(topic)) return;
      const { firstDigestMs = receivedAtMs, ofPeer, ofSelf } = goals.get(holding) ?? {};
      const own = ownClock(holding);
      const theirs: VectorClock = new Map(Object.entries(digest.clock) as [Did, number][]);
      const offeredSinceMs = Math.max(firstDigestMs, unchangedSinceMs(topic));
      goals.set(holding, {
        firstDigestMs,
        ofPeer: nextGoal(ofPeer, own, countersOf(theirs, absentIn(holding)), offeredSinceMs),
        ofSelf: nextGoal(ofSelf, theirs, countersOf(own), receivedAtMs),
      });
    },

    list: (holdings) =>
      holdings.all().flatMap((holding) => {
        const { peer, topic, receivedAtMs } = holding;
        const { ofPeer, ofSelf } = goals.get(holding) ?? {};
        const peerMs = receivedAtMs - (ofPeer?.sinceMs ?? Infinity);
        const selfMs = monotonic() - (ofSelf?.sinceMs ?? Infinity);
        const lags: Lag[] = [];
        if (
          peerMs >= LAG_MS_MIN &&
          isOpen(ofPeer, countersOf(holdings.clockOf(holding), absentIn(holding)))
        ) {
          lags.push({ peer, topic, behind: 'peer', durationMs: peerMs });
        }
        if (selfMs >= LAG_MS_MIN && isOpen(ofSelf, countersOf(ownClock(holding)))) {
          lags.push({ peer, topic, behind: 'self', durationMs: selfMs });
        }
        return lags;
      }),
  };
};
