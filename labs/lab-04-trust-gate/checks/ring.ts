/** One person sends with one key after the other, all at one moment, and later a stranger comes. */
import type { Finding, TraceLine } from '#checkpoint';
import { RATES, type CreateLimiter, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import {
  callText,
  endOf,
  play,
  timeLine,
  type Answers,
  type Message,
  type Story,
} from './story.ts';
import { many } from './story-check.ts';

export interface Ring {
  readonly kind: 'ring';
  readonly peersMax: number;
  /** More than can be remembered. */
  readonly keys: number;
  /** Before each round, as many friends as can be remembered send one message each. */
  readonly isAmongFriends?: boolean;
  /** Before the stranger comes, the clock is set back by an hour. */
  readonly isSetBack?: boolean;
  /** Zoe does it twice, with a pause between. */
  readonly isRepeated?: boolean;
  /** The class of dora, who comes later. By default she is a stranger. */
  readonly late?: TrustClass;
}

const ROUNDS = 5;
const SET_BACK = { atMs: 1_000, byMs: -3_600_000 };
const LATER_MS = 2_000;
/** A limiter may count the time of a pause only from the first message after the clock was set. */
const PAUSE_MS = 2_000;

const sends = (peer: Peer, trust: TrustClass, atMs: number): Message => ({ atMs, peer, trust });

const storyOf = (ring: Ring): Story => {
  const { peersMax, keys, isAmongFriends, isSetBack, isRepeated, late = 'Isolated' } = ring;
  const attack = (atMs: number): readonly Message[] =>
    many(ROUNDS, () => [
      ...many(isAmongFriends ? peersMax : 0, (index) =>
        sends(`friend-${1 + index}`, 'Known', atMs),
      ),
      ...many(keys, (index) => sends(`zoe-${1 + index}`, 'Isolated', atMs)),
    ]).flat();
  const lateMs = LATER_MS + (isRepeated ? PAUSE_MS : 0);
  return {
    peersMax,
    messages: [
      ...attack(0),
      ...(isRepeated ? attack(PAUSE_MS) : []),
      sends('dora', late, lateMs),
      sends('dora', late, lateMs + (isSetBack ? PAUSE_MS : 0)),
    ],
    ...(isSetBack && { jumps: [SET_BACK] }),
  };
};

/** Whether each message is admitted. */
export const playRing = (create: CreateLimiter, ring: Ring): Answers => play(create, storyOf(ring));

/** A ring in a sentence. */
export const ringText = ({ peersMax, keys, isAmongFriends, isSetBack, isRepeated }: Ring): string =>
  [
    `memory for ${peersMax} peers`,
    `Zoe has ${keys} keys, and sends ${ROUNDS * keys} messages, each with the next key`,
    ...(isAmongFriends
      ? [`before each round of her keys, ${peersMax} friends send one message each`]
      : []),
    ...(isRepeated ? [`she does it again ${PAUSE_MS / 1_000} s later`] : []),
    ...(isSetBack ? ['the clock is set back by an hour'] : []),
  ].join('; ');

/** Why a stranger must be admitted if nobody else has sent anything for a while. */
export const WHY_OPEN = 'after a pause, every bucket is full again, so evicting one loses nothing';

/** What the admitted messages of Zoe show. */
const whyTooMany = (
  { peersMax, isAmongFriends, isRepeated }: Ring,
  peers: readonly Peer[],
): string => {
  if (isRepeated)
    return 'the limit of all strangers together holds at every moment, also after a pause';
  if (isAmongFriends) return 'all strangers together have a limit, also while friends come and go';
  const { burst } = RATES.Isolated;
  const timesOf = (peer: Peer): number => peers.filter((each) => each === peer).length;
  const refilled = peers.find((peer) => timesOf(peer) > burst);
  return refilled === undefined
    ? `no key exceeds its burst, but ${new Set(peers).size} keys get tokens, and there is memory for only ${peersMax} buckets`
    : `${refilled} alone is admitted ${timesOf(refilled)} times, so it got new tokens although no time has passed`;
};

export const judgeRing = (ring: Ring, answers: Answers): Finding | undefined => {
  const { peersMax, keys, isSetBack, isRepeated, late } = ring;
  const { burst } = RATES.Isolated;
  const story = storyOf(ring);
  const { messages } = story;
  const traceTo = (bad: number, mark: string): readonly TraceLine[] =>
    endOf(timeLine({ ...story, messages: messages.slice(0, bad + 1) }, answers), mark);
  const allowed = peersMax * burst;
  const heard = messages.flatMap(({ peer, atMs }, index) =>
    peer.startsWith('zoe') && atMs === (isRepeated ? PAUSE_MS : 0) && answers[index] === true
      ? [index]
      : [],
  );
  if (heard.length > allowed) {
    return {
      diagnosis: 'keys-in-turn',
      headline: `Zoe is admitted ${heard.length} times at one moment, with ${keys} keys`,
      input: ringText(ring),
      saw: `${heard.length} messages are admitted`,
      expected: `at most ${allowed}: ${peersMax} times the burst of one stranger`,
      because: whyTooMany(
        ring,
        heard.map((index) => messages[index]!.peer),
      ),
      call: callText(story, heard[allowed]!),
      trace: traceTo(heard[allowed]!, `number ${allowed + 1}`),
    };
  }
  // After the clock was set, dora may begin with nothing.
  const due = [messages.length - 2, messages.length - 1].slice(isSetBack ? 1 : 0);
  const refused = due.find((index) => answers[index] !== true);
  if (refused === undefined) return undefined;
  return {
    diagnosis: isSetBack ? 'closed-by-the-clock' : 'closed-for-good',
    headline: isSetBack
      ? `The clock was set back, and a new ${late ? 'friend' : 'stranger'} is locked out`
      : `Nobody has sent anything for ${LATER_MS / 1_000} s, and a new stranger is locked out`,
    input: ringText(ring),
    saw: 'the last message of dora is dropped',
    expected: 'it is admitted',
    because: isSetBack
      ? 'times from before the jump now lie in the future, and must not keep an idle peer in memory'
      : WHY_OPEN,
    trace: traceTo(refused, 'nobody else sends'),
    call: callText(story, refused),
  };
};
