/**
 * The properties ("limits") that check 04.7 requires of a rate limiter whose memory is full. The check cannot see which
 * peers the limiter remembers, so it applies each limit only where every eviction policy that satisfies it must give
 * the same answer. A stranger is a peer of the class Isolated, and any other peer is a friend.
 */
import type { Finding } from '#checkpoint';
import {
  RATES,
  TRUST_CLASSES,
  type Peer,
  type Rate,
  type TrustClass,
} from '#given/lab-04-trust-gate';
import { createAccount, ROUNDING, type Account } from './accounts.ts';
import { lastText, rateText, traceTo, upTo, within } from './feedback.ts';
import { SETTLED_MS } from './model.ts';
import { callText, nameOf, NO_SLACK, storyText } from './story.ts';
import type { Answers, Message, Story } from './story.ts';

/** The time without a message after which the bucket of any class is full. */
const BUSY_MS = 250;
/** The time without any message after which a limiter must have room again. It is called a quiet time below. */
export const QUIET_MS = 2_000;

/** Why a new peer must be admitted if nobody else has sent anything for a while. */
export const WHY_OPEN =
  'a peer that has been idle for 2 s must make room, and the new peer gets a full bucket in its place';

/** A message with its answer, and with facts derived from the earlier messages. */
interface Step extends Message {
  readonly isHeard: boolean;
  /** The class of its peer has changed within the last second. */
  readonly isChanging: boolean;
  /** It is the first message of all, or the first after a quiet time. */
  readonly isFirst: boolean;
  /** A friend has sent one of the earlier messages. */
  readonly isAfterFriend: boolean;
}

type Breach = Pick<Finding, 'diagnosis' | 'headline' | 'because'>;
/** Makes a function that is called with each step in turn. */
type Limit = (story: Story) => (step: Step) => Breach | undefined;

/** The messages that were admitted since a bucket was last full. */
interface Interval {
  readonly fromMs: number;
  readonly count: number;
}

const refillOf = ({ fromMs }: Interval, atMs: number, { perSecond }: Rate): number =>
  ((atMs - fromMs) * perSecond) / 1_000;

const isOver = (interval: Interval, atMs: number, rate: Rate): boolean =>
  refillOf(interval, atMs, rate) >= interval.count;

const withOneMore = (interval: Interval | undefined, atMs: number, rate: Rate): Interval =>
  interval && !isOver(interval, atMs, rate)
    ? { ...interval, count: interval.count + 1 }
    : { fromMs: atMs, count: 1 };

/** Returns a text such as `5 times within 40 ms, where 4 are allowed`, or undefined if the count is within the rate. */
const excessOf = (interval: Interval, atMs: number, rate: Rate): string | undefined => {
  const allowed = Math.floor(rate.burst + refillOf(interval, atMs, rate) + ROUNDING);
  if (interval.count <= allowed) return undefined;
  return `${interval.count} times ${within(atMs - interval.fromMs)}, where ${allowed} are allowed`;
};

const strangersShareALimit: Limit = ({ peersMax, slack = NO_SLACK }) => {
  const { burst, perSecond } = RATES.Isolated;
  const rate = { burst: peersMax * (burst + slack.more), perSecond: peersMax * perSecond };
  let interval: Interval | undefined;
  return ({ atMs, trust, isHeard, isChanging, isAfterFriend }) => {
    // A peer may take its tokens along into its new class.
    if (isChanging) interval = undefined;
    if (isChanging || trust !== 'Isolated' || !isHeard) return undefined;
    interval = withOneMore(interval, atMs, rate);
    const excess = excessOf(interval, atMs, rate);
    if (excess === undefined) return undefined;
    return {
      diagnosis: isAfterFriend ? 'keys-among-friends' : 'keys-in-turn',
      headline: `Strangers are admitted ${excess}`,
      because: isAfterFriend
        ? 'the limit holds while friends come and go too, and you may drop a new stranger that finds no room'
        : 'a new key may be the evicted stranger again, so an eviction must neither add tokens nor lose the refill',
    };
  };
};

const friendsGetThrough: Limit = ({ peersMax, slack }) => {
  const accounts = new Map<Peer, Account>();
  /** Friends that are not remembered may share the bucket of their class. */
  const shared = new Map(TRUST_CLASSES.map((trust) => [trust, createAccount(trust, false, slack)]));
  const sentAtMs = new Map<Peer, number>();
  return ({ atMs, peer, trust, isHeard, isChanging }) => {
    sentAtMs.delete(peer);
    if (trust === 'Isolated' && !isChanging) return undefined;
    const busy = [...sentAtMs.values()].filter((each) => atMs - each <= BUSY_MS).length;
    sentAtMs.set(peer, atMs);
    const isOpen = isChanging || busy >= peersMax;
    const own = (!isOpen && accounts.get(peer)) || createAccount(trust, isOpen, slack);
    accounts.set(peer, own);
    const both = [own, shared.get(trust)!];
    const isDue = both.map((account) => account.expects(atMs)).every(Boolean);
    if (isHeard) for (const account of both) account.note(true);
    if (isHeard || !isDue) return undefined;
    return {
      diagnosis: 'friends-are-refused',
      headline: `${nameOf(peer)} is a friend, keeps to the rate, and is dropped`,
      because:
        sentAtMs.size === 1
          ? 'a new friend gets a full bucket during an attack too, and no stranger takes its place while it is busy'
          : 'a new friend can have a full bucket in place of a stranger, or of a friend that is idle',
    };
  };
};

