/** What the matrix does not see: a check that is run by itself, and the filter that checks compare with. */
import { expect, it } from 'vitest';
import { idOf, places, saltOf, type Filter } from '#given/lab-08-pull-protocol';
import { checkpoint } from '#labs/lab-08-pull-protocol/checkpoint.ts';
import { drawIds, drawSalt, filterOf } from '#labs/lab-08-pull-protocol/checks/ids.ts';
import { HAS } from '#labs/lab-08-pull-protocol/checks/lookups.ts';
import { playOthers, PRICES_OF_OTHERS } from '#labs/lab-08-pull-protocol/checks/rounds.ts';
import { wrongShape } from '#labs/lab-08-pull-protocol/checks/shapes.ts';
import { fill, shape } from '#labs/lab-08-pull-protocol/reference/filter.ts';
import { createRandom } from '#reference/sim/random.ts';

const random = createRandom('lab 08');

it.each([0, 1, 1_000])('compares with the filter that a node makes of %i ids', (count) => {
  const [ids, salt] = [drawIds(random, count), drawSalt(random)];
  expect(filterOf(ids, shape(count), salt)).toEqual(fill(ids, salt));
});

it('names the salt if the same entries stay false positives, also where 08.8 is run by itself', () => {
  const check = checkpoint.checks.find(({ id }) => id === '08.8')!;
  const withOneSalt = (ids: readonly string[]): Filter =>
    filterOf(ids, { bits: shape(ids.length).bits / 4, hashes: 2 }, 'murmuration');
  const parts = {
    ...checkpoint.reference,
    filter: { ...checkpoint.reference['filter'], fill: withOneSalt },
  };
  const [, many] = check.inputs({ random, own: random });
  expect(check.judge(many, check.observe(parts, many))).toMatchObject({
    diagnosis: 'too-many-rounds',
    because: expect.stringContaining('the same salt'),
    place: { file: 'filter.ts', symbol: 'fill' },
  });
});

it.each([true, false])('does not replace a has that always says %s', (answer) => {
  expect(HAS.hasTheIdea({ filter: { has: () => answer } })).toBe(false);
});

it('accepts the best number of hashes rounded up or down, as the stub says', () => {
  const refused = [];
  for (const bits of [64, 1_024, 65_536]) {
    for (let count = 1; count < 2 * bits; count += 1 + (count >> 8)) {
      for (const exact of [0.69, Math.LN2].map((factor) => (factor * bits) / count)) {
        const rounded = [Math.floor(exact), Math.ceil(exact)].map((k) =>
          Math.min(16, Math.max(1, k)),
        );
        refused.push(...rounded.flatMap((hashes) => wrongShape({ bits, hashes }, count) ?? []));
      }
    }
  }
  expect(refused).toEqual([]);
});

it('gives ids and salts for tests that have positions of their own', () => {
  const of = (id: string, salt: string) => places({ ...shape(100), salt: saltOf(salt) }, idOf(id));
  expect(of('ann#1', 'a')).not.toEqual(of('ann#2', 'a'));
  expect(of('ann#1', 'a')).not.toEqual(of('ann#1', 'b'));
});

it('shows the prices that the other answers have', () => {
  expect(PRICES_OF_OTHERS).toEqual(playOthers());
});
