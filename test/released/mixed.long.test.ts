/** Old and new nodes under the faults of many seeds. */
import { describe, expect, it } from 'vitest';
import { drawCouncil } from '#reference/sim/council/draw.ts';
import { drawScenario } from '#reference/sim/council/scenarios.ts';
import { drawMixture } from '#reference/sim/nemesis/draw.ts';
import { seedFrom } from '#test/support/seed.ts';
import { underFaults } from './under-faults.ts';

const SEEDS = Array.from({ length: 24 }, (_, index) => `${seedFrom('SIM_SEED')}-${index}`);
const SCENARIOS = [undefined, 'replace', 'withdraw', 'restore'];
const HELD = { verdict: 'held', violations: [], refusals: [] };

describe('released nodes and new nodes', () => {
  it.each(SEEDS)('hold every law (seed %s)', async (seed) => {
    expect(await underFaults(drawMixture(seed))).toEqual(HELD);
  });

  it.each(SEEDS.entries().toArray())(
    'decide together as stewards (%i, seed %s)',
    async (index, seed) => {
      const stewards = 2 + (index % 6);
      const scenario = SCENARIOS[Math.floor(index / 6)];
      const plan = scenario
        ? drawScenario(scenario, seed, stewards, [])
        : drawCouncil(seed, stewards, []);
      expect(await underFaults(plan)).toEqual(HELD);
    },
  );
});
