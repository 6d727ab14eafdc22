/** Answers of `node` mean what they say: exit codes, JSON, words without effect, abbreviations and advice. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { quoted } from '#reference/terminal/text.ts';
import { cleanUp, inProcess, refusal, resultOf, temporary } from '#test/support/command.ts';
import { copyAll } from '#test/support/copy.ts';

let root: string;
let bob: string;
/** A home has a space in its path. */
const at = (name: string): string => join(root, `the ${name}`);
/** A word that ends with `.jsonl` is a file in the root, whose path may have spaces. */
const wordOf = (word: string): string => (word.endsWith('.jsonl') ? join(root, word) : word);
const say = (home: string, words: string) =>
  inProcess(...words.split(' ').map(wordOf), 'data', at(home));
const ask = async <Result>(home: string, words: string): Promise<Result> =>
  resultOf(await say(home, `${words} json`));

/** Gives the records of one home to another. */
const carry = async (from: string, to: string): Promise<void> => {
  const file = `${from}.jsonl`;
  await ask(from, `export ${file}`);
  await ask(to, `import ${file}`);
};

const pay = async (words: string): Promise<string> =>
  (await ask<{ id: string }>('alice', `pay ${words}`)).id;

beforeAll(async () => {
  root = temporary();
  bob = (await ask<{ did: string }>('bob', 'init')).did;
  const carol = (await ask<{ did: string }>('carol', 'init')).did;
  const members = `members bob=${bob},carol=${carol}`;
  await ask('alice', `init network corner name alice currency hours,eur ${members}`);
  resultOf(await inProcess('join', join(at('alice'), 'network.json'), 'json', 'data', at('bob')));
});
afterAll(cleanUp);

it('an import that leaves a record out is not ok, and keeps its result', async () => {
  await pay('bob 1');
  await pay('bob 2');
  const file = join(root, 'part.jsonl');
  await ask('alice', 'export part.jsonl');
  writeFileSync(file, readFileSync(file, 'utf8').trim().split('\n').at(-1)!);
  const { code, out } = await say('bob', 'import part.jsonl json');
  expect([code, JSON.parse(out)]).toMatchObject([
    1,
    { ok: false, status: 'import_incomplete', result: { offered: 1, taken: 0 } },
  ]);
});

it('a dispute is in the JSON in any currency, and ends when all is given back', async () => {
  const entry = await pay('bob 3 eur');
  await carry('alice', 'bob');
  await ask('bob', `dispute ${entry} reason mistake`);
  const seen = async (home: string) => {
    const { others } = JSON.parse((await say(home, 'disputes json')).out) as {
      others: { state: string }[];
    };
    const history = await ask<{ others: { entries: { disputed: boolean }[] }[] }>(home, 'history');
    return [others.map(({ state }) => state), history.others[0]!.entries[0]!.disputed];
  };
  await ask('bob', `pay alice 1 eur refunds ${entry}`);
  expect(await seen('bob')).toEqual([['open'], true]);
  await ask('bob', `pay carol 2 eur refunds ${entry}`);
  expect(await seen('bob')).toEqual([['open'], true]);
  await ask('bob', `pay alice 2 eur refunds ${entry}`);
  await carry('bob', 'alice');
  for (const home of ['bob', 'alice']) expect(await seen(home)).toEqual([['settled'], false]);
});

it('the JSON of balances has the accounts of every currency', async () => {
  const { others } = await ask<{ others: unknown[] }>('alice', 'balances');
  const { others: _, ...euros } = await ask<{ others: unknown[] }>('alice', 'balances eur');
  expect(others).toEqual([euros]);
});

it('the JSON of a history has the rulings of its table', async () => {
  const entry = await pay('bob 4');
  const { id } = await ask<{ id: string }>('alice', `dispute ${entry} reason half`);
  await ask('alice', `council propose ruling ${id} from bob to alice amount 2 reason half`);
  type History = { entries: { kind: string }[]; rulings: { change: string }[] };
  const { entries, rulings } = await ask<History>('alice', 'history');
  expect(entries.map(({ kind }) => kind)).not.toContain('ruling');
  expect(rulings).toMatchObject([{ change: '+2.00' }]);
  expect((await ask<History>('alice', 'history limit 1')).rulings).toEqual([]);
});

it('a beginning that is too short pays nobody and signs nothing', async () => {
  const tooShort = (status: string) => refusal(1, status, /too short/);
  expect(await say('alice', `pay ${bob.slice(0, 19)} 5`)).toEqual(tooShort('person_ambiguous'));
  await pay(`...${bob.slice(-8)} 6`);
  const entry = await pay(`${bob.slice(0, 20)} 5`);
  await carry('alice', 'bob');
  expect(await say('bob', `refund ${entry.slice(0, 5)}`)).toEqual(tooShort('entry_ambiguous'));
  await ask('bob', `refund ${entry.slice(0, 6)}`);
});

it.each([
  ['balances json json', 'json'],
  ['ledger merge-report currency eur', 'currency'],
  ['council status amount 5', 'amount'],
  ['trust of bob days 3', 'days'],
  ['council propose grant bob baseline 200 reason why', 'reason'],
])('%s goes on with a warning', async (words, idle) => {
  const { code, err } = await say('alice', words);
  expect([code, err]).toEqual([
    0,
    expect.stringMatching(`^warning: "${idle}" has no effect .*\n$`),
  ]);
});

it.each(['grant bob amount 500', 'stewards alice quorum 1 until 9', 'checkpoint until 3'])(
  'propose %s is refused, because something else would be signed',
  async (words) => {
    const refused = refusal(64, 'usage', /nothing is signed/);
    expect(await say('alice', `council propose ${words}`)).toEqual(refused);
  },
);

it('advice names the data directory, and a memo stays as it was written', async () => {
  const memo = 'npm run node status';
  await inProcess('pay', 'bob', '7', 'memo', memo, 'data', at('alice'));
  expect((await say('alice', 'history')).out).toContain(` ${memo}  unconfirmed\n`);
  const data = `data ${quoted(at('alice'))}`;
  expect((await say('alice', 'balances')).out).toContain(`npm run node balances eur ${data}\n`);
  expect((await say('alice', 'freeze')).err).toContain(`npm run node freeze account ${data}\n`);
});

it('a fork in another currency than the first is listed', async () => {
  copyAll(at('bob'), at('twin'));
  await ask('twin', 'claim anyway');
  for (const home of ['bob', 'twin']) {
    await ask(home, `pay alice 1 eur memo ${home}`);
    await carry(home, 'alice');
  }
  expect((await say('alice', 'ledger conflicts')).out).toMatch(/^bob in ledger:eur, /);
  const answer: unknown = JSON.parse((await say('alice', 'ledger conflicts json')).out);
  expect(answer).toMatchObject({ result: [], others: [{ topic: 'ledger:eur' }] });
});
