/** Pairs of layers in one node: pairs that fit, and one that does not. `npm run matrix` plays all pairs. */
import { expect, it } from 'vitest';
import type { CreateLedger } from '#contracts/ledger.ts';
import { findLab, type Lab } from '#labs/catalog.ts';
import { playPairs, type Pair } from '#labs/harness/matrix/pairs.ts';
import { referenceLayers } from '#reference/layers/layers.ts';

const [frames, ledger] = [findLab('02')!, findLab('05')!];

const playedWith = async (other: Lab): Promise<Pair> => {
  const pairs: Pair[] = [];
  for await (const pair of playPairs([frames], [frames, other])) pairs.push(pair);
  expect(pairs).toHaveLength(1);
  return pairs[0]!;
};

it('correct frames work in one node with each other layer', async () => {
  const pairs: Pair[] = [];
  for await (const pair of playPairs([frames])) pairs.push(pair);
  expect(pairs.length).toBeGreaterThan(5);
  expect(pairs.filter(({ problem }) => problem !== undefined)).toEqual([]);
});

it('a layer that breaks the node is reported', async () => {
  const forgetful: CreateLedger = (options) => ({
    ...referenceLayers.ledger(options),
    balances: () => new Map(),
  });
  const broken: Lab = { ...ledger, adapter: async () => () => ({ ledger: forgetful }) };
  expect((await playedWith(broken)).problem).toMatch(/^(broken|stalled)/);
});
