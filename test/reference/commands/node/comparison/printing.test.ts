/** What `compare` and `status` print, with few authors and with many, in a wide terminal and a narrow one. */
import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { comparisonLines } from '#reference/commands/node/comparison/printing.ts';
import { counterLines } from '#reference/commands/node/network/counters.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createAuthors } from '#test/support/many-authors.ts';
import {
  altering,
  ANN,
  BEN,
  CLEO,
  street,
  withoutRecords,
} from '#test/reference/operations/comparison/street.ts';

const linesOf = (comparison, columns, isWhole = false) =>
  comparisonLines(comparison, { columns, isWhole }).map(stripVTControlCharacters);

/** Cleo takes no records after `deafen`. */
const withDeafCleo = async (seed) => {
  let isDeaf = false;
  const deaf = altering((message) => (isDeaf ? withoutRecords(message) : message));
  const layersOf = (index) => (index === CLEO ? deaf : referenceLayers);
  return { ...(await street(seed, { layersOf })), deafen: () => (isDeaf = true) };
};

it('shows three vectors by name, and who lacks what', async () => {
  const { compare, deafen, pay, wait } = await withDeafCleo('three');
  for (const payer of [BEN, CLEO]) await pay(payer, ANN);
  await wait(1_000);
  deafen();
  for (const payee of [BEN, CLEO]) await pay(ANN, payee);
  const comparison = await compare(ANN);
  const start = (columns) =>
    linesOf(comparison, columns)
      .join('\n')
      .replaceAll(/\d s ago/g, 'N s ago');
  expect(start(80)).toContain(`ledger:hours
  this node  now      {ann 2, ben 1, cleo 1}
  ben        N s ago  {ann 2, ben 1, cleo 1}
  cleo       N s ago  {ann 0, ben 1, cleo 1}

cleo lacks ann#1 to #2 in ledger:hours, by its last report
  unknown: `);
  expect(start(40)).toContain('  cleo       N s ago\n    {ann 0, ben 1, cleo 1}\n');
});

it('shows of 200 authors first those who differ, and all of them if asked', async () => {
  const { cluster, compare, deafen, wait } = await withDeafCleo('many');
  const write = createAuthors(cluster, 200);
  await write(ANN, 200);
  await wait(15_000);
  deafen();
  await write(ANN, 2);
  await wait(15_000);
  const comparison = { ...(await compare(ANN)), findings: [] };
  for (const columns of [80, 40]) {
    const lines = linesOf(comparison, columns);
    expect(lines.join(' ').match(/\.\.\.\w{8} 2/g)).toHaveLength(4);
    expect(lines).toContain('  2 of 200 counters differ. Add "all" to see every one.');
    const whole = linesOf(comparison, columns, true).slice(0, -1);
    expect(whole.join(' ').match(/\.\.\.\w{8} \d/g)).toHaveLength(600);
    expect(whole.filter((line) => line.length > columns)).toEqual([]);
  }
});

it('status prints only the counters that may need an action', () => {
  expect(counterLines({ record_duplicate: 9, peer_silent: 1, topic_unknown: 2 })).toEqual([]);
  expect(counterLines({ record_duplicate: 9, record_signature_invalid: 1 }).slice(1)).toEqual([
    '  record_signature_invalid  1',
  ]);
});
