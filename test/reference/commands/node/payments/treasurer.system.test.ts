/**
 * The treasurer of a cooperative of twelve: everybody pays from a list, the month goes into a spreadsheet, and the sums
 * there are the balances here.
 */
import { copyFileSync, lstatSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ask as askNode } from '#reference/daemon/ask.ts';
import { foundNetwork } from '#reference/daemon/founding/found.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import {
  ensureIdentity,
  publicKeyOf,
  writeNetwork,
} from '#reference/daemon/home/key-and-genesis.ts';
import { createRandom } from '#reference/sim/random.ts';
import {
  cleanUp,
  inProcess,
  refusal,
  resultOf,
  run,
  start,
  temporary,
} from '#test/support/command.ts';
import { runIn, today } from '#test/support/released-commands.ts';
import { similarTo } from '#test/support/similar-did.ts';
import { twoHomes } from '#test/support/two-homes.ts';

afterAll(cleanUp);

const NAMES = [
  'anna',
  'ben',
  'cem',
  'dana',
  'eva',
  'finn',
  'gil',
  'hana',
  'ida',
  'jan',
  'kim',
  'lea',
];
const MEMOS = [
  '=HYPERLINK("http://x.example";"y")',
  '+1',
  '-1',
  '@x',
  '\t=1+1',
  'a;=1+1',
  'Bäcker, "Jörg"',
  'zwei\nZeilen',
  '',
];
const FORMULA = /^[=+\-@\t\r]/;
const DAY_MS = 86_400_000;

const root = temporary();
const homeOf = (name: string) => join(root, name);
const ask = (name: string, ...words: readonly string[]) =>
  inProcess(...words, 'data', homeOf(name));
const dayIn = (days: number) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);
const AROUND = ['from', dayIn(-1), 'to', dayIn(1)];

const quoted = (cell: string) => `"${cell.replaceAll('"', '""')}"`;
const saveList = (name: string, rows: readonly (readonly string[])[], separator = ',') => {
  const file = join(root, `${name}.csv`);
  const text = rows.map((row) => row.map(quoted).join(separator)).join('\r\n');
  writeFileSync(file, `\u{feff}${text}\r\n`);
  return file;
};

type Row = { readonly [column: string]: string };
const rowsIn = (text: string | Buffer, delimiter = ','): Row[] =>
  parse(text, { bom: true, columns: true, delimiter, record_delimiter: '\r\n' });

/** Minor units by account and currency, where there are any. */
const sumsOf = (rows: readonly Row[], column: string) => {
  const sums = new Map<string, number>();
  for (const { account, currency, [column]: amount = '' } of rows) {
    expect(amount).toMatch(/^-?\d+\.\d\d$/);
    const key = `${account} ${currency}`;
    sums.set(key, (sums.get(key) ?? 0) + Number(amount.replace('.', '')));
  }
  return new Map([...sums].filter(([, sum]) => sum !== 0));
};

/** The entries of one home reach another. */
const carry = async (from: string, to: string) => {
  const file = join(root, 'books');
  expect((await ask(from, 'export', file)).code).toBe(0);
  expect((await ask(to, 'import', file)).code).toBe(0);
};

beforeAll(async () => {
  const random = createRandom('a month');
  const dids = new Map<string, string>();
  for (const name of NAMES) {
    const { did } = await ensureIdentity(homeAt(homeOf(name)), { sealed: false });
    dids.set(name, did);
  }
  const [anna] = NAMES as [string];
  const others = [...dids].slice(1).map(([name, did]) => `${name}=${did}`);
  const words = new Map([
    ['name', anna],
    ['members', others.join(',')],
    ['currency', 'hours,eur'],
    ['decimals', '2,2'],
  ]);
  const home = homeAt(homeOf(anna));
  await writeNetwork(home, foundNetwork(dids.get(anna) as never, 'twelve', words, publicKeyOf));
  for (const name of NAMES.slice(1)) {
    copyFileSync(home.networkPath, homeAt(homeOf(name)).networkPath);
  }
  for (const name of NAMES) {
    const payees = NAMES.filter((each) => each !== name);
    const rows = Array.from({ length: 2 + random.integer(5) }, () => {
      const amount = `${1 + random.integer(9)}.${10 + random.integer(90)}`;
      const currency = random.integer(3) === 0 ? 'eur' : 'hours';
      return [MEMOS[random.integer(MEMOS.length)]!, payees[random.integer(11)]!, amount, currency];
    });
    const file = saveList(name, [['Memo', 'To', 'Amount', 'Currency'], ...rows]);
    resultOf(await ask(name, 'pay', 'from', file, 'json'));
    if (name !== anna) await carry(name, anna);
  }
  // The stewards decide something, too.
  const { entries } = resultOf<{ entries: { id: string }[] }>(await ask(anna, 'history', 'json'));
  const { id } = resultOf<{ id: string }>(
    await ask(anna, 'dispute', entries[0]!.id, 'reason', 'half', 'json'),
  );
  const ruling = ['from', 'ben', 'to', 'anna', 'amount', '1', 'reason', '=half'];
  resultOf(await ask(anna, 'council', 'propose', 'ruling', id, ...ruling, 'json'));
});

