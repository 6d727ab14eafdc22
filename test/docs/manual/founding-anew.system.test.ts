/** After two certificates for one number, the commands of the manual carry all balances into a new cooperative. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { brokenLines } from '#reference/commands/node/council/broken.ts';
import { cleanUp, inProcess, resultOf, temporary } from '#test/support/command.ts';
import { pageOf, rowsUnder } from './page.ts';

afterAll(cleanUp);

const HEADING = 'Found the cooperative anew';
const MEMBERS = ['alice', 'bob', 'carol'];
const root = temporary();
const blocks = pageOf('cooperative')
  .split(`## ${HEADING}`)[1]!
  .match(/^(?: {4}.*\n)+/gm)!
  .map((block) => block.trim().split(/\n +/));

/** Each member has a folder, in which `./old` is the default data directory. */
const attempt = (who: string, line: string) => {
  const whole = line.includes(' data ') ? line : `${line} data ./old`;
  const words = whole.replace('npm run node ', '').split(' ');
  return inProcess(
    ...words.map((word) => (/^\.|\.(?:csv|json)$/.test(word) ? join(root, who, word) : word)),
  );
};
const type = async (who: string, ...lines: readonly string[]): Promise<void> => {
  for (const line of lines) expect(await attempt(who, line)).toMatchObject({ code: 0 });
};
const didOf = async (who: string, line: string): Promise<string> =>
  resultOf<{ did: string }>(await attempt(who, `${line} json`)).did;

/** Files stand in for links: each of these homes is offered the records of the others. */
const exchange = async (...homes: readonly string[]): Promise<void> => {
  for (const from of homes) {
    await type('.', `export ./${from}.jsonl data ./${from}`);
    for (const to of homes)
      if (to !== from) await attempt('.', `import ./${from}.jsonl data ./${to}`);
  }
};
const OLD = MEMBERS.map((who) => `${who}/old`);
const NEW = [...MEMBERS.map((who) => `${who}/new`), 'alice/opening'];

type Row = Record<string, string | undefined>;
const rowsOf = (who: string, file: string): Row[] => {
  const lines = readFileSync(join(root, who, file), 'utf8')
    .trim()
    .split(/\r?\n/);
  const [heading, ...rows] = lines.map((line) => line.split(','));
  return rows.map((row) => Object.fromEntries(heading!.map((name, at) => [name, row[at]])));
};
/** The sums of a column, as the table of the page has them. */
const tableOf = (rows: readonly Row[], column: string): string[][] =>
  MEMBERS.map((who) => [
    who,
    ...['hours', 'eur'].map((currency) =>
      rows
        .filter((row) => row['account'] === who && row['currency'] === currency)
        .reduce((sum, row) => sum + Number(row[column]), 0)
        .toFixed(2),
    ),
  ]);
const agreed = rowsUnder('cooperative', 'Agree on the balances');

beforeAll(async () => {
  for (const who of MEMBERS) mkdirSync(join(root, who));
  const members = `bob=${await didOf('bob', 'init')},carol=${await didOf('carol', 'init')}`;
  await type('alice', `init network corner-coop name alice members ${members}`);
  for (const who of ['bob', 'carol']) await type(who, 'join ../alice/old/network.json');
  await type('alice', 'council propose currency eur', 'pay carol 30 eur', 'backup ./backup');
  await type('alice', 'council propose grant bob baseline 1500 cap 1500');
  for (const line of ['restore ./backup', 'claim anyway', 'council propose grant carol']) {
    await type('alice', `${line} data ./again`);
  }
  await exchange('alice/again', 'carol/old');
  await exchange(...OLD);
  await type('bob', 'pay alice 1250');
  await type('carol', 'pay alice 4');
  await exchange(...OLD);
  await type('alice', 'pay bob 1');
  await exchange(...OLD);
  for (const who of MEMBERS) await type(who, ...blocks[0]!);
});

it('the council has stopped, and only the joined histories have all payments', async () => {
  expect((await attempt('alice', 'council propose checkpoint')).err).toContain('council_stopped');
  for (const who of MEMBERS) {
    expect(tableOf(rowsOf(who, 'limits.csv'), 'balance')).not.toEqual(agreed);
  }
  const all = MEMBERS.flatMap((who) => rowsOf(who, 'old.csv'));
  const once = new Map(all.map((row) => [`${row['entry']} ${row['currency']} ${row['DID']}`, row]));
  expect(tableOf([...once.values()], 'change')).toEqual(agreed);
});

it('the lines of the status lead to this section and its first command', () => {
  for (const text of [HEADING, blocks[0]![0]!]) expect(brokenLines(3).join()).toContain(text);
});

it('the new cooperative has the agreed balances, and members can spend them', async () => {
  const [, key, founding, joining, grants, list, payout, debt, last] = blocks;
  const members = [`opening=${await didOf('alice', founding![0]!)}`];
  for (const who of MEMBERS) members.push(`${who}=${await didOf(who, key![0]!)}`);
  writeFileSync(join(root, 'alice/members.csv'), members.join('\n'));
  await type('alice', ...founding!.slice(1));
  for (const who of ['bob', 'carol']) {
    copyFileSync(join(root, 'alice/new/network.json'), join(root, who, 'network.json'));
    await type(who, ...joining!);
  }
  await type('alice', ...grants!);
  await exchange(...NEW);
  writeFileSync(join(root, 'alice/opening.csv'), list!.join('\n'));
  await type('alice', ...payout!, 'pay opening 30 eur data ./new');
  await type('bob', ...debt!);
  await type('carol', 'pay opening 4 hours data ./new');
  await type('alice', last![0]!);
  await exchange(...NEW);
  for (const who of MEMBERS) {
    await type(who, last![1]!);
    expect(tableOf(rowsOf(who, 'new.csv'), 'balance')).toEqual(agreed);
  }
  // Each spends the balance and the whole limit.
  await type('alice', 'pay bob 1415.65 data ./new');
  await type('carol', 'pay bob 131.50 eur data ./new');
  await type('bob', 'pay carol 251 data ./new');
  expect(await attempt('bob', 'pay carol 0.01 data ./new')).toMatchObject({ code: 1 });
});
