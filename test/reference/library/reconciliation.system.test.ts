import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createIdSet, type IdSet } from '#reference/library/reconciliation.ts';

const idsOf = (from: number, to: number): string[] =>
  Array.from({ length: to - from }, (_, index) =>
    createHash('sha256')
      .update(`entry ${from + index}`)
      .digest('hex'),
  );

/** What crosses the wire, as JSON. */
const over = async (laptop: IdSet, server: IdSet) => {
  let rounds = 0;
  const missing = await laptop.missing((question) => {
    rounds++;
    return JSON.parse(JSON.stringify(server.answer(JSON.parse(JSON.stringify(question)))));
  });
  return { rounds, missing };
};

describe('two sets of ids', () => {
  it('find exactly what one of them lacks, in both directions', async () => {
    const size = fc.nat(300);
    await fc.assert(
      fc.property(size, size, size, async (shared, mine, theirs) => {
        const [onlyMine, onlyTheirs] = [idsOf(1_000, 1_000 + mine), idsOf(2_000, 2_000 + theirs)];
        const laptop = createIdSet([...idsOf(0, shared), ...onlyMine]);
        const server = createIdSet([...idsOf(0, shared), ...onlyTheirs]);
        expect((await over(laptop, server)).missing.toSorted()).toEqual(onlyTheirs.toSorted());
        expect((await over(server, laptop)).missing.toSorted()).toEqual(onlyMine.toSorted());
      }),
      { numRuns: 30 },
    );
  });

  it('need one question if they are equal', async () => {
    const ids = idsOf(0, 5_000);
    expect(await over(createIdSet(ids), createIdSet(ids))).toEqual({ rounds: 1, missing: [] });
  });

  it('get a long answer in parts', async () => {
    const ids = idsOf(0, 9_000);
    const { rounds, missing } = await over(createIdSet(), createIdSet(ids));
    expect(rounds).toBe(3);
    expect(missing).toEqual(ids.toSorted());
  });

  it('find thousands of differences in a large set', async () => {
    const [all, half] = [idsOf(0, 40_000), idsOf(0, 20_000)];
    const { missing } = await over(
      createIdSet([...half, ...idsOf(50_000, 60_000)]),
      createIdSet(all),
    );
    expect(missing.toSorted()).toEqual(all.slice(20_000).toSorted());
  });

  it('forget what was deleted, and take an id once', async () => {
    const [first, second] = idsOf(0, 2) as [string, string];
    const laptop = createIdSet([first, first, second]);
    expect(laptop.size).toBe(2);
    laptop.delete(second);
    laptop.delete(second);
    expect(laptop.has(second)).toBe(false);
    expect((await over(laptop, createIdSet([first, second]))).missing).toEqual([second]);
  });

  it('refuse what is no hash, no question or no answer', async () => {
    const set = createIdSet(idsOf(0, 3));
    expect(() => set.add('entry 1')).toThrow(TypeError);
    for (const wrong of [
      undefined,
      {},
      { claims: [], after: 'x' },
      { claims: [1] },
      { claims: [{ salt: '', branches: {}, leaves: {} }] },
    ]) {
      expect(() => set.answer(wrong)).toThrow(TypeError);
    }
    const backwards = { ids: idsOf(0, 9).toSorted().toReversed(), differing: [] };
    for (const wrong of [
      undefined,
      {},
      { ids: ['x'], differing: [] },
      { ids: [], differing: ['0'] },
      backwards,
    ]) {
      await expect(set.missing(() => wrong)).rejects.toThrow('malformed answer');
    }
  });
});
