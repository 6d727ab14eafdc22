/** What a learner wrote becomes a whole reconciliation layer of the node, and talks with the reference. */
import { describe, expect, it } from 'vitest';
import type { Reconciliation } from '#contracts/reconciliation.ts';
import type { Parts } from '#labs/checkpoint.ts';
import { adapter } from '#labs/lab-08-pull-protocol/adapter.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createReference } from '#reference/layers/reconciliation/reconciliation.ts';
import * as clocks from '#solutions/lab-08-pull-protocol/clocks.ts';
import * as filter from '#solutions/lab-08-pull-protocol/filter.ts';
import * as pull from '#solutions/lab-08-pull-protocol/pull.ts';
import {
  authorOf,
  branchOf,
  catchUp,
  chainsOf,
  holdingOf,
  saltOf,
  summaryOf,
} from '#test/support/holdings.ts';

const options = { content: createContent() };
const reference = (): Reconciliation => createReference(options);
const solution = (changes: Parts = {}): Reconciliation => {
  const parts = { clocks: { ...clocks }, filter: { ...filter }, pull: { ...pull }, ...changes };
  return adapter(parts).reconciliation!(options);
};

const eve = authorOf('eve');
const common = [...chainsOf(10, 20), ...branchOf(eve, 60, 'seen')];
const branch = branchOf(eve, 60, 'hidden');

const pairs = [
  ['the learner asks the reference', solution, reference],
  ['the reference asks the learner', reference, solution],
] as const;

describe.each(pairs)('%s', (_, asking, answering) => {
  it('for runs that a clock shows', () => {
    const half = common.filter(({ sequence }) => sequence <= 10);
    const [asker, holder] = [holdingOf(half, asking()), holdingOf(common, answering())];
    expect(catchUp(asker, holder).taken).toBe(common.length - half.length);
  });

  it('for a branch that no clock shows, over several answers', () => {
    const asker = holdingOf(common, asking());
    const holder = holdingOf([...common, ...branch], answering());
    const bills = ['a', 'b', 'c'].map((name) =>
      catchUp(asker, holder, { bytesMax: 16_384, saltFor: (text) => saltOf(name + text) }),
    );
    expect(asker.log.count).toBe(holder.log.count);
    expect(bills[0]!.rounds).toBeGreaterThan(1);
  });
});

it('asks with the filter that the learner made', () => {
  const [asker, holder] = [holdingOf(common, solution()), holdingOf([...common, ...branch])];
  const ask = (salt?: string) => asker.reconciliation.request(asker.log, summaryOf(holder), salt);
  const salt = saltOf('ask');
  const expected = reference().request(asker.log, summaryOf(holder), salt);
  expect(ask(salt)).toEqual(expected);
  expect(expected.filter?.count).toBe(common.length);
  expect(ask()).toEqual({ topic: asker.log.topic, ranges: [] });
});

it('gives an entry a size above 0, also if its record cannot be read', () => {
  const sizes: number[] = [];
  const portion = (entries) => {
    sizes.push(...entries.map(({ bytes }) => bytes));
    return entries;
  };
  const [asker, holder] = [holdingOf([]), holdingOf(common)];
  const request = asker.reconciliation.request(asker.log, summaryOf(holder));
  solution({ pull: { ...pull, portion } }).serve(holder.log, request, 1_000, () => undefined);
  expect(sizes).not.toEqual([]);
  expect(sizes).not.toContain(0);
});

it('says which function returned something else', () => {
  const layer = solution({ pull: { ...pull, portion: () => undefined } });
  const [asker, holder] = [holdingOf([]), holdingOf(common, layer)];
  expect(() => catchUp(asker, holder)).toThrow(
    'portion must return a list of entries, and returned undefined',
  );
});
