/** Whether a line of a list is new, paid or doubtful. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Earlier } from '#reference/operations/payments/earlier.ts';
import { matchLines, tagsOf, type Line } from '#reference/operations/payments/list/match.ts';

type Row = string | (Partial<Line> & { memo: string });

const lineOf = (row: Row): Line => ({
  transfers: ['hours bob 1'],
  unread: [],
  settled: undefined,
  ...(typeof row === 'string' ? { memo: row } : row),
});
const dated = (memo: string, day: string, more?: Partial<Line>): Row => ({
  memo,
  unread: [['date', day]],
  ...more,
});

const HOUR_MS = 3_600_000;
const WEEK_HOURS = 7 * 24;
const answered = (settled: Line['settled'], memo = 'shop'): Row => ({ memo, settled });

/** The payments and tags of one member. */
const createBooks = () => {
  const stored = new Map<RecordId, readonly string[]>();
  const tags = { get: (id: RecordId) => stored.get(id) ?? [], set: () => Promise.resolve() };
  const payments: Earlier[] = [];
  let now = 0;
  const match = (rows: readonly Row[], title = '') => {
    const aged = payments.map((each) => ({ ...each, ageMs: now - each.timestamp }));
    return matchLines(rows.map(lineOf), title, aged, tags);
  };
  return {
    match,
    payments,
    wait: (hours: number) => void (now += hours * HOUR_MS),
    states: (rows: readonly Row[], title = '') => match(rows, title).map(({ state }) => state),
    /** Stores the answers, and pays the first `count` new lines. */
    pay(rows: readonly Row[], title = '', count = Infinity) {
      for (const [at, each] of match(rows, title).entries()) {
        if (each.state === 'paid' && each.tag) {
          stored.set(each.earlier.id, [...tagsOf(tags, each.earlier), each.tag]);
        }
        if (each.state !== 'new' || count-- <= 0) continue;
        const { memo, transfers } = lineOf(rows[at]!);
        const id = String(payments.length) as RecordId;
        payments.push({ id, timestamp: now, transfer: transfers[0]!, memo, isGivenBack: false });
        if (each.tag) stored.set(id, [each.tag]);
      }
    },
  };
};

const after = (paid: readonly Row[], rows: readonly Row[], hours = 0) => {
  const books = createBooks();
  books.pay(paid);
  books.wait(hours);
  return books.states(rows);
};
const bothWays = (one: string, other: string, hours = 0) => [
  ...after([one], [other], hours),
  ...after([other], [one], hours),
];

it.each([
  ['Bäcker\u00A0 Jörg', 'Ba\u0308cker Jo\u0308rg'],
  ['two\r\nlines', 'two\nlines'],
  ['plums\r', '\u200Bplums'],
])('%j and %j look the same', (one, other) => {
  expect(bothWays(one, other)).toEqual(['paid', 'paid']);
});

// Each row has a memo, and the forms in which it is saved. Many of the forms are those of LibreOffice 7.4.
it.each([
  ['3/4', '03/04/26', '3月4日', '4-Mar', '03. Apr', '0.75', '46085'],
  ['3.4.', '03.04.26'],
  ['7.10', '7.1', '07. Okt'],
  ['Dec 3', '12/03/26', '01/12/03', '3-Dec'],
  ['3 déc.', '03/12/26'],
  ['Mai 2026', '01.05.26', 'May-26', '2026-05'],
  ['Monday, December 7th, 2026', '12/07/26', '46363'],
  ['2026-3-11', '2026-03-11', '11.03.2026', '3/11/2026'],
  ['1.2.3', '01/02/03', '2月3日'],
  ['12/1 14:30', '12/01/26 02:30 PM', '2026/12/1 14:30'],
  ['2026-12-01T14:30:15.250', '2026-12-01T14:30:15,250', '12/1/2026 14:30'],
  ['2 pm', '02:00:00 PM', '14:00:00', '0.583333333'],
  ['25:00', '25:00:00'],
  ['007', '7', "'007"],
  ['(7)', '-7'],
  ['1,000', '1', '1000'],
  ['1.234,50', '1234,5'],
  ['1e-3', '0,001', '1.00E-03'],
  ['12345678901234567', '12345678901234500', '12345678901234600'],
  ['5.555%', '5.56%', '6%', '0.05555'],
  ['$5', '$5.00', '5'],
  ['2 5/17', '2 2/7'],
  ['true', 'TRUE', 'WAHR'],
  ['7.125', '7.13'],
  ['it’s “May” – rent…', 'It\'s "May" - rent...'],
  ['=1+1', '2'],
  ['- eggs', '#NAME?'],
  ['Jörg', 'JÃ¶rg', 'J?rg', 'J\uFFFDrg'],
])('%j is doubtful beside its other spellings', (memo, ...saved) => {
  for (const hours of [0, 400 * 24]) {
    expect(
      saved.filter((other) => bothWays(memo, other, hours).join() !== 'doubtful,doubtful'),
    ).toEqual([]);
  }
});

