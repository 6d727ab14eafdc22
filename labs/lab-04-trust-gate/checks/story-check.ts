/**
 * Helpers that the checks of the rate limiter in lab 04 share. They build stories (test scenarios of timed messages),
 * and make a check that runs and judges them.
 */
import { check, type Check, type Draw, type Finding, type Parts, type Probe } from '#checkpoint';
import { RATES, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { quietly } from '#labs/harness/checks/quietly.ts';
import type { Random } from '#reference/sim/random.ts';
import { createOf, PEERS_MAX, play, smaller, storyText, timeLine } from './story.ts';
import type { Answers, Message, Slack, Story } from './story.ts';

/** Draws an integer from `least` to `most`, both included. */
export const between = (random: Random, least: number, most: number): number =>
  least + random.integer(most - least + 1);

/** Returns `count` values, each made by `draw`. */
export const many = <Value>(count: number, draw: (index: number) => Value): readonly Value[] =>
  Array.from({ length: count }, (_, index) => draw(index));

/** Messages of one peer at these times. */
export const sends = (
  peer: Peer,
  trust: TrustClass,
  times: readonly number[],
): readonly Message[] => times.map((atMs) => ({ atMs, peer, trust }));

/** All these messages, in the order of their times. */
export const storyOf = (...messages: readonly (readonly Message[])[]): Story => ({
  peersMax: PEERS_MAX,
  messages: messages.flat().sort((left, right) => left.atMs - right.atMs),
});

/** Returns `count` points in time, `pauseMs` apart, the first at `fromMs`. */
export const every = (pauseMs: number, count: number, fromMs = 0): readonly number[] =>
  many(count, (index) => fromMs + index * pauseMs);

/** A story in which a stranger sends while its bucket holds two tokens, one, none, and half a token. */
export const LAST_TOKEN = storyOf(sends('ann', 'Isolated', [0, 0, 0, 50]));

/**
 * Returns the direction in which a limiter gets `LAST_TOKEN` wrong, if it does. Few stories can avoid the last token of
 * a bucket. So the later checks leave out a run that is correct with a slack (a tolerance) of one token, and this
 * mistake costs points only in 04.3.
 */
export const slackOf = (parts: Parts): Slack | undefined => {
  const answers = quietly(() => play(createOf(parts), LAST_TOKEN));
  const { burst } = RATES.Isolated;
  if (answers.every((answer, sent) => answer === sent < burst)) return undefined;
  const isShort = answers.slice(0, burst).some((answer) => answer !== true);
  return { fewer: isShort ? 1 : 0, more: !isShort && answers.includes(true, burst) ? 1 : 0 };
};

/** What a limiter did in a story, and its slack. */
export interface Played<Seen = Answers> {
  readonly seen: Seen;
  readonly slack?: Slack | undefined;
}

/** Judges with slack first, and then without. If only the second judgement fails, 04.3 is named as the cause. */
export const judgingTwice = <Input, Seen>(
  judge: (input: Input, played: Played<Seen>) => Finding | undefined,
): Pick<Check<Input, Played<Seen>>, 'judge' | 'causes'> => ({
  judge: (input, played) =>
    judge(input, played) ?? (played.slack && judge(input, { seen: played.seen })),
  causes: ({ input, observation }) =>
    observation?.slack && !judge(input, observation) ? [{ check: '04.3' }] : [],
});

interface Task extends Pick<Check, 'id' | 'law' | 'points' | 'after'> {
  readonly stories: (draw: Draw) => readonly Story[];
  readonly judge: (story: Story, answers: Answers) => Finding | undefined;
  readonly probes?: readonly Probe<Story, Played>[];
  readonly proves: (count: number) => string;
}

/** A check that plays each story to a new copy of the code, so that state outside `createLimiter` does no harm. */
export const storyCheck = ({ stories, judge, ...task }: Task): Check =>
  check<Story, Played>({
    ...task,
    place: { file: 'trust.ts', symbol: 'createLimiter' },
    inputs: stories,
    observe: (parts, story, _others, load = () => parts) => ({
      seen: play(createOf(load()), story),
      slack: slackOf(load()),
    }),
    ...judgingTwice((story: Story, { seen, slack }: Played) => judge({ ...story, slack }, seen)),
    smaller: (story) => smaller(story),
    inputText: storyText,
    describe: (story, { seen }) => timeLine(story, seen),
  });
