/**
 * The limits of 04.7, judged on any story in which the clock does not jump. Whom a limiter remembers cannot be seen,
 * so each limit is applied only where every lawful policy must keep it.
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
import { traceTo, upTo, within } from './feedback.ts';
import { SETTLED_MS } from './model.ts';
import { WHY_OPEN } from './ring.ts';
import { callText, nameOf, storyText, type Answers, type Message, type Story } from './story.ts';

/** A friend is busy for so long after a message. */
const BUSY_MS = 250;
/** After so long without any message, a limiter has room again. */
const QUIET_MS = 2_000;

/** A message with its answer, and with what the earlier messages say about it. */
interface Step extends Message {
  readonly isHeard: boolean;
  /** The class of its peer has changed within the last second. */
  readonly isChanging: boolean;
  /** It is the first message of all, or the first after a quiet time. */
  readonly isFirst: boolean;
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

/** `5 times within 40 ms, where 4 are allowed`; undefined if they are not too many. */
const excessOf = (interval: Interval, atMs: number, rate: Rate): string | undefined => {
  const allowed = Math.floor(rate.burst + refillOf(interval, atMs, rate) + ROUNDING);
  if (interval.count <= allowed) return undefined;
  return `${interval.count} times ${within(atMs - interval.fromMs)}, where ${allowed} are allowed`;
};

const strangersShareALimit: Limit = ({ peersMax }) => {
  const { burst, perSecond } = RATES.Isolated;
  const rate = { burst: peersMax * burst, perSecond: peersMax * perSecond };
  let interval: Interval | undefined;
  return ({ atMs, trust, isHeard, isChanging }) => {
    // A peer may take its tokens along into its new class.
    if (isChanging) interval = undefined;
    if (isChanging || trust !== 'Isolated' || !isHeard) return undefined;
    interval = withOneMore(interval, atMs, rate);
    const excess = excessOf(interval, atMs, rate);
    if (excess === undefined) return undefined;
    return {
      diagnosis: 'crowd-without-limit',
      headline: `Strangers are admitted ${excess}`,
      because: `in every interval, all strangers together get at most ${peersMax} times as much as one, whoever is evicted meanwhile`,
    };
  };
};

const friendsGetThrough: Limit = ({ peersMax }) => {
  const accounts = new Map<Peer, Account>();
  /** Friends that are not remembered may share the bucket of their class. */
  const shared = new Map(TRUST_CLASSES.map((trust) => [trust, createAccount(trust)]));
  const sentAtMs = new Map<Peer, number>();
  return ({ atMs, peer, trust, isHeard, isChanging }) => {
    sentAtMs.delete(peer);
    if (trust === 'Isolated' && !isChanging) return undefined;
    const busy = [...sentAtMs.values()].filter((each) => atMs - each <= BUSY_MS).length;
    sentAtMs.set(peer, atMs);
    const isOpen = isChanging || busy >= peersMax;
    const own = (!isOpen && accounts.get(peer)) || createAccount(trust, isOpen);
    accounts.set(peer, own);
    const both = [own, shared.get(trust)!];
    const isDue = both.map((account) => account.expects(atMs)).every(Boolean);
    if (isHeard) for (const account of both) account.note(true);
    if (isHeard || !isDue) return undefined;
    return {
      diagnosis: 'friends-are-refused',
      headline: `${nameOf(peer)} is a friend, keeps to the rate, and is dropped`,
      because: `a friend gets its whole burst and its rate unless ${peersMax} other friends have sent something in the last ${BUSY_MS} ms, and here ${busy === 1 ? '1 has' : `${busy} have`}`,
    };
  };
};

/** The bucket of a friend. Unless the friend has surely got memory of its own, it is known for one moment only. */
interface Kept {
  readonly interval: Interval | undefined;
  readonly isSure: boolean;
}

const friendsGetNoNewTokens: Limit = ({ peersMax, messages }) => {
  const friends = new Set(
    messages.filter(({ trust }) => trust !== 'Isolated').map(({ peer }) => peer),
  );
  // Among more friends, a limiter may remember no stranger, or evict one friend for another.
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
    const excess = excessOf(interval, atMs, RATES[trust]);
    if (excess === undefined) return undefined;
    const fillMs = (1_000 * RATES[trust].burst) / RATES[trust].perSecond;
    return {
      diagnosis: 'friend-with-keys',
      headline: `${nameOf(peer)} is admitted ${excess}`,
      because: `strangers must not evict a friend whose bucket is not full, and an empty ${trust} bucket takes ${fillMs} ms to fill`,
    };
  };
};

const strangersComeInAgain: Limit = () => {
  let first: Step | undefined;
  let sent = 0;
  return (step) => {
    if (step.isFirst) [first, sent] = [step, 0];
    if (step.peer !== first?.peer || step.atMs !== first.atMs || step.isChanging) first = undefined;
    sent += 1;
    if (first?.trust !== 'Isolated' || sent > RATES.Isolated.burst || step.isHeard)
      return undefined;
    return {
      diagnosis: 'closed-for-good',
      headline: `Nobody has sent anything for ${QUIET_MS / 1_000} s, and a stranger does not get its burst`,
      because: WHY_OPEN,
    };
  };
};

const LIMITS = [
  strangersShareALimit,
  friendsGetThrough,
  friendsGetNoNewTokens,
  strangersComeInAgain,
];

/** The first message whose answer breaks a limit. */
export const judgeLimits = (story: Story, answers: Answers): Finding | undefined => {
  const limits = LIMITS.map((limit) => limit(story));
  const classes = new Map<Peer, { readonly trust: TrustClass; readonly sinceMs: number }>();
  let lastMs = -Infinity;
  for (const [index, { atMs, peer, trust }] of story.messages.entries()) {
    const known = classes.get(peer);
    if (known?.trust !== trust) classes.set(peer, { trust, sinceMs: known ? atMs : -Infinity });
    const isChanging = atMs - classes.get(peer)!.sinceMs < SETTLED_MS;
    const isHeard = answers[index] === true;
    const step = { atMs, peer, trust, isHeard, isChanging, isFirst: atMs - lastMs >= QUIET_MS };
    lastMs = atMs;
    for (const limit of limits) {
      const breach = limit(step);
      if (!breach) continue;
      return {
        ...breach,
        input: storyText(upTo(story, index)),
        saw: `the last message is ${isHeard ? 'admitted' : 'dropped'}`,
        expected: isHeard ? 'it is dropped' : 'it is admitted',
        trace: traceTo(story, answers, index, isHeard ? 'one too many' : 'keeps to the rate'),
        call: callText(story, index),
      };
    }
  }
  return undefined;
};
