/** `pay from` never guesses: it pays no line twice, skips none that is new, and asks where it cannot know. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import type { Node } from '#contracts/node.ts';
import { ask as askNode } from '#reference/daemon/ask.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { methods, runMethod } from '#reference/operations/methods.ts';
import {
  cleanUp,
  inProcess,
  refusal,
  resultOf,
  run,
  start,
  temporary,
  until,
} from '#test/support/command.ts';
import { runIn, today } from '#test/support/released-commands.ts';

afterAll(cleanUp);
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** alice, the treasurer, in a new cooperative with bob, cleo and May. */
const found = async () => {
  const root = temporary();
  const home = join(root, 'alice');
  const members = [];
  for (const name of ['bob', 'cleo', 'May']) {
    const { did } = resultOf<{ did: string }>(
      await inProcess('init', 'json', 'data', join(root, name)),
    );
    members.push(`${name}=${did}`);
  }
  const ask = (...words: string[]) => inProcess(...words, 'data', home);
  resultOf(
    await ask(
      'init',
      'network',
      'corner',
      'name',
      'alice',
      'members',
      members.join(),
      'currency',
      'hours,€',
      'json',
    ),
  );
  const save = (text: string) => {
    writeFileSync(join(root, 'list.csv'), text);
    return join(root, 'list.csv');
  };
  const pay = (text: string, ...words: string[]) => ask('pay', 'from', save(text), ...words);
  /** The number of new payments, or the lines that are doubtful, or the status. */
  const outcome = async (text: string, ...words: string[]) => {
    const { result, doubts, status } = JSON.parse((await pay(text, ...words, 'json')).out);
    return result?.ids.length ?? doubts?.map(({ line }: { line: number }) => line) ?? status;
  };
  return { root, home, ask, save, pay, outcome };
};

const week = (day: number, more = '') => `date,to,amount,memo\n2026-12-${day},bob,3,shop\n${more}`;