it('memos that no spreadsheet turns into each other need no question', () => {
  const memos = [
    ['2026-3-11', '2026-11-3', '2025-03-11', '2026-12-07', '14.12.2026', '12/21/26', 'Dec 28'],
    ['7.1', '7.2', '1.7', '7.13', '70', '1001', '1002', '1001-05', '3001-05', '5.4%', '5.1%'],
    ['210000000003139471430009017', '210000000003139471430009018', '14:30', '2:30', '14:31'],
    ['week 49', 'week 50', 'invoice 7', 'invoice 07', 'May 2026', 'June 2026', 'Mon 7', 'Tue 7'],
    ['Jörg', 'Jürg', 'Jorg', '李', '王', '- eggs', '- milk', ''],
  ].flat();
  const asked = memos.flatMap((memo, at) =>
    memos
      .slice(at + 1)
      .flatMap((other) => (bothWays(memo, other).join() === 'new,new' ? [] : [[memo, other]])),
  );
  expect(asked).toEqual([]);
});

it('a further column may tell two lines apart, whichever of them has it', () => {
  expect(after([dated('shop', '7')], [dated('shop', '7')])).toEqual(['paid']);
  expect(after([dated('shop', '7')], [dated('shop', '14')])).toEqual(['doubtful']);
  expect(after([dated('shop', '7')], ['shop'])).toEqual(['doubtful']);
  expect(after(['shop'], [dated('shop', '7')])).toEqual(['doubtful']);
  expect(after([dated('shop', '7')], [dated('garden', '14')])).toEqual(['new']);
  expect(after(['shop'], [{ memo: 'Shop', transfers: ['hours bob 2'] }])).toEqual(['new']);
});

it('a title tells two lists apart only if both have one', () => {
  const books = createBooks();
  books.pay(['shop'], 'week 49');
  const states = ['week 49', '', 'week 50'].flatMap((title) => books.states(['shop'], title));
  expect(states).toEqual(['paid', 'paid', 'doubtful']);
});

it('one payment answers for one line, and an equal line has it first', () => {
  expect(after(['7.1'], ['7.10', '7.1', '7.1'])).toEqual(['new', 'paid', 'new']);
  expect(after(['3/4'], ['03/04/26', '03/04/26'])).toEqual(['doubtful', 'new']);
  expect(after(['3/4'], ['03/04/26', '4-Mar'])).toEqual(['doubtful', 'doubtful']);
  const asPaid = ['03/04/26', '4-Mar'].map((memo) => ({ memo, settled: 'paid' as const }));
  expect(after(['3/4'], asPaid)).toEqual(['paid', 'doubtful']);
});

it('a list that was interrupted anywhere asks nothing, and has exactly its rest to pay', async () => {
  const row = fc
    .tuple(
      fc.constantFrom('7.1', '7.10', '3/4', '4/3', 'shop', 'Shop', ''),
      fc.constantFrom('', '7', '14'),
    )
    .map(([memo, day]) => (day === '' ? memo : dated(memo, day)));
  await fc.assert(
    fc.property(fc.array(row), fc.nat(10), fc.constantFrom('', 'May'), (rows, count, title) => {
      const books = createBooks();
      books.pay(rows, title, count);
      expect(books.states(rows, title)).toEqual(rows.map((_, at) => (at < count ? 'paid' : 'new')));
    }),
  );
});

it('answers pay each line once, wherever the list is interrupted and whatever was paid last week', async () => {
  const row = fc.record({
    memo: fc.constantFrom('7.1', '7.10', 'shop'),
    unread: fc.constantFrom<Line['unread']>([], [['no', '7']], [['no', '14']]),
  });
  const [title, answers] = [fc.constantFrom('', 'May', 'June'), fc.array(fc.boolean())];
  const list = fc.tuple(fc.array(row), title);
  await fc.assert(
    fc.property(list, list, answers, fc.nat(6), (before, [rows, title], isPaid, count) => {
      const books = createBooks();
      books.pay(...before);
      books.wait(WEEK_HOURS);
      const asked = books.states(rows, title);
      expect(asked).not.toContain('paid');
      // This is `as-paid LINES as-new all`.
      const named = rows.map((each, at) => ({
        ...each,
        settled: asked[at] === 'doubtful' && isPaid[at] ? ('paid' as const) : undefined,
      }));
      const run = (count: number) => {
        const states = books.states(named, title);
        const all = named.map((each, at) =>
          states[at] === 'doubtful' ? { ...each, settled: each.settled ?? 'new' } : each,
        );
        const isRefused = books
          .states(all, title)
          .some((state, at) => all[at]!.settled === 'paid' && state !== 'paid');
        if (!isRefused) books.pay(all, title, count);
        return !isRefused;
      };
      fc.pre(run(count));
      books.wait(11);
      expect([run(Infinity), run(Infinity)]).toEqual([true, true]);
      const due = named.filter(({ settled }) => !settled).map(({ memo }) => memo);
      const made = books.payments.slice(before[0].length).map(({ memo }) => memo);
      expect(made.toSorted()).toEqual(due.toSorted());
    }),
  );
});

