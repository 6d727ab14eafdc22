/** `versus` compares what is settled. How groups are cut and how many levels there are is no difference. */
import { expect, it } from 'vitest';
import { checkpoint } from '#labs/lab-13-hierarchical-swarm/checkpoint.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as evenGroups from '#solutions/lab-13-hierarchical-swarm/wheats/even-groups/overlay.ts';
import * as twoLevels from '#solutions/lab-13-hierarchical-swarm/wheats/two-levels/overlay.ts';

const { versus, reference } = checkpoint;
const random = createRandom('alike');
const inputs = versus!.inputs({ random, own: random });
const pointsBy = (overlay: object) =>
  inputs.map((input) => versus!.observe({ overlay: { ...overlay } }, input).points);
const expected = pointsBy(reference['overlay']!);

it('shows no difference in correct hierarchies', () => {
  expect(pointsBy(evenGroups)).toEqual(expected);
  expect(pointsBy(twoLevels)).toEqual(expected);
});

it('shows groups that no ambassador connects', () => {
  const levels = (...given: Parameters<typeof twoLevels.levels>) =>
    twoLevels.levels(...given).slice(0, 1);
  expect(pointsBy({ ...twoLevels, levels })).not.toEqual(expected);
});
