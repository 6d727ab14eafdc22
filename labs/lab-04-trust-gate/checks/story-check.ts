/** Shared by the checks of a few peers: how a story is drawn, and how it is played. */
import { check, type Check, type Draw, type Finding } from '#checkpoint';
import type { Peer, TrustClass } from '#given/lab-04-trust-gate';
import type { Random } from '#reference/sim/random.ts';
import { createOf, PEERS_MAX, play, smaller, storyText, timeLine } from './story.ts';
import type { Answers, Message, Story } from './story.ts';

/** A whole number, both ends included. */
export const between = (random: Random, least: number, most: number): number =>
  least + random.integer(most - least + 1);

/** So many of them. */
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

/** `count` times, the first at `fromMs`. */
export const every = (pauseMs: number, count: number, fromMs = 0): readonly number[] =>
  many(count, (index) => fromMs + index * pauseMs);

interface Task extends Pick<Check, 'id' | 'law' | 'points' | 'after'> {
  readonly stories: (draw: Draw) => readonly Story[];
  readonly judge: (story: Story, answers: Answers) => Finding | undefined;
  readonly proves: (count: number) => string;
}

/** A check that plays stories to the limiter. */
export const storyCheck = ({ stories, ...task }: Task): Check =>
  check({
    ...task,
    place: { file: 'trust.ts', symbol: 'createLimiter' },
    inputs: stories,
    observe: (parts, story: Story): Answers => play(createOf(parts), story),
    smaller: (story) => smaller(story),
    inputText: storyText,
    describe: timeLine,
  });
