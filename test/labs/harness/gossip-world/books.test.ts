/** Worlds in which nodes keep books: a ledger and a quarantine under the reference's gossip. */
import { describe, expect, it } from 'vitest';
import { create as createLedger } from '#reference/layers/ledger/ledger.ts';
import { firstCome } from '#reference/sim/canary/ledger.ts';
import type { Step } from '#labs/harness/gossip-world/step.ts';
import { play, type LayersOf } from '#labs/harness/gossip-world/world.ts';

const NAMES = ['ann', 'ben', 'cleo'] as const;
const booksAfter = (steps: readonly Step[], layersOf?: LayersOf) => {
  const { end } = play({ names: NAMES, steps, seed: 'books', creditLimit: 10 }, layersOf);
  return NAMES.map((name) => end[name]);
};

/** ann pays ben while cleo is away, and shows cleo another entry in its place. */
const FORK: readonly Step[] = [
  'part cleo ben',
  'cut ann cleo',
  'pay ann ben 7',
  'mend ann cleo',
  'fork ann cleo',
  'meet cleo ben',
  'wait 100',
];

describe('a world with books', () => {
  it('counts payments up to what everybody may owe', () => {
    const states = booksAfter(['pay ann ben 7', 'pay ann cleo 7', 'wait 1']);
    for (const state of states) {
      expect(state).toMatchObject({ balances: { ann: -7, ben: 7 }, aside: ['ann#2'] });
    }
  });

  it('has a fork that comes to one result everywhere', () => {
    const [first, ...others] = booksAfter(FORK);
    expect(first!.held).toEqual(['ann#1', 'ann#1b']);
    expect(first!.aside).toHaveLength(1);
    for (const other of others) expect(other!.balances).toEqual(first!.balances);
  });

  it('takes the ledger of each node: where the first one counts, two nodes disagree', () => {
    const [ann, , cleo] = booksAfter(FORK, () => ({ ledger: firstCome(createLedger) }));
    expect(cleo!.balances).not.toEqual(ann!.balances);
  });
});
