/** The example of the lab page is what correct ledgers do. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { CreateLedger, Entry, Past } from '#given/lab-05-mini-ledger';
import { create as reference } from '#labs/lab-05-mini-ledger/reference/ledger.ts';
import { createPast as referencePast } from '#labs/lab-05-mini-ledger/reference/past.ts';
import { create as solution } from '#solutions/lab-05-mini-ledger/ledger.ts';
import { createPast as solutionPast } from '#solutions/lab-05-mini-ledger/past.ts';

const page = readFileSync('labs/lab-05-mini-ledger/README.md', 'utf8');
const [, example = ''] = /^### An example$(.*?)^#/ms.exec(page) ?? [];

/** The entries of the table, and what `add` returns for each, as they are written there. */
const rows = [
  ...example.matchAll(
    /^\| `(\w+#\d+)`: (\w+) pays (\w+) (\d+)(?:, parents? ([^|]+?))? +\| `([^`]*)` +\|$/gm,
  ),
].map(([, id = '', author = '', to = '', hours = '0', links = '', returned = '']) => {
  const amount = BigInt(hours);
  const lines = [
    { account: to, debit: amount },
    { account: author, credit: amount },
  ];
  const entry: Entry = { id, author, links: links.split(' ').filter(Boolean), lines };
  return { entry, returned };
});

/** As the page writes it: `[{ id: 'ann#1', verdict: 'accepted' }]`. */
const written = (value: unknown): string =>
  JSON.stringify(value)
    .replaceAll(/"(\w+)":/g, '$1: ')
    .replaceAll('"', "'")
    .replaceAll(',', ', ')
    .replaceAll('{', '{ ')
    .replaceAll('}', ' }');

describe('the example of the lab page', () => {
  it.each<[string, CreateLedger, () => Past]>([
    ['the plain solution', solution, solutionPast],
    ['the reference', reference, referencePast],
  ])('is what %s does', (_, create, createPast) => {
    expect(rows).toHaveLength(4);
    const ledger = create(() => 10n, createPast());
    const returned = rows.map(({ entry }) => written(ledger.add(entry)));
    expect(returned).toEqual(rows.map((row) => row.returned));
    const balances = [...example.matchAll(/(\w+) with `(-?\d+)n`/g)].map(
      ([, name = '', sum = '']) => [name, BigInt(sum)] as const,
    );
    expect(new Map(ledger.balances())).toEqual(new Map(balances));
  });
});