it('identical lines get the newest payments first, also those to a replaced key', () => {
  const books = createBooks();
  const transfers = ['hours new-bob 1', 'hours bob 1'];
  books.pay([{ memo: 'shop', transfers }]);
  books.wait(WEEK_HOURS);
  books.pay([answered('new')]);
  books.wait(13);
  expect(books.match([0, 1, 2].map(() => ({ memo: 'shop', transfers })))).toMatchObject([
    { candidates: [{ ageMs: 13 * HOUR_MS }] },
    { candidates: [{ ageMs: (WEEK_HOURS + 13) * HOUR_MS }] },
    { state: 'new' },
  ]);
});

it('a new invoice is shown beside the newest payments, and an old one beside its own', () => {
  const books = createBooks();
  for (let week = 0; week < 9; week += 1) {
    books.wait(WEEK_HOURS);
    books.pay([dated('shop', String(week), { settled: 'new' })]);
  }
  const shown = (day: string) =>
    books
      .match([dated('shop', day)])
      .flatMap((each) =>
        each.state === 'doubtful'
          ? each.candidates.map(({ id, differs }) => `${id} ${differs}`)
          : [],
      );
  expect(shown('9')).toEqual([8, 7, 6, 5, 4].map((id) => `${id} columns`));
  expect(shown('0').slice(0, 2)).toEqual(['0 null', '8 columns']);
  expect(books.states([dated('shop', '8')])).toEqual(['paid']);
});

it('a stored answer lasts only while its payment is recent', () => {
  const books = createBooks();
  books.pay(['7.10']);
  books.pay([answered('paid', '7.1')]);
  expect(books.states(['7.1'])).toEqual(['paid']);
  books.wait(12);
  expect(books.states([answered('paid', '7.1')])).toEqual(['paid']);
  books.pay([answered('paid', '7.1')]);
  expect(books.states(['7.1'])).toEqual(['doubtful']);
});

it.each([
  'eggs YYYY-Www',
  'YYYY-Www',
  'week ww YYYY',
  'YYYY-ww',
  'ww/YYYY',
  'YYYY-MM-DD',
  'DD.MM.YYYY',
  'DD.MM.YY',
  'MM/DD/YY',
  'DD Mon YY',
])('a weekly list with the memo %j asks nothing for six years', (form) => {
  const books = createBooks();
  const rows = Array.from({ length: 6 * 52 }, (_, week) => {
    const date = new Date(Date.UTC(2026, 0, 5 + 7 * week));
    const [YYYY = '', MM, DD] = date.toISOString().split(/[-T]/);
    const ww = String(Math.floor((date.getTime() - Date.parse(YYYY)) / HOUR_MS / WEEK_HOURS) + 1);
    const parts = {
      YYYY,
      YY: YYYY.slice(2),
      MM,
      DD,
      ww: ww.padStart(2, '0'),
      Mon: date.toUTCString().slice(8, 11),
    };
    return form.replace(/YYYY|YY|MM|DD|ww|Mon/g, (name) => parts[name as keyof typeof parts]!);
  });
  books.pay(rows);
  books.wait(3 * WEEK_HOURS);
  // With another column, a line lists every payment that resembles it. That must be its own only.
  const asked = books.match(rows.map((memo) => dated(memo, 'x')));
  expect(asked.filter((each) => each.state !== 'doubtful' || each.candidates.length > 1)).toEqual(
    [],
  );
});

it('a date in another order is doubtful for 20 days, and with another separator for ever', () => {
  expect(after(['05/09/27'], ['09/05/27'], 19 * 24)).toEqual(['doubtful']);
  expect(after(['05/09/27'], ['09/05/27'], 21 * 24)).toEqual(['new']);
  expect(after(['05/09/27'], ['09.05.27', '5/9/2027'], 21 * 24)).toEqual(['doubtful', 'doubtful']);
});

it('years of equal payments are each looked at a few times, not once for each line', () => {
  const payments = Array.from({ length: 10_000 }, (_, at) => ({
    id: String(at) as RecordId,
    timestamp: at,
    ageMs: WEEK_HOURS * HOUR_MS,
    transfer: 'hours bob 1',
    memo: 'shop',
    isGivenBack: false,
  }));
  let reads = 0;
  const tags = { get: () => ((reads += 1), ['0'.repeat(32)]), set: () => Promise.resolve() };
  const lines = Array.from({ length: 1_000 }, (_, at) => lineOf(dated('shop', String(at))));
  matchLines(lines, '', payments, tags);
  expect(reads).toBeLessThan(2 * payments.length);
});

it('a tag is what stores hold already, in any order of the columns', () => {
  const unread = [
    ['date', '2026-12-07'],
    ['no', '1'],
  ] as const;
  const tags = [unread, unread.toReversed()].flatMap((cells) =>
    createBooks().match([{ memo: 'shop', unread: cells }], 'Week 49'),
  );
  const expected = {
    state: 'new',
    tag: 'a8c7814efb536d7e76bdc5571b09e5c5/878a126a68038065aa52986e79d5942a',
  };
  expect(tags).toEqual([expected, expected]);
});
