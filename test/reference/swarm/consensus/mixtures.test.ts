/** The laws hold under mixtures of faults, and the same mixtures catch every planted bug. */
import { describe, expect, it } from 'vitest';
import {
  ALGORITHMS,
  CANARIES,
  type Canary,
  type CanaryName,
} from '#reference/swarm/consensus/catalog.ts';
import { runConsensus } from '#reference/swarm/consensus/engine.ts';
import { breaksPromise } from '#reference/swarm/consensus/run.ts';
import { everyDay } from '#test/support/depth.ts';
import { mixtureOf } from './runs.ts';

const seedsUpTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1);

const SEARCHES = everyDay<readonly (readonly [number, number])[]>(
  [
    [4, 100],
    [7, 20],
  ],
  [
    [4, 1_000],
    [5, 200],
    [7, 1_000],
  ],
);

describe.each(ALGORITHMS)('%s', (algorithm) => {
  it.each(SEARCHES)('keeps its laws among %i agents for %i seeds', (agents, seeds) => {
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

const planted = (Object.entries(CANARIES) as [CanaryName, Canary][]).flatMap(
  ([canary, { algorithms }]) => algorithms.map((algorithm) => [canary, algorithm] as const),
);

it.each(planted)('the canary %s in %s is caught', (canary, algorithm) => {
  const runOf = (seed: number) => runConsensus({ ...mixtureOf(algorithm, 4, seed), canary });
  const seed = seedsUpTo(1_000).find((each) =>
    breaksPromise(mixtureOf(algorithm, 4, each), runOf(each)),
  );
  expect(seed).toBeDefined();
  expect(runOf(seed!).violation?.law).toBe(canary === 'credulous' ? 'validity' : 'agreement');
  const healthy = mixtureOf(algorithm, 4, seed!);
  expect(breaksPromise(healthy, runConsensus(healthy))).toBe(false);
});

it.each(ALGORITHMS)('a seed names one run of %s', (algorithm) => {
  const [first, again, other] = [2, 2, 3].map((seed) =>
    runConsensus(mixtureOf(algorithm, 7, seed)),
  );
  expect(again).toEqual(first);
  expect(other!.traceHash).not.toBe(first!.traceHash);
});
