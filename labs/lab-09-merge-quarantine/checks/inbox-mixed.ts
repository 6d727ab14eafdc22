/**
 * Generates plays (scenarios) for the inbox checks of lab 09 (merge and quarantine), in which arrivals, expiries, saves
 * and restarts follow each other closely. They are the same for every seed.
 */
import { createRandom, type Random } from '#reference/sim/random.ts';
import { DAY_MS } from '../given.ts';
import { isSettled, rightAfter, timeOf, ttlOf, type Play, type Step } from './inbox-play.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
const STEPS = LETTERS.length;

/** How far the clock moves, in thirds of `ttlMs`. So items often expire exactly at a step, and together. */
const MOVES = [0, 0, 0, 0, 1, 1, 2, 3, -1, -2];

const drawStep = (random: Random, play: Play, hasCopies: boolean): Step => {
  const { itemsMax, steps } = play;
  const ms = Math.max(
    0,
    timeOf(steps.at(-1) ?? { day: 0 }) + (random.pick(MOVES) * ttlOf(play)) / 3,
  );
  const index = hasCopies ? random.integer(itemsMax + 2) : steps.length;
  return {
    day: Math.floor(ms / DAY_MS),
    ms: ms % DAY_MS,
    ...(random.next() < 0.8 && {
      adds: LETTERS[index]!,
      ...(hasCopies && { id: `ann#${1 + (index % 2)}` }),
    }),
    ...(random.next() < 0.2 && { restarts: true }),
    ...(random.next() < 0.2 && { saves: true }),
    ...(steps.length < STEPS - 1 && random.next() < 0.4 && { isUnseen: true }),
  };
};

/** @param hasCopies whether records come again, and share their ids. */
export const mixedPlays = (hasCopies: boolean): readonly Play[] => {
  const random = createRandom(`mixed ${hasCopies}`);
  const all = [1, 2, 3, 5].flatMap((itemsMax) =>
    Array.from({ length: 4 }, () => {
      let play: Play = { itemsMax, steps: [] };
      while (play.steps.length < STEPS) {
        const longer = { ...play, steps: [...play.steps, drawStep(random, play, hasCopies)] };
        if (isSettled(longer)) play = longer;
      }
      return play;
    }),
  );
  // Two cases are left to probes (tests without points): an inbox with room for one item, and whether an item that
  // expires before an older one frees its room.
  return all
    .filter(({ itemsMax }) => itemsMax > 1)
    .map((play) => {
      const end = rightAfter(play).findIndex(({ isOutOfTurn }) => isOutOfTurn);
      return end < 0 ? play : { ...play, steps: play.steps.slice(0, end) };
    });
};
