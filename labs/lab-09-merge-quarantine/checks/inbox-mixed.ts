/** Plays in which everything happens to an inbox at close quarters. They are the same for every seed. */
import { combinations } from '#labs/harness/checks/awkward.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { isSettled, type Play, type Step } from './inbox-play.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
const STEPS = LETTERS.length;

/** How far the clock moves, in thirds of `ttlMs`. So items often expire exactly at a step, and together. */
const MOVES = [0, 0, 0, 0, 1, 1, 2, 3, -1, -2];

const drawStep = (random: Random, { itemsMax, ttlMs, steps }: Play, hasCopies: boolean): Step => {
  const ms = Math.max(0, (steps.at(-1)?.ms ?? 0) + (random.pick(MOVES) * ttlMs!) / 3);
  const index = hasCopies ? random.integer(itemsMax + 2) : steps.length;
  return {
    day: 0,
    ms,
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
  const all = combinations({
    itemsMax: [1, 2, 3, 5],
    ttlMs: [3, 1_500],
    isFromZero: [false, true],
  });
  return all.map((limits) => {
    let play: Play = { ...limits, steps: [] };
    while (play.steps.length < STEPS) {
      const longer = { ...play, steps: [...play.steps, drawStep(random, play, hasCopies)] };
      const [before, last] = [play.steps.at(-1)?.ms ?? 0, longer.steps.at(-1)!.ms!];
      if (last >= before || isSettled(longer)) play = longer;
    }
    return play;
  });
};
