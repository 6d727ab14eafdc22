/** Two sides reconcile 100 000 records. */
import { describe, expect, it } from 'vitest';
import { authorOf, branchOf, catchUp, chainsOf, holdingOf } from '#test/support/holdings.ts';

const ID_BYTES = 64;

describe('100 000 records, of which one side holds half', () => {
  it('that clocks tell of: equal in 30 answers, and 32 KB beside the records', () => {
    const all = chainsOf(10, 10_000);
    const asker = holdingOf(all.filter(({ sequence }) => sequence <= 5_000));
    const bill = catchUp(asker, holdingOf(all));
    expect(asker.log.count).toBe(100_000);
    // The missing records have 30 MB, and an answer carries one mebibyte.
    expect(bill.rounds).toBeLessThanOrEqual(35);
    expect(bill.talkBytes).toBeLessThan(0.02 * 50_000 * ID_BYTES);
  });

  it('that clocks hide: equal in one search, in few rounds more than the records need', () => {
    const eve = authorOf('eve');
    const seen = branchOf(eve, 50_000, 'seen');
    const asker = holdingOf(seen);
    const holder = holdingOf([...seen, ...branchOf(eve, 50_000, 'hidden')]);
    expect(asker.log.clock()).toEqual(holder.log.clock());
    const bill = catchUp(asker, holder);
    expect(asker.log.count).toBe(100_000);
    expect(bill.rounds).toBeLessThanOrEqual(35);
    expect(bill.talkBytes).toBeLessThan(2 * 50_000 * ID_BYTES);
  });
});
