/** Each lab has a budget that `labs/marks.md` states, and a correct program may use a tenth of it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { allLabs } from '#labs/catalog.ts';
import { marginProblems } from '#labs/harness/matrix/matrix.ts';
import { ROOT } from '#start/built.mjs';

it('refuses a correct program that uses more than a tenth of the budget', () => {
  const budgetShares = new Map([
    ['07.1', 0.1],
    ['07.2', 0.105],
  ]);
  expect(marginProblems({ budgetShares })).toEqual([
    '07.2 uses 11 % of its budget, and 10 % is the most',
  ]);
});

it('finds the budgets of the labs in their table', async () => {
  const page = readFileSync(join(ROOT, 'labs/marks.md'), 'utf8');
  const rows = [...page.matchAll(/^\| ([\d, ]+) \| ([\d ]+) \| ([\d ]+) million +\|$/gm)];
  const stated = rows.flatMap(([, numbers, ...counts]) => {
    const [iterations, millions] = counts.map((count) => Number(count.replaceAll(' ', '')));
    return numbers
      .split(',')
      .map((number) => [number.trim(), { iterations, steps: millions * 1e6 }]);
  });
  const budgets = new Map();
  for (const lab of allLabs()) budgets.set(lab.number, (await lab.checkpoint()).budget);
  expect(stated.map(([number]) => [number, budgets.get(number)])).toEqual(stated);
  expect(stated).toHaveLength(18);
});
