/** The table of ids answers as a Map does. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Ids } from '#reference/layers/shared/columns/ids.ts';

/** Hashes that share their slot, that differ in one digit or in letter case, and texts that are no hashes. */
const TEXTS = [
  ...Array.from({ length: 40 }, (_, number) => number.toString(16).padStart(64, 'a')),
  ...Array.from({ length: 40 }, (_, number) => number.toString(16).padEnd(64, 'f')),
  ...['0', 'A', 'g', 'á', '李'].map((digit) => digit.repeat(64)),
  `${'a'.repeat(63)}A`,
  'a'.repeat(63),
  'a1',
  '',
];

const PREFIXES = ['', 'a', 'a1', '1f', '1ff', 'a'.repeat(9), '2'.padEnd(64, 'f'), 'gg', 'AA'];

test('whatever is added and removed, each id has its row and each row its id', async () => {
  const alike = fc.property(fc.array(fc.constantFrom(...TEXTS), { size: 'large' }), (toggled) => {
    const [ids, plain] = [new Ids<string>(), new Map<string, number>()];
    for (const id of toggled) {
      const row = plain.get(id);
      if (row === undefined) plain.set(id, ids.add(id));
      else if (plain.delete(id)) ids.remove(row);
    }
    expect(TEXTS.map((id) => ids.rowOf(id))).toEqual(TEXTS.map((id) => plain.get(id)));
    expect(ids.held().map((row) => [ids.at(row), row])).toEqual([...plain]);
    for (const prefix of PREFIXES) {
      const rows = [...plain].flatMap(([id, row]) => (id.startsWith(prefix) ? row : []));
      expect(ids.startingWith(prefix).join()).toBe(rows.join());
    }
    expect(ids.size).toBe(plain.size);
  });
  await fc.assert(alike, { numRuns: 50 });
});