describe('a month of a cooperative of twelve', () => {
  it('comes to the balances, and no text of a user is a formula', async () => {
    const file = join(root, 'month.csv');
    const written = await ask('anna', 'history', 'file', file, ...AROUND);
    const rows = rowsIn(readFileSync(file));
    expect(written).toMatchObject({ code: 0, out: `${rows.length} rows to ${file}\n` });
    const balances = rowsIn((await ask('anna', 'balances', 'csv')).out);
    expect(sumsOf(rows, 'change')).toEqual(sumsOf(balances, 'balance'));
    // There is a row for every member in every currency.
    expect(balances).toHaveLength(2 * NAMES.length);
    const euros = new Set(
      rows.filter(({ currency }) => currency === 'eur').map(({ entry }) => entry),
    );
    const shown = (await ask('anna', 'history', 'all', 'limit', '3')).out;
    expect(shown).toMatch(/^everybody, hours: the first 3 entries\n/);
    expect(shown).toContain('certify them: npm run node council propose checkpoint hours data ');
    expect(shown).toMatch(/\nmore: npm run node history all limit 3 data \S+ after [0-9a-f]{16}\n/);
    expect(shown).toContain(`\nalso ${euros.size} entries in eur: add "currency eur"\n`);
    for (const { account, memo, from, to, note } of rows) {
      for (const text of [account, memo, from, to, note]) expect(text).not.toMatch(FORMULA);
    }
    // A spreadsheet that expects other separators begins a cell there.
    expect(rows.map(({ memo }) => memo)).toContain("a;'=1+1");
    expect(rows.map(({ memo }) => memo)).toContain('Bäcker, "Jörg"');
    expect(rows.find(({ note }) => note === 'decided by the stewards')).toMatchObject({
      from: 'ben',
      to: 'anna',
      memo: "'=half",
    });

    const german = rowsIn((await ask('anna', 'history', 'semicolon')).out, ';');
    expect(german.map(({ change }) => change)).toEqual(
      rows.map(({ change = '' }) => change.replace('.', ',')),
    );
    expect(rowsIn((await ask('anna', 'history', 'csv', 'to', dayIn(-1))).out)).toEqual([]);
  });

  it('says who paid whom, with the balance after each entry', async () => {
    interface Entry {
      from: string;
      to: string;
      change: string;
      balance: string;
    }
    const historyOf = async (...words: string[]) =>
      resultOf<{ entries: Entry[] }>(await ask('anna', 'history', 'ben', ...words, 'json'));
    const { entries } = await historyOf(...AROUND);
    const { accounts } = resultOf<{ accounts: { name: string; balance: string }[] }>(
      await ask('anna', 'balances', 'json'),
    );
    expect(entries.at(-1)!.balance).toBe(accounts.find(({ name }) => name === 'ben')!.balance);
    for (const { from, to, change } of entries) {
      expect(change.startsWith('-') ? from : to).toBe('ben');
    }
    // A program takes each id for an entry. A person sees the ruling, too.
    expect((await historyOf()).entries).toHaveLength(entries.length - 1);
    const { out } = await ask('anna', 'history', 'ben');
    expect(out).toContain(`: ${entries.length} entries\n`);
    expect(out).toContain('decided by the stewards');
    expect((await ask('anna', 'history', 'all')).out).toMatch(/^everybody, hours: \d+ entries\n/);
  });

  it('goes through a link into the file that it names', async () => {
    const [file, link] = [join(root, 'linked.csv'), join(root, 'link.csv')];
    writeFileSync(file, 'account,balance,may owe,currency,DID\r\n');
    symlinkSync(file, link);
    expect((await ask('anna', 'balances', 'file', link)).code).toBe(0);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect(rowsIn(readFileSync(file))).toHaveLength(2 * NAMES.length);
  });

  it.each([
    [['from', '31.12.2026'], /from: expected a day such as 2026-12-31 .*got "31\.12\.2026"/],
    [['to', '2026-02-30'], /there is no day 2026-02-30/],
    [['from', '2026-12-02', 'to', '2026-12-01'], /2026-12-01 is earlier than 2026-12-02/],
  ])('refuses %j', async (words, reason) => {
    expect(await ask('anna', 'history', ...words)).toEqual(refusal(64, 'usage', reason));
  });
});

