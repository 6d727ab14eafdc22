/** Old and new nodes under the faults of many seeds. */
import { describe, expect, it } from 'vitest';
import { seedFrom } from '#test/support/seed.ts';
import { underFaults } from './under-faults.ts';

const SEEDS = Array.from({ length: 24 }, (_, index) => `${seedFrom('SIM_SEED')}-${index}`);

describe('released nodes and new nodes', () => {
  it.each(SEEDS)('hold every law (seed %s)', async (seed) => {
    expect(await underFaults(seed)).toEqual({
      verdict: 'held',
      violations: [],
      refusals: [],
    });
  });
});
