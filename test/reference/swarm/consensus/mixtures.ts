/** Each algorithm keeps its laws under mixtures of faults. */
import { describe, expect, it } from 'vitest';
import { ALGORITHMS } from '#reference/swarm/consensus/catalog.ts';
import { runConsensus, mixtureOf } from './runs.ts';

export const seedsUpTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1);

export const describeLaws = (agents: number, seeds: number) => {
  describe.each(ALGORITHMS)('%s', (algorithm) => {
    it(`keeps its laws among ${agents} agents for ${seeds} seeds`, () => {
      const seen = new Set<string>();
      for (const seed of seedsUpTo(seeds)) {
        const options = mixtureOf(algorithm, agents, seed);
        const run = runConsensus({ ...options, observe: ({ kind }) => seen.add(kind) });
        const mayStall = algorithm === 'gossip' && options.faults.liars[0]?.agent === 0;
        const allowed = mayStall ? [undefined, 'progress'] : [undefined];
        expect(allowed, `seed ${seed}`).toContain(run.violation?.law);
      }
      const faults = ['partition', 'crash', 'restart', 'isolation', 'calm'];
      expect([...seen]).toEqual(expect.arrayContaining(faults));
    });
  });
};
