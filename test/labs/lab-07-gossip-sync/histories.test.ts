/** What the log of lab 07 is tried with: every kind of wrong entry, and forks, under every seed. */
import { describe, expect, it } from 'vitest';
import {
  drawHistories,
  heldAfter,
  linksOf,
  type History,
} from '#labs/lab-07-gossip-sync/checks/histories.ts';
import { createRandom } from '#reference/sim/random.ts';

/** Entries that were offered while all that they name was held, and were not held themselves. */
const decided = ({ plans, offers }: History) => {
  let held: ReadonlySet<number> = new Set();
  return offers.flatMap((index) => {
    const before = held;
    held = heldAfter(plans, held, index);
    const isOpen = !before.has(index) && linksOf(plans[index]!).every((link) => before.has(link));
    return isOpen ? [{ label: plans[index]!.label, enters: held.has(index) }] : [];
  });
};

describe.each(Array.from({ length: 20 }, (_, index) => `seed ${index}`))(
  'histories of %s',
  (seed) => {
    const entries = drawHistories(createRandom(seed)).flatMap(decided);

    it.each([
      'skips a number',
      'repeats a number',
      'number 1, and follows another',
      'number 2, and follows nothing',
      'follows another author',
      'with its own author as a parent',
      'references the one before it twice',
    ])('offer an entry that is wrong in one way alone: %s', (why) => {
      const wrong = entries.filter(({ label }) => label.includes(`(${why})`));
      expect(wrong.length).toBeGreaterThan(0);
      expect(wrong.filter(({ enters }) => enters)).toEqual([]);
    });

    it('offer two kinds of forks, which enter, and ten entries by one author', () => {
      const forks = entries.filter(({ label }) => /^\w+#\d+b$/.test(label));
      expect(forks.map(({ enters }) => enters)).not.toContain(false);
      expect(forks.length).toBeGreaterThanOrEqual(2);
      expect(entries).toContainEqual({ label: 'ann#10', enters: true });
    });
  },
);