/**
 * The known state of a friend's bucket. `isSure` means that the limiter certainly remembers this friend. Otherwise the
 * state is valid only at the moment when its interval began.
 */
interface Kept {
  readonly interval: Interval | undefined;
  readonly isSure: boolean;
}

const friendsGetNoNewTokens: Limit = ({ peersMax, messages, slack = NO_SLACK }) => {
  const friends = new Set(
    messages.filter(({ trust }) => trust !== 'Isolated').map(({ peer }) => peer),
  );
  // With more friends, a correct limiter may remember no stranger, or evict one friend for another.
  if (friends.size > peersMax / 2) return () => undefined;
  const seen = new Set<Peer>();
  const buckets = new Map<Peer, Kept>();
  const keptOf = (peer: Peer, trust: TrustClass, atMs: number): Kept | undefined => {
    const { interval, isSure = false } = buckets.get(peer) ?? {};
    if (!interval || isOver(interval, atMs, RATES[trust])) return undefined;
    return isSure || interval.fromMs === atMs ? { interval, isSure } : undefined;
  };
  return ({ atMs, peer, trust, isHeard, isChanging, isFirst }) => {
    seen.add(peer);
    if (isChanging) buckets.clear();
    if (isChanging || trust === 'Isolated') return undefined;
    const hasRoom = seen.size <= peersMax / 4;
    const kept = keptOf(peer, trust, atMs);
    // A new friend may evict anybody.
    if (!kept && !hasRoom) buckets.clear();
    if (!isHeard) return undefined;
    const interval = withOneMore(kept?.interval, atMs, RATES[trust]);
    buckets.set(peer, { interval, isSure: kept?.isSure ?? (hasRoom || isFirst) });
    const excess = excessOf(interval, atMs, {
      ...RATES[trust],
      burst: RATES[trust].burst + slack.more,
    });
    if (excess === undefined) return undefined;
    return {
      diagnosis: 'friend-with-keys',
      headline: `${nameOf(peer)} is admitted ${excess}`,
      because:
        'a friend that strangers evict comes back with new tokens; after a second without a message, that does no harm',
    };
  };
};

/**
 * Makes the limit that a peer is admitted after a quiet time. Unless `isAtOnce` is set, the peer may be dropped at
 * first, and must be admitted after the next quiet time.
 */
const comingIn =
  (isAtOnce: boolean): Limit =>
  ({ jumps = [], slack = NO_SLACK }) => {
    let last: Step | undefined;
    let due = 0;
    return (step) => {
      const isSame = step.peer === last?.peer;
      if (step.isFirst) due = isAtOnce || isSame ? RATES.Isolated.burst - slack.fewer : 0;
      else due = isSame && step.atMs === last?.atMs ? due - 1 : 0;
      last = step;
      if (due <= 0 || step.isChanging || step.isHeard) return undefined;
      const who = step.trust === 'Isolated' ? 'stranger' : 'friend';
      return jumps.length > 0
        ? {
            diagnosis: 'closed-by-the-clock',
            headline: `The clock was set back, and a new ${who} is locked out`,
            because:
              'times from before the jump now lie in the future, and must not keep an idle peer in memory',
          }
        : {
            diagnosis: step.isAfterFriend ? 'idle-friends-stay' : 'closed-for-good',
            headline: `Nobody has sent anything for ${QUIET_MS / 1_000} s, and a new ${who} is locked out`,
            because: step.isAfterFriend
              ? 'a friend that has been idle for 2 s must make room too; go by the time of its last message, not by its tokens'
              : WHY_OPEN,
          };
    };
  };

const LIMITS = {
  strangersShareALimit,
  friendsGetThrough,
  friendsGetNoNewTokens,
  peersComeInAtOnce: comingIn(true),
  peersComeInAgain: comingIn(false),
};

export type LimitName = keyof typeof LIMITS;

/** The first message whose answer breaks one of these limits. */
export const judgeLimits = (
  story: Story,
  answers: Answers,
  names: readonly LimitName[],
): Finding | undefined => {
  const limits = names.map((name) => LIMITS[name](story));
  const classes = new Map<Peer, { readonly trust: TrustClass; readonly sinceMs: number }>();
  let lastMs = -Infinity;
  let isAfterFriend = false;
  for (const [index, { atMs, peer, trust }] of story.messages.entries()) {
    const known = classes.get(peer);
    if (known?.trust !== trust) classes.set(peer, { trust, sinceMs: known ? atMs : -Infinity });
    const isChanging = atMs - classes.get(peer)!.sinceMs < SETTLED_MS;
    const isHeard = answers[index] === true;
    const isFirst = atMs - lastMs >= QUIET_MS;
    const step: Step = { atMs, peer, trust, isHeard, isChanging, isFirst, isAfterFriend };
    lastMs = atMs;
    isAfterFriend ||= trust !== 'Isolated';
    for (const limit of limits) {
      const breach = limit(step);
      if (!breach) continue;
      return {
        ...breach,
        // A limit's own explanation is about evictions, so it is replaced if no eviction was needed yet.
        ...(classes.size <= story.peersMax && {
          because: `${rateText(trust)}, and memory has room for all peers of this run`,
        }),
        input: storyText(upTo(story, index)),
        saw: lastText(answers[index]),
        expected: isHeard ? 'it is dropped' : 'it is admitted',
        trace: traceTo(story, answers, index, isHeard ? 'one too many' : 'keeps to the rate'),
        call: callText(story, index),
      };
    }
  }
  return undefined;
};
