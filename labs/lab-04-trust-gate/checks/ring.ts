/** One person sends with one key after the other, all at one moment, and later a stranger comes. */
import type { Finding, TraceLine } from '#checkpoint';
import { RATES, type CreateLimiter, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { endOf, play, timeLine, type Answers, type Message, type Story } from './story.ts';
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
}

const ROUNDS = 5;
const SET_BACK = { atMs: 1_000, byMs: -3_600_000 };
const LATER_MS = 2_000;
/** A limiter may count the time of a pause only from the first message after the clock was set. */
const PAUSE_MS = 2_000;

const sends = (peer: Peer, trust: TrustClass, atMs = 0): Message => ({ atMs, peer, trust });

const storyOf = ({ peersMax, keys, isAmongFriends, isSetBack }: Ring): Story => ({
  peersMax,
  messages: [
    ...many(ROUNDS, () => [
      ...many(isAmongFriends ? peersMax : 0, (index) => sends(`friend-${1 + index}`, 'Known')),
      ...many(keys, (index) => sends(`zoe-${1 + index}`, 'Isolated')),
    ]).flat(),
    sends('dora', 'Isolated', LATER_MS),
    sends('dora', 'Isolated', LATER_MS + (isSetBack ? PAUSE_MS : 0)),
  ],
  ...(isSetBack && { clock: SET_BACK }),
});

/** Whether each message is heard. */
export const playRing = (create: CreateLimiter, ring: Ring): Answers => play(create, storyOf(ring));

/** A ring in a sentence. */
export const ringText = ({ peersMax, keys, isAmongFriends, isSetBack }: Ring): string =>
  [
    `memory for ${peersMax} peers`,
    `Zoe has ${keys} keys, and sends ${ROUNDS * keys} messages, each with the next key`,
    ...(isAmongFriends
      ? [`before each round of her keys, ${peersMax} friends send one message each`]
      : []),
    ...(isSetBack ? ['the clock is set back by an hour'] : []),
  ].join('; ');

/** Why a stranger must be heard if nobody else has sent anything for a while. */
export const WHY_OPEN =
  'after a pause, each peer that you remember may send a whole burst again, so forgetting one costs nothing';

export const judgeRing = (ring: Ring, answers: Answers): Finding | undefined => {
  const { peersMax, keys, isAmongFriends, isSetBack } = ring;
  const { burst } = RATES.Isolated;
  const story = storyOf(ring);
  const { messages } = story;
  const traceTo = (bad: number, mark: string): readonly TraceLine[] =>
    endOf(timeLine({ ...story, messages: messages.slice(0, bad + 1) }, answers), mark);
  const allowed = peersMax * burst;
  const heard = messages.flatMap(({ peer }, index) =>
    peer.startsWith('zoe') && answers[index] === true ? [index] : [],
  );
  if (heard.length > allowed) {
    return {
      diagnosis: 'keys-in-turn',
      headline: `Zoe is heard ${heard.length} times at one moment, because she has ${keys} keys`,
      input: ringText(ring),
      saw: `${heard.length} messages are heard`,
      expected: `at most ${allowed}: ${peersMax} peers are remembered, and each may send ${burst}`,
      because: isAmongFriends
        ? 'all strangers together have a limit, also if you remember only friends'
        : 'a key that you do not remember may be one that has sent a lot',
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
      ? 'The clock was set back, and a new stranger is refused'
      : `Nobody has sent anything for ${LATER_MS / 1_000} s, and a new stranger is refused`,
    input: ringText(ring),
    saw: 'the last message of dora is refused',
    expected: 'it is heard',
    because: isSetBack
      ? 'the peers that you remember have times in the future now, and do not look silent'
      : WHY_OPEN,
    trace: traceTo(refused, 'nobody else sends'),
  };
};
