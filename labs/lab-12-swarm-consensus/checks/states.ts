/** Builds the states and votes for the checks of lab 12 (swarm consensus), and formats them for messages. */
import { counted } from '#labs/harness/context/layout.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import type { Memory, StateId, Vote } from '../given.ts';

const drawId = (random: Random): string => Buffer.from(random.bytes(4)).toString('hex');

/** Two different ids. Either may be the smaller one. */
export const drawStates = (random: Random): readonly [string, string] => {
  for (;;) {
    const [one, other] = [drawId(random), drawId(random)];
    if (one !== other) return [one, other];
  }
};

/** Many small cases that are the same in every run, so that no verdict depends on the seed. */
export const dense = <Case>(count: number, draw: (random: Random) => Case): readonly Case[] => {
  const random = createRandom('lab 12');
  return Array.from({ length: count }, () => draw(random));
};

/** The lists that lack one item of a short list. */
export const withoutOne = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  items.length > 30 ? [] : items.map((_, index) => items.toSpliced(index, 1));

const PREFIX = '3f9a17c2e0b1486d';

/** The states of the fixed cases. A writer can search for two hashes that begin alike, as `c` and `d` do. */
export const STATES = {
  a: '81c05e6d',
  b: '2b7e9f14',
  c: PREFIX.padEnd(64, '95a7c3'),
  d: PREFIX.padEnd(64, 'e2f1d0'),
} as const;

/** Reads a short notation. In `'0a 3b'`, voter 0 votes for the state `a`, and voter 3 for `b`. */
export const votesIn = (notation: string): readonly Vote[] =>
  [...notation.matchAll(/(\d+)([a-d])/g)].map(([, voter, letter]) => ({
    voter: Number(voter),
    state: STATES[letter as keyof typeof STATES],
  }));

/** The notation for the votes of `count` voters in a row. */
export const series = (letter: keyof typeof STATES, from: number, count: number): string =>
  Array.from({ length: count }, (_, index) => `${from + index}${letter}`).join(' ');

/** A copy that the learner's code cannot change. */
export const frozen = (votes: readonly Vote[]): readonly Vote[] =>
  Object.freeze(votes.map((vote) => Object.freeze({ ...vote })));

/** For each state that an agent has received, the number of votes in its memory. */
export type VotesByState = readonly (readonly [state: StateId, votes: number])[];

export const votesByState = ({ states, votes }: Memory): VotesByState =>
  states.map((id) => [id, votes.filter(({ state }) => state === id).length]);

/** Formats a tally like `7 votes for 3ba8bef2, 1 vote for ac950d3a`. */
export const votesText = (tally: VotesByState): string =>
  tally.map(([id, votes]) => `${counted(votes, 'vote')} for ${short(id)}`).join(', ');

/** A hash in at most ten characters. */
export const short = (id: string): string =>
  id.length > 10 ? `${id.slice(0, 4)}..${id.slice(-4)}` : id || '""';
