/** The laws of the swarm under many seeds, at a hundred thousand agents and at a million. */
import { describe, expect, it } from 'vitest';
import { create as hierarchyOf } from '#reference/layers/hierarchy/hierarchy.ts';
import { blake3 } from '#reference/layers/swarm/blake3.ts';
import { bulkRun } from '#reference/swarm/engines/bulk.ts';
import { chosenAgents } from '#reference/swarm/engines/draws.ts';
import { allOracleBreaches, roundsOf, SEED_TABLE } from '#test/support/swarms.ts';

/** The runs of `npm test` begin at 1; these are others. */
const FIRST_SEED = 10_000;

const SILENT = [0, 0.1, 0.2, 1 / 3, 0.5];

describe('every run is near the oracle', () => {
  it.each([
    [10, 2_000],
    [100, 300],
    [1_000, 60],
    [10_000, 6],
    [100_000, 2],
  ])('%i agents, %i runs of each kind', (agents, runs) => {
    expect(allOracleBreaches(agents, [1, 2, 3, 4], SILENT, runs, FIRST_SEED)).toEqual([]);
  });

  it('1 000 000 agents, flat, silent by a third too', () => {
    expect(allOracleBreaches(1_000_000, [1, 3], [0, 1 / 3], 1, FIRST_SEED)).toEqual([]);
  });

  it('and at most what the course says', () => {
    for (const [agents, roundsMax] of SEED_TABLE.filter(([agents]) => agents <= 100_000)) {
      for (const fanOut of [3, 4]) {
        const rounds = roundsOf({ agents, fanOut, silentShare: 0 }, 10, FIRST_SEED);
        expect(rounds.at(-1)).toBeLessThanOrEqual(roundsMax);
      }
    }
  });
});

describe('a hundred thousand agents in groups of a hundred', () => {
  it.each([
    [1, 0.6, 0.95],
    [5, 0.999, 1],
  ])('%i ambassadors, a tenth silent', (ambassadors, least, most) => {
    const agents = 100_000;
    const coverages = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((seed) => {
      const overlay = hierarchyOf(blake3).overlay({ agents, groupSize: 100, ambassadors, seed });
      const silent = chosenAgents(agents, agents / 10, seed);
      const run = bulkRun({ overlay, fanOut: 3, seed, source: 0, silent, roundsMax: 60 });
      return [...run.rounds()].at(-1)!.informed / run.correct;
    });
    const median = coverages.sort((left, right) => left - right)[4]!;
    expect(median).toBeGreaterThanOrEqual(least);
    expect(median).toBeLessThanOrEqual(most);
  });
});