describe('a list of payments', () => {
  interface Paid {
    ids: string[];
    payments: { paid: string | null }[];
  }
  const pay = async (file: string, ...words: readonly string[]) =>
    (JSON.parse((await ask('ben', 'pay', 'from', file, ...words, 'json')).out).result as Paid).ids
      .length;

  it('is paid once, goes on after an interruption, and is paid again if that is meant', async () => {
    const heading = ['to', 'amount', 'memo'];
    const rows = [
      ['anna', '1,50', 'rent'],
      ['cem', '2', ''],
      ['cem', '2', ''],
    ];
    const file = saveList('again', [heading, ...rows], ';');
    expect(await pay(file, 'dry')).toBe(0);
    expect((await ask('ben', 'pay', 'cem', '2')).code).toBe(0);
    const rest = resultOf(await ask('ben', 'pay', 'from', file, 'dry', 'json'));
    expect(rest).toMatchObject({ totals: [{ count: 2, sum: '3.50' }] });
    expect(await pay(file)).toBe(2);
    expect(await pay(file)).toBe(0);
    expect(await ask('ben', 'pay', 'from', file)).toEqual({
      code: 0,
      out: expect.stringMatching(/paid already[^]*nothing is left/),
      err: expect.stringMatching(/^paid_already: nothing is paid/),
    });
    const { out } = await ask('ben', 'pay', 'from', file, 'json');
    expect(JSON.parse(out).result).toMatchObject({ ids: [], skipped: 3 });
    expect(await pay(file, 'anyway')).toBe(3);
  });

  it('pays nothing if one line is wrong, and names each', async () => {
    const before = (await ask('ben', 'balances')).out;
    const file = saveList('wrong', [
      ['amount', 'to'],
      ['1', 'cem'],
      ['1', 'nobody'],
      ['x', 'cem'],
      ['1', 'ben'],
    ]);
    const { code, err, out } = await ask('ben', 'pay', 'from', file);
    expect({ code, out }).toEqual({ code: 1, out: '' });
    expect(err).toMatch(
      /^list_wrong: nothing is paid: 3 lines .*\n {2}line 3: .*"nobody"\n {2}line 4: .*"x"\n {2}line 5: .*itself/,
    );
    const unsure = saveList('unsure', [
      ['to', 'amount', 'anyway'],
      ['cem', '1', 'Yes'],
      ['cem', '1', 'no'],
    ]);
    expect((await ask('ben', 'pay', 'from', unsure)).err).toMatch(
      /1 line .*\n {2}line 3: anyway: expected "yes" or an empty cell\n$/,
    );
    const much = saveList('much', [
      ['to', 'amount'],
      ['cem', '90'],
      ['anna', '90'],
    ]);
    expect(await ask('ben', 'pay', 'from', much)).toEqual(refusal(1, 'over_limit', /all together/));
    const strange = saveList('strange', [
      ['to', 'amount', 'curency'],
      ['cem', '1', 'eur'],
    ]);
    expect(await ask('ben', 'pay', 'from', strange)).toEqual(
      refusal(1, 'list_wrong', /"curency"; did you mean "currency"/),
    );
    expect(await ask('ben', 'pay', 'from', join(root, 'none.csv'))).toEqual(
      refusal(1, 'list_wrong', /there is no such file/),
    );
    const split = saveList('split', [
      ['to', 'amount'],
      ['cem', '1', '50'],
    ]);
    expect(await ask('ben', 'pay', 'from', split)).toEqual(
      refusal(1, 'list_wrong', /line 2: "50" is behind the last column/),
    );
    const stranger = resultOf<{ did: string }>(
      await inProcess('init', 'data', temporary(), 'json'),
    ).did;
    const alike = saveList('alike', [
      ['to', 'amount'],
      [stranger, '1'],
      [similarTo(stranger), '1'],
    ]);
    expect((await ask('ben', 'pay', 'from', alike)).err).toMatch(
      /2 lines .*\n {2}line 2: .*is no member.*\n {2}line 3: .*only a character or two differ/,
    );
    expect((await ask('ben', 'balances')).out).toBe(before);
  });
});

