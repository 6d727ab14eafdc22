/** The long run of the capstone finds layers that are right only for a short history, and lets a slow one pass. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { withWheat } from '#labs/harness/matrix/subjects.ts';
import { cleanUp } from '#test/support/command.ts';
import { folderWith, longRunOf } from './capstone.ts';

afterAll(cleanUp);

it.each([
  ...[30, 512].map((count) => ({
    fault: `balances of the last ${count} entries`,
    number: '05',
    file: 'ledger.ts',
    symbol: 'balances',
    find: 'balancesOf(accepted),',
    replace: `balancesOf(accepted.slice(-${count})),`,
  })),
  {
    fault: 'a past of 200 entries',
    number: '05',
    file: 'past.ts',
    symbol: 'balance',
    find: 'balancesOf(counting)',
    replace: 'balancesOf(counting.slice(0, 200))',
  },
  ...[64, 200].map((count) => ({
    fault: `a log that keeps ${count} entries`,
    number: '07',
    file: 'log.ts',
    symbol: 'add',
    find: 'held.set(record.id, record);',
    replace: `held.set(record.id, record); if (held.size > ${count}) held.delete(all()[0].id);`,
  })),
  {
    fault: 'a gossip that stops pulling',
    number: '07',
    file: 'gossip.ts',
    symbol: 'pulled',
    find: 'request.ranges.length === 0',
    replace: 'request.ranges.length === 0 || log.count > 100',
  },
  {
    fault: 'an empty portion of more than 200 entries',
    number: '08',
    file: 'pull.ts',
    symbol: 'portion',
    find: 'entries.filter(',
    replace: 'entries.length > 200 ? [] : entries.filter(',
  },
  {
    fault: 'a rule that sees 200 entries',
    number: '09',
    file: 'forks.ts',
    symbol: 'standing',
    find: 'export const standing =',
    replace:
      'export const standing = (all) => new Set([...whole(all)].slice(-200));\nconst whole =',
  },
])('finds $fault, and points to $symbol', async ({ number, file, symbol, find, replace }) => {
  const lab = findLab(number)!;
  const folder = join(folderWith(lab.name, [{ file, find, replace }]), lab.name);
  const failure = await longRunOf(lab, folder);
  expect(failure?.places[lab.layer]).toEqual({ file, symbol });
});

it('passes a gossip that pulls one entry at a time', async () => {
  const lab = findLab('07')!;
  expect(await withWheat(lab, 'slow', (folder) => longRunOf(lab, folder))).toBeUndefined();
});
