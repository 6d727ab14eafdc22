/** A binomial draw gives each number of successes with its chance, also over several batches. */
import { expect, it } from 'vitest';
import { binomial } from '#reference/swarm/engines/binomial.ts';
import { nextWord, streamOf } from '#reference/swarm/engines/draws.ts';

it.each([
  [1 / 4, [81, 108, 54, 12, 1]],
  [3 / 4, [1, 12, 54, 108, 81]],
  [0, [256, 0, 0, 0, 0]],
  [1, [0, 0, 0, 0, 256]],
])('four trials with the chance %f, for 256 evenly spaced numbers', (chance, expected) => {
  const counts = [0, 0, 0, 0, 0];
  for (let step = 0.5; step < 256; step++) counts[binomial(4, chance, () => step / 256)]!++;
  expect(counts).toEqual(expected);
});

it.each([0.0001, 0.5, 0.99])('2 500 trials with the chance %f: mean and variance', (chance) => {
  const [trials, draws] = [2_500, 2_000];
  let word = streamOf(1, 1);
  const uniform = (): number => {
    word = nextWord(word);
    return (word >>> 0) / 2 ** 32;
  };
  const deviation = Math.sqrt(trials * chance * (1 - chance));
  let [sum, squares] = [0, 0];
  for (let draw = 0; draw < draws; draw++) {
    const off = (binomial(trials, chance, uniform) - trials * chance) / deviation;
    sum += off;
    squares += off ** 2;
  }
  expect(Math.abs(sum / Math.sqrt(draws))).toBeLessThan(4);
  expect(Math.abs(squares / draws - 1)).toBeLessThan(0.2);
});