it('a dispute about an entry that gave its filer something says so, and how it ends', async () => {
  const { id } = resultOf<{ id: string }>(await ask('anna', 'pay', 'lea', '3', 'json'));
  const entry = id.slice(0, 16);
  await carry('anna', 'lea');
  expect((await ask('lea', 'dispute', entry, 'reason', 'too much')).code).toBe(0);
  const disputes = async () => (await ask('lea', 'disputes')).out;
  const way = `entry ${entry} gave lea 3.00 hours. To give it back, type: npm run node refund ${entry} data \\S+`;
  expect(await disputes()).toMatch(
    new RegExp(`open +lea +${entry} +nothing +0.00 +hours +too much\n${way}\n`),
  );
  expect((await ask('lea', 'pay', 'anna', '1', 'refunds', entry)).code).toBe(0);
  const rest = `pay anna 2.00 hours refunds ${entry}`;
  expect(await ask('lea', 'refund', entry)).toEqual(
    refusal(
      1,
      'refunded_already',
      new RegExp(`1\\.00 of 3\\.00 hours is given back.*${rest} data \\S+\n`),
    ),
  );
  expect((await ask('lea', ...rest.split(' '))).code).toBe(0);
  expect(await disputes()).toMatch(
    new RegExp(`given back +lea +${entry} +nothing +0.00 +hours +too much\n$`),
  );
  expect((await ask('lea', 'history')).out).toMatch(
    new RegExp(` -2\\.00 .* to anna .* gives back ${id.slice(0, 8)}; unconfirmed\n`),
  );
});

it('nobody gives back what the stewards have moved already, unless that is meant', async () => {
  const { id } = resultOf<{ id: string }>(await ask('cem', 'pay', 'anna', '4', 'json'));
  const disputed = resultOf<{ id: string }>(
    await ask('cem', 'dispute', id, 'reason', 'never came', 'json'),
  );
  await carry('cem', 'anna');
  const ruling = ['from', 'anna', 'to', 'cem', 'amount', '4', 'reason', 'she did not come'];
  resultOf(await ask('anna', 'council', 'propose', 'ruling', disputed.id, ...ruling, 'json'));
  const moved = /the stewards have decided .*anna -4\.00.*"anyway"/;
  expect(await ask('anna', 'refund', id)).toEqual(refusal(1, 'ruled_already', moved));
  expect((await ask('anna', 'refund', id, 'anyway')).out).toMatch(/^you gave cem 4\.00 hours back/);
});

it('a list that is typed in two terminals at once is paid once', async () => {
  const [{ directory }] = await twoHomes();
  await runIn(today, directory);
  const file = saveList('twice', [
    ['to', 'amount', 'no'],
    ...Array.from({ length: 900 }, (_, at) => ['bob', '0.01', String(at)]),
  ]);
  const words = ['node', 'pay', 'from', file, 'data', directory, 'json'];
  const both = await Promise.all([run(words), run(words)]);
  const ids = both.flatMap((ran) => JSON.parse(ran.out).result.ids);
  expect(new Set(ids).size).toBe(900);
  expect(ids).toHaveLength(900);
  const again = await inProcess('pay', 'bob', '0.01', 'data', directory);
  expect(again.out).toMatch(
    /\nyou paid bob the same \d+ seconds? ago: entry .* npm run node refund [0-9a-f]{16}\n/,
  );
});

it('a list is paid to its end if nobody reads the answer', async () => {
  const [{ directory }] = await twoHomes();
  const rows = Array.from({ length: 250 }, () => ['bob', '0.10']);
  const { child, ended } = start([
    'node',
    'pay',
    'from',
    saveList('unread', [['to', 'amount'], ...rows]),
    'data',
    directory,
  ]);
  child.stdout!.destroy();
  expect(await ended).toMatchObject({
    code: 0,
    err: expect.stringMatching(/^warning: 250 payments are signed and stored here.*EPIPE/),
  });
  expect((await inProcess('balances', 'data', directory)).out).toMatch(/^bob +\+25\.00/m);
});

it('a batch ends at its first refusal, and signs nothing after a payment of another command', async () => {
  const [home] = await twoHomes();
  const payments = ['1', '2', '9000', '3'].map((amount) => ({ to: 'bob', amount }));
  const batch = (signed: number) => askNode(home, 'ledger.pay.list', { payments, signed });
  expect(await batch(0)).toMatchObject({
    value: { ids: { length: 2 }, refusal: { status: 'over_limit' } },
  });
  expect(await batch(0)).toMatchObject({ value: { ids: [], refusal: { status: 'paid_already' } } });
});