describe('a doubtful line', () => {
  it('stops the whole list, and stands beside its earlier payment', async () => {
    const { ask, pay, outcome } = await found();
    expect(await outcome(week(14))).toBe(1);
    const before = await ask('balances');
    const asked = await pay(week(21, '2026-12-22,cleo,4,cleaning'));
    expect(asked).toMatchObject({ code: 1, out: '' });
    expect(asked.err).toMatch(
      /^list_doubtful: nothing is paid: 1 line .*\nline 2: 3.00 hours to bob\n +now: +"shop", date: 2026-12-21\n +earlier: "shop", paid 0 minutes ago \(2\d{3}-.*entry [0-9a-f]{8}, other columns or title\n[^]*as-new 2.*\n.*as-paid 2.*\n.*as-new all.*\n.*as-paid all/,
    );
    const earlier = [
      {
        id: expect.any(String),
        timestamp: expect.any(Number),
        memo: 'shop',
        isGivenBack: false,
        ageMs: expect.any(Number),
        differs: 'columns',
      },
    ];
    expect(JSON.parse((await pay(week(21), 'dry', 'json')).out).doubts).toEqual([
      {
        line: 2,
        to: 'bob',
        did: expect.any(String),
        amount: '3.00',
        currency: 'hours',
        memo: 'shop',
        earlier,
      },
    ]);
    expect(await ask('balances')).toEqual(before);
  });

  it('is paid after "as-new", and only once', async () => {
    const { pay, outcome } = await found();
    await pay(week(14));
    expect(await outcome(week(21), 'as-new', '2')).toBe(1);
    expect(await outcome(week(21), 'as-new', 'all')).toBe(0);
    expect((await pay(week(21), 'as-new', '2')).err).toMatch(
      /"as-new" pays no line that equals .*line 2/,
    );
    expect([await outcome(week(21)), await outcome(week(14))]).toEqual([0, 0]);
    // Either payment may be that of a third line.
    expect((await pay(week(28))).err.match(/^ +earlier: /gm)).toHaveLength(2);
  });

  it('is skipped after "as-paid", and neither file asks again', async () => {
    const { pay, outcome } = await found();
    const typed = 'to,amount,memo\nbob,1,3/4\nbob,2,7.10\n';
    const saved = 'to,amount,memo\nbob,1,03/04/26\nbob,2,7.1\ncleo,5,honey\n';
    await pay(typed);
    await pay(saved, 'as-paid', 'all', 'dry');
    expect(await outcome(saved)).toEqual([2, 3]);
    expect(await outcome(saved, 'as-paid', '2')).toEqual([3]);
    expect(await outcome(saved, 'as-paid', '2-3')).toBe(1);
    expect([await outcome(saved), await outcome(typed)]).toEqual([0, 0]);
  });

  it('stays paid beside the line whose payment "as-paid" has taken for it', async () => {
    const { pay, outcome } = await found();
    await pay(week(14));
    await pay(week(21), 'as-new', 'all');
    const saved = '12/14/26,bob,3,shop\n';
    await pay(`date,to,amount,memo\n${saved}`, 'as-paid', 'all');
    expect(await outcome(week(21, saved))).toBe(0);
  });

  it('cannot be called paid if its payment answers for another line', async () => {
    const { pay, outcome } = await found();
    await pay(week(14));
    const grown = 'date,to,amount,memo\n12/14/26,bob,3,shop\n12/21/26,bob,3,shop\n';
    expect((await pay(grown, 'as-paid', 'all')).err).toMatch(/line 3: no earlier payment is left/);
    expect(await outcome('to,amount\ncleo,1', 'as-paid', '2')).toBe('list_wrong');
    expect(await outcome(grown, 'as-paid', '2', 'as-new', 'all')).toBe(1);
    expect(await outcome(grown)).toBe(0);
  });

  it.each([
    [['as-new', 'x'], /expected "all", or lines such as 2,5-9/],
    [['new', '2'], /did you mean "as-new"/],
    [['as-paid'], /needs a value \(LINES\), but "data" is an option\n/],
    [['as-paid', '1'], /the list has no payment in line 1/],
    [['as-new', '2', 'as-paid', '1-2'], /both name line 2/],
    [['as-new', 'all', 'as-paid', 'all'], /both name all lines/],
    [['as-paid', '2', 'anyway'], /"anyway" pays every line/],
  ])('is not answered by %j', async (words, reason) => {
    const { pay } = await found();
    expect(await pay(week(14), ...words)).toEqual(refusal(64, 'usage', reason));
  });

  it('stops a program that knows no doubts, and gives one that does the right `once`', async () => {
    const { home, pay } = await found();
    await pay(week(14));
    const shop = { to: 'bob', amount: '3', memo: 'shop' };
    const check = (more: object) =>
      askNode(homeAt(home), 'ledger.pay.check', { payments: [{ ...shop, ...more }], days: 20 });
    expect(await check({})).toMatchObject({ value: { wrong: [{ index: 0 }], payments: [] } });
    expect(await check({ settled: 'new' })).toMatchObject({
      value: { payments: [{ paid: null, nth: 2 }] },
    });
  });
});

describe('a list that was paid before', () => {
  const wait = (hours: number) => vi.setSystemTime(Date.now() + hours * 3_600_000);
  const WEEK_HOURS = 7 * 24;
  const SHOP = 'to,amount,memo\nbob,1,shop\n';
  /** More identical lines than one batch holds. */
  const LONG = `to,amount,memo\n${'bob,0.01,shop\n'.repeat(210)}`;

  /** Calls `act` after the next batch of payments. */
  const afterBatch = (act: (node: Node) => unknown) => {
    const method = methods['ledger.pay.list'];
    const { run } = method;
    vi.spyOn(method, 'run').mockImplementationOnce(async (node, params) => {
      const answer = await run(node, params);
      await act(node);
      return answer;
    });
  };
  const interrupt = () => afterBatch(() => process.listeners('SIGINT').at(-1)!('SIGINT'));

  it('is skipped for 12 hours, and doubtful ever after, also for a program', async () => {
    const { home, pay, outcome } = await found();
    await pay(SHOP);
    wait(11 + 59 / 60);
    expect([await outcome(SHOP), await outcome(SHOP, 'as-new', '2')]).toEqual([0, 0]);
    for (const [hours, age] of [
      [2 / 60, '12 hours'],
      [156, '7 days'],
      [14 * 24, '21 days'],
      [379 * 24, '400 days'],
    ] as const) {
      wait(hours);
      const err = expect.stringContaining(`line 2: the same was paid ${age} ago\n`);
      expect(await pay(SHOP)).toEqual({ code: 1, out: '', err });
    }
    for (const more of [{}, { days: 20 }]) {
      const params = { payments: [{ to: 'bob', amount: '1', memo: 'shop' }], ...more };
      expect(await askNode(homeAt(home), 'ledger.pay.check', params)).toMatchObject({
        value: { wrong: [{ index: 0 }], payments: [] },
      });
    }
    expect(await outcome(`${SHOP}cleo,1,shop`, 'as-paid', '2')).toBe(1);
    expect(await outcome(SHOP)).toEqual([2]);
    expect([await outcome(SHOP, 'as-new', '2'), await outcome(SHOP, 'as-new', '2')]).toEqual([
      1, 0,
    ]);
    expect(await outcome(SHOP, 'anyway')).toBe(1);
  });

  it('stops a process a day later', async () => {
    const { home, pay, save } = await found();
    await pay(SHOP);
    const env = {
      NODE_OPTIONS: '--import=data:text/javascript,Date.now=(now=>()=>now()+864e5)(Date.now)',
    };
    const { code, err } = await run(['node', 'pay', 'from', save(SHOP), 'data', home], { env });
    expect({ code, err }).toEqual({
      code: 1,
      err: expect.stringMatching(/^list_doubtful[^]*24 hours ago/),
    });
  });

  it('is paid each week after "as-new all", also with interruptions', async () => {
    const { ask, pay, outcome } = await found();
    await pay(LONG);
    wait(WEEK_HOURS);
    interrupt();
    expect((await pay(LONG, 'as-new', 'all')).err).toMatch(/200 of 210 are paid.* within 12 hours/);
    wait(11);
    expect([await outcome(LONG, 'as-new', 'all'), await outcome(LONG, 'as-new', 'all')]).toEqual([
      10, 0,
    ]);

    wait(WEEK_HOURS);
    interrupt();
    await pay(LONG, 'as-new', 'all');
    wait(13);
    expect((await pay(LONG)).err.split('\n').slice(-11, -8)).toEqual([
      'Nothing is paid, because:',
      '  lines 2-201: the same was paid 13 hours ago',
      '  lines 202-211: the same was paid 8 days ago',
    ]);
    const answer = ['as-paid', '2-201', 'as-new', 'all'];
    expect([await outcome(LONG, ...answer), await outcome(LONG, ...answer)]).toEqual([10, 0]);
    expect((await ask('balances')).out).toMatch(/^bob +\+6\.30/m);
  });

  it.each([
    ['at once', 0],
    ['after a sleep of 13 hours', 13],
    ['after the clock was set back', -13],
  ])('keeps its answers if another command pays one of its lines %s', async (_, hours) => {
    const { ask, pay, outcome } = await found();
    await pay(LONG);
    wait(WEEK_HOURS);
    afterBatch((node) => {
      wait(hours);
      return runMethod(node, 'ledger.pay', { to: 'bob', amount: '0.01', memo: 'shop' });
    });
    expect(await outcome(LONG, 'as-new', 'all')).toBe(209);
    expect((await ask('balances')).out).toMatch(/^bob +\+4\.20/m);
  });

  it('needs line numbers if its payment is dated in the future', async () => {
    const { pay, outcome } = await found();
    wait(WEEK_HOURS);
    await pay(SHOP);
    vi.useRealTimers();
    const { err } = await pay(SHOP, 'as-new', 'all');
    expect(err).toMatch(/line 2: the same was paid at an unknown time\n.*needs line numbers/);
    expect([await outcome(SHOP, 'as-paid', 'all'), await outcome(SHOP, 'as-new', '2')]).toEqual([
      0, 1,
    ]);
  });

  it('is doubtful if the clock is certainly behind, because the time stands still', async () => {
    const { pay, outcome } = await found();
    vi.setSystemTime('2001-01-01');
    expect(await outcome(SHOP)).toBe(1);
    wait(WEEK_HOURS);
    expect((await pay(SHOP)).err).toMatch(/^list_doubtful[^]*at an unknown time/);
  });

  it('says that a payment was given back', async () => {
    const { root, home, ask, pay } = await found();
    const [id] = resultOf<{ ids: string[] }>(await pay(SHOP, 'json')).ids;
    const bob = (...words: string[]) => inProcess(...words, 'data', join(root, 'bob'));
    const file = join(root, 'books.jsonl');
    await bob('join', join(home, 'network.json'));
    await ask('export', file);
    await bob('import', file);
    await bob('refund', id!);
    await bob('export', `${file}.2`);
    await ask('import', `${file}.2`);
    expect((await pay(SHOP)).out).toContain('paid already, given back since');
    wait(WEEK_HOURS);
    expect((await pay(SHOP)).err).toMatch(/^list_doubtful[^]*7 days ago.*given back since/);
  });
});

describe('a list with a date column asks nothing', () => {
  it('if each week has other memos, or the sheet only grows', async () => {
    const { outcome } = await found();
    const rows = [7, 14, 21].map((day) => `2026-12-${day},bob,3,shop on ${day}/12\n`);
    for (const row of rows) expect(await outcome(`date,to,amount,memo\n${row}`)).toBe(1);
    expect(await outcome(week(14))).toBe(1);
    expect(await outcome(week(14, '2026-12-21,bob,3,shop'))).toBe(1);
    expect(
      await outcome('Title\r\nMemo;Amount;To;Date;Note\r\n shop ;3,00;Bob;2026-12-14;\r\n'),
    ).toBe(0);
  });

  it('after a backup was restored', async () => {
    const { root, ask, pay, save } = await found();
    await pay(week(14));
    const [backup, restored] = [join(root, 'alice.backup'), join(root, 'restored')];
    resultOf(await ask('backup', backup, 'json'));
    resultOf(await inProcess('restore', backup, 'json', 'data', restored));
    const { out } = await inProcess('pay', 'from', save(week(14)), 'json', 'data', restored);
    expect(JSON.parse(out).result).toMatchObject({ ids: [], skipped: 1 });
  });

  it('after the command was killed', async () => {
    const { home, ask, save, outcome } = await found();
    await runIn(today, home);
    const rows = Array.from({ length: 1_000 }, (_, at) => `${at},bob,0.01,shop\n`);
    const text = `number,to,amount,memo\n${rows.join('')}`;
    const { child, ended } = start(['node', 'pay', 'from', save(text), 'data', home]);
    await until(
      () => 'the first payment',
      async () => /^bob +\+/m.test((await ask('balances')).out) || undefined,
    );
    child.kill('SIGKILL');
    await ended;
    expect(await outcome(text)).toBeLessThan(rows.length);
    expect((await ask('balances')).out).toMatch(/^bob +\+10\.00/m);
  });
});

describe('a column that is not read', () => {
  it.each([
    ['from', 'bob', 'payer would be alice'],
    ['Paid by', 'Bob Miller', 'payer would be alice'],
    ['from', 'cleo', 'payer would be alice'],
    ['Schuldner', 'BOB', 'payer would be alice'],
    ['unit', 'EUR', 'currency would be hours'],
    ['unit', 'kg', 'currency would be hours'],
    ['in', '€', 'currency would be hours'],
    ['in', 'USD', 'currency would be hours'],
    ['per', 'minutes', 'currency would be hours'],
    ['note', 'eur', 'currency would be hours'],
    ['paid in', 'Euros', 'currency would be hours'],
    ['price', '7 eur', 'currency would be hours'],
    ['payer (see note)', 'bob', 'payer would be alice'],
    ['amount in eur', 'x', 'currency would be hours'],
  ])('is refused as %s with %s', async (column, cell, reason) => {
    const { pay } = await found();
    const { code, err } = await pay(`to,amount,${column}\nbob,1,\ncleo,7,${cell}`);
    expect(code).toBe(1);
    expect(err).toMatch(
      new RegExp(`1 line .*\n  line 3: the column .* has "${cell}", but the ${reason}\n.*"remark"`),
    );
  });

  it('must agree with the column "currency"', async () => {
    const { outcome } = await found();
    expect(await outcome('to,amount,currency,unit\nbob,1,eur,hours')).toBe('list_wrong');
    expect(await outcome('to,amount,currency,unit\nbob,1,eur,€')).toBe(1);
  });

  it('is harmless if it agrees, or is a date or a remark', async () => {
    const { pay } = await found();
    const cells = {
      from: 'Alice',
      'valid from': '14.30',
      von: 'Monday',
      bis: 'Friday',
      'unit price': '0.50 h',
      took: '90 min',
      'message from member': 'thanks',
      unit: 'hour',
      units: '3',
      name: 'cleo',
      month: 'May',
      remark: 'bob',
      'approved by': 'bob',
      place: 'shop',
    };
    const paid = await pay(
      `to;amount;${Object.keys(cells).join(';')}\ncleo;7;${Object.values(cells).join(';')}`,
    );
    expect(paid).toMatchObject({ code: 0, out: expect.stringContaining('1 payment is signed') });
    expect(paid.err).toMatch(/^warning: these columns are not read: "from", .*"place"\n$/);
  });
});

it('a quoted cell of several lines is one cell, unless a line in it pays a member', async () => {
  const { pay, outcome } = await found();
  expect(await outcome('to,amount,memo\nbob,1,"shopping:\nflour, 2, bags"')).toBe(1);
  const { err } = await pay('to,amount,memo\nbob,1,"eggs\nCleo,2,milk"');
  expect(err).toMatch(/line 2: a quotation mark is not closed, .* a payment to "Cleo"/);
});

// Later releases know tags.
