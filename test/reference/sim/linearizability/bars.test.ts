/** The bars fit their columns, and show which operations are concurrent. */
import { expect, it } from 'vitest';
import { timeBars } from '#reference/library/linearizability.ts';
import { createRandom } from '#reference/sim/random.ts';
import { registerHistory } from '#test/support/register-history.ts';

it('draws open, long and instant operations', () => {
  const operations = [
    { client: 0, input: 'ann pays ben 5', invokedAt: 0 },
    {
      client: 1,
      input: 'cleo asks node 3 for the balance of ben: 5',
      invokedAt: 1,
      response: { output: 5, at: 9_000 },
    },
    { client: 2, input: 'ben reads:\n0', invokedAt: 9_001, response: { output: 0, at: 9_001 } },
  ];
  const drawn = [40, 80].flatMap((columns) => timeBars(operations, ({ input }) => input, columns));
  expect(drawn).toMatchInlineSnapshot(`
    [
      "ann pays ben 5                |-------->",
      "cleo asks no...nce of ben: 5    |--|",
      "ben reads: 0                         |",
      "ann pays ben 5                              |----------------------->",
      "cleo asks node 3 for the balance of ben: 5        |-----|",
      "ben reads: 0                                                  |",
    ]
  `);
});

it.each([20, 40, 80])('keeps the order of times in %i columns', (columns) => {
  for (let seed = 0; seed < 50; seed++) {
    const history = registerHistory(createRandom(`${seed}`), columns / 4, 1 + (seed % 3));
    const rows = timeBars(history, () => 'x'.repeat(2 * seed), columns);
    expect(rows.filter(({ length }) => length > columns)).toEqual([]);
    expect(rows.map((a) => rows.map((b) => a.lastIndexOf('|') < b.indexOf('|')))).toEqual(
      history.map((a) => history.map((b) => a.response!.at < b.invokedAt)),
    );
  }
});

it.each([0, 1, 500])('has a row that fits for each of %i operations', (count) => {
  const rows = timeBars(registerHistory(createRandom('rows'), count, 3), () => 'ann', 40);
  expect(rows.filter((row) => row.length <= 40 && row.endsWith('|'))).toHaveLength(count);
});

it.each([19, NaN])('refuses %d columns', (columns) => {
  expect(() => timeBars([], () => '', columns)).toThrow('columns must be 20 or more');
});
