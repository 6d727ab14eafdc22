/** A list of payments as people and their programs save it: read like the clean one, or refused with its line. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readList, type Listed } from '#reference/commands/node/payments/list/read.ts';
import { cleanUp, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

const file = join(temporary(), 'list.csv');
const read = async (text: string) => {
  writeFileSync(file, text);
  const list = await readList(file);
  return list.ok ? list.value.payments : list.reason.replace(`${file}: `, '');
};
const cellsOf = async (text: string) => {
  const payments = await read(text);
  return typeof payments === 'string' ? payments : payments.map(({ cells }) => cells);
};

it.each([
  ['mixed line ends', 'to,amount,memo\nbob,2.50,eggs\r\nann,4,\r'],
  [
    'a title and empty lines',
    '\n"May, 2026\n,,\nsep=;\n\nTo;Amount;Memo\n;;\nbob;2,50;eggs\n\nann;4\n',
  ],
  ['spaces around cells', ' to , amount , memo \n bob\u200B , 2.50 , "eggs" \n\u00A0ann, 4'],
  ['tabs and an empty first cell', 'memo\tto\tamount\neggs\tbob\t2,50\n\tann\t4'],
  ['further columns', 'No,"date; or, so",to,amount,memo,\n1,1.5.,bob,"2,50",eggs,\n2,,ann,4,,'],
  ['a fence of Markdown', '```csv\nto,amount,memo\nbob,2.50,eggs\nann,4\n```'],
  ['a joined file', 'to,amount,memo,\nbob,2.50,eggs\n\uFEFF"To","Amounts","Memo"\nann,4'],
  ['a wrapped heading', 'to,"date of\nwork",amount,memo,"my\nnote"\nbob,,2.50,eggs\nann,,4'],
  ['its heading twice', 'to,amount,memo\nbob,2.50,eggs\nto,amount,memo\nann,4'],
])('with %s is read like the clean one', async (_, text) => {
  expect(await cellsOf(text)).toEqual([
    { to: 'bob', amount: '2.50', memo: 'eggs' },
    { to: 'ann', amount: '4' },
  ]);
});

it.each([
  ['to;amount\nbob;1.234,50\nann;1 234,5', ['1234.50', '1234.5']],
  ['to,amount\nbob,"1,234.50"\nann,1.250', ['1234.50', '1.250']],
  ['to;amount\nbob;1,250\nann;0,125', ['1.250', '0.125']],
  ['to,amount,memo\nbob,2,"50"\nann,3,2026', ['2', '3']],
  ['to,amount,memo\nbob,2,50\nann,3.25,51', ['2', '3.25']],
])('%j has the amounts %j', async (text, amounts) => {
  expect(await cellsOf(text)).toMatchObject(amounts.map((amount) => ({ amount })));
});

it('counts the lines of the file, also behind a cell of several lines', async () => {
  expect(await read('May\r\nto,amount,memo\r\n\r\nbob,1,"a\r\nb"\r\nann,2,5" nails')).toMatchObject(
    [
      { line: 4, cells: { to: 'bob', amount: '1', memo: 'a\nb' } },
      { line: 6, cells: { to: 'ann', amount: '2', memo: '5" nails' } },
    ],
  );
});

it.each([
  ['to,amount,memo\nbob,4.25,mending\nbob,2,50', /^line 3: 2,50 can be one amount or two cells/],
  ['to,amount,date\nbob,1,000', /^line 2: 1,000 can be/],
  ['to,amount,memo,date\nbob,1,234.50,rent', /^line 2: 1,234.50 can be/],
  ['to;amount\nbob;1.250', /^line 2: 1.250 can be read in two ways/],
  ['to;amount\nbob;2,50\nann;1.250', /^line 3: 1.250 can be read in two ways/],
  ['to;amount\nbob;2,50\ncem;2.50\nann;1,250', /^line 4: 1,250 can be read in two ways/],
  ['to,amount,memo\nbob,2,eggs, milk', /^line 2: "milk" is behind the last column/],
  ['to,amount,\nbob,2,eur', /^line 2: "eur" is in a column without a name/],
  ['ann,3\nto,amount\nzoe,4', /^line 1 stands above the heading, which is in line 2/],
  ['to,amount,memo\nann,1,a\n\nbob,1,"eggs\nann,2,milk', /^line 4: a quotation mark/],
  ['to,amount,memo\nbob,1,a\nto,amount,currency\nann,7,eur', /^line 3 is a second heading/],
  ['to,amount,memo\nbob,1,a\n\n\uFEFF"Memo","To","Amount"\nb,ann,7', /^line 4 is a second heading/],
  ['to,amount,memo\nbob,1,a\nto;amount;memo\nann;7;b', /^line 3 is a second heading/],
  ['to,amount\nbob,1\nfrom,to,amount\nbob,ann,7', /^line 3 is a second heading/],
  ['to,amount,memo\nbob,1,1.23457E+11', /^line 2: a spreadsheet has rounded/],
  ['to,amount,Amount\nbob,1,2', /^line 1 names "amount" twice/],
  ['to,amount,refunds\nbob,1,abcdef12', /^line 1: a list cannot have refunds/],
  ['Name;Betrag\nbob;1', /^a heading has to name the columns/],
  ['to,amount\n,\n', /^it has no payment/],
])('%j is refused with the cause', async (text, cause) => {
  expect(await read(text)).toMatch(cause);
});

it.each([
  ['to,amount,memo\nbob,1,"eggs\nann,2,milk"', 'ann'],
  ['to,amount,memo\nbob,1,"shopping:\nflour, 2, bags"', 'flour'],
  ['to;amount;memo\nbob;2;"pipe\nann;1 000,50;pipe 3"', 'ann'],
  ['to,memo,amount\nbob,",2\nann,",3', 'ann'],
  ['memo,to,amount\n"eggs,bob,1\nmilk",ann,2', 'bob'],
  ['to,memo,amount\nbob,"thanks\nann, cem",2', undefined],
])('%j has an inner line that may pay %s', async (text, payee) => {
  const [{ inner }] = (await read(text)) as readonly [Listed];
  expect([...new Set(inner)]).toEqual(payee ? [payee] : []);
});

it('loses no row to a stray quotation mark in its heading', async () => {
  expect(await cellsOf('to,amount,size 5"\nbob,2,6"\nann,4')).toHaveLength(2);
});

it('is refused past its limits', async () => {
  const columns = Array.from({ length: 100_000 }, (_, column) => `c${column}`);
  expect(await read(`to,amount,${columns.join()}\nbob,1`)).toMatch(
    /^line 1 has more than 1000 col/,
  );
  expect(await read(`to,amount\n${'bob,1\n'.repeat(10_001)}`)).toMatch(/more than 10000 lines/);
});
