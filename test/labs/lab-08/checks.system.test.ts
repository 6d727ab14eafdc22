/** What the matrix does not see: a check that is run by itself, and the filter that checks compare with. */
import { expect, it } from 'vitest';
import type { Filter } from '#given/lab-08-pull-protocol';
import { checkpoint } from '#labs/lab-08-pull-protocol/checkpoint.ts';
import { drawIds, drawSalt, filterOf } from '#labs/lab-08-pull-protocol/checks/ids.ts';
import { playOthers, PRICES_OF_OTHERS } from '#labs/lab-08-pull-protocol/checks/rounds.ts';
import { fill, shape } from '#labs/lab-08-pull-protocol/reference/filter.ts';
import { createRandom } from '#reference/sim/random.ts';

const random = createRandom('lab 08');

it.each([0, 1, 1_000])('compares with the filter that a node makes of %i ids', (count) => {
  const [ids, salt] = [drawIds(random, count), drawSalt(random)];
  expect(filterOf(ids, shape(count), salt)).toEqual(fill(ids, salt));
});

it('names the salt if the same entries stay hidden, also where 08.8 is run by itself', () => {
  const check = checkpoint.checks.find(({ id }) => id === '08.8')!;
  const withOneSalt = (ids: readonly string[]): Filter =>
    filterOf(ids, { bits: shape(ids.length).bits / 4, hashes: 2 }, 'murmuration');
  const parts = {
    ...checkpoint.reference,
    filter: { ...checkpoint.reference['filter'], fill: withOneSalt },
  };
  const [, many] = check.inputs({ random, own: random });
  expect(check.judge(many, check.observe(parts, many))).toMatchObject({
    diagnosis: 'same-entries-hidden',
    place: { file: 'filter.ts', symbol: 'fill' },
  });
});

it('shows the prices that the other answers have', () => {
  expect(PRICES_OF_OTHERS).toEqual(playOthers());
});
