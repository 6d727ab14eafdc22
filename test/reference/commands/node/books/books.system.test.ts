/**
 * An export brings the books back: a grant by certificate, an entry that needs it, and a fork that the
 * stewards decided against its smaller id. Without the council's records none of the three counts.
 */
import { copyFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Genesis } from '#contracts/genesis.ts';
import { createRandom } from '#reference/sim/random.ts';
import {
  cleanUp,
  inProcess,
  refusal,
  resultOf,
  temporary,
  type Ran,
} from '#test/support/command.ts';

const root = temporary();
const homeOf = (who: string): string => join(root, who);
const say = (who: string, ...words: readonly string[]): Promise<Ran> =>
  inProcess(...words, 'data', homeOf(who));
const ask = async <Result>(who: string, ...words: readonly string[]): Promise<Result> =>
  resultOf<Result>(await say(who, ...words, 'json'));

interface Balances {
  readonly accounts: readonly { readonly name: string; readonly balance: string }[];
}
const balancesAt = async (who: string) => {
  const { accounts } = await ask<Balances>(who, 'balances');
  return Object.fromEntries(accounts.map(({ name, balance }) => [name.slice(0, 8), balance]));
};

/** Everything that one home holds, as another reads it. */
const carry = async (from: string, to: string): Promise<void> => {
  const file = join(root, `${from}.jsonl`);
  await ask(from, 'export', file);
  await ask(to, 'import', file);
};

let readers = 0;
/** A fresh directory with a key of its own. */
const newReader = async (): Promise<string> => {
  const who = `reader-${readers++}`;
  await ask(who, 'join', join(homeOf('anna'), 'network.json'));
  return who;
};

interface Imported {
  readonly offered: number;
  readonly taken: number;
}

let lines: readonly string[] = [];
/** The balances in anna's home, before and after the fork was decided. */
let undecided: Awaited<ReturnType<typeof balancesAt>> = {};
let wanted: typeof undecided = {};
/** What Ben paid by the record that was decided for. */
let decided = '';

beforeAll(async () => {
  const { did: ben } = await ask<{ did: string }>('ben', 'init');
  const { did: dana } = await ask<{ did: string }>('dana', 'init');
  await ask('anna', 'init', 'network', 'garden', 'name', 'anna', 'members', `ben=${ben}`);
  for (const who of ['ben', 'dana']) await ask(who, 'join', join(homeOf('anna'), 'network.json'));
  await ask('anna', 'council', 'propose', 'grant', dana, 'baseline', '20');
  await carry('anna', 'dana');

  // Ben signs three first records, in copies of one home. Two prove the fork; Dana's entry rests on the third.
  const copies = await Promise.all(
    ['2', '4', '6'].map(async (amount) => {
      const copy = `ben-${amount}`;
      cpSync(homeOf('ben'), homeOf(copy), { recursive: true });
      await ask(copy, 'claim', 'anyway');
      return { copy, ...(await ask<{ id: string }>(copy, 'pay', 'anna', amount)) };
    }),
  );
  const [largest, ...others] = copies.sort((a, b) => (a.id < b.id ? 1 : -1));
  await carry(largest!.copy, 'dana');
  await ask('dana', 'pay', 'anna', '15');
  for (const who of ['dana', ...others.map(({ copy }) => copy)]) await carry(who, 'anna');
  undecided = await balancesAt('anna');
  await ask('anna', 'council', 'propose', 'checkpoint', 'deciding', largest!.id);
  wanted = await balancesAt('anna');
  decided = `-${largest!.copy.slice(-1)}.00`;
  lines = (await say('anna', 'export')).out.trimEnd().split('\n');
});

afterAll(cleanUp);

/** Files that mean the same as the export. */
const copies: { readonly [what: string]: () => string | Uint8Array } = {
  'as it is': () => `${lines.join('\n')}\n`,
  'backwards, without an end': () => lines.toReversed().join('\n'),
  shuffled: () => createRandom('books').shuffle(lines).join('\n'),
  'twice, with Windows line ends and empty lines': () =>
    `\ufeff${[...lines, ...lines].join('\r\n\r\n  \r\n')}`,
  'in UTF-16': () => Buffer.from(`\ufeff${lines.join('\r\n')}`, 'utf16le'),
  compressed: () => gzipSync(lines.join('\n')),
};

describe('an export of a grant, an entry by it and a decided fork', () => {
  it('was worth it: the balances follow from the decision', () => {
    expect(undecided['ben']).not.toBe(decided);
    expect(wanted['ben']).toBe(decided);
    expect(lines).toHaveLength(8);
  });

  it('shows for whom the fork is decided', async () => {
    const { out } = await say('anna', 'ledger', 'conflicts');
    expect(out).toMatch(
      /^(ben .*; the stewards decided for [0-9a-f]{16}\n){2} {2}ben's .* does not\n$/,
    );
  });

  it.each(Object.entries(copies))('%s brings the same books', async (_, copy) => {
    const reader = await newReader();
    const file = join(root, 'copy');
    writeFileSync(file, copy());
    expect(await ask<Imported>(reader, 'import', file)).toMatchObject({
      taken: lines.length,
      refused: 0,
      waiting: 0,
      givenUp: 0,
      hindrance: null,
    });
    expect(await balancesAt(reader)).toEqual(wanted);
    expect((await say(reader, 'export')).out).toBe(`${lines.join('\n')}\n`);
    expect((await say(reader, 'verify')).code).toBe(0);
  });

  const importOf = async (text: string): Promise<Ran> => {
    const file = join(root, 'part');
    writeFileSync(file, text);
    return say(await newReader(), 'import', file);
  };

  it.each([
    ['the council', (line: string) => !line.includes('"stewards:certificates"')],
    ['the first records', (line: string) => !line.includes('"previous":null,')],
  ])('without %s names what is missing, and is no success', async (_, isKept) => {
    const { code, out } = await importOf(lines.filter(isKept).join('\n'));
    expect(code).toBe(1);
    expect(out).toMatch(
      /; [1-9] wait for earlier entries that are missing\nmissing here and in the file: [0-9a-f]{16}/,
    );
  });

  it('without the heads of a checkpoint says that it is not in force', async () => {
    const council = lines.filter((line) => line.includes('"stewards:certificates"'));
    const { code, out } = await importOf(council.join('\n'));
    expect(code).toBe(1);
    expect(out).toMatch(
      /^4 of 4 .* 0 wait for earlier entries that are missing\nnot in force yet: certificate 2: waits for /,
    );
  });

  it.each([
    ['is cut off', (text: string) => text.slice(0, -9), 'json_malformed', /line 8 is not JSON.* cut off.*; 7 records before it were new/], // prettier-ignore
    ['is cut off, compressed', (text: string) => gzipSync(text).subarray(0, -9), 'usage', /unexpected end of file/], // prettier-ignore
    ['has another encoding', (text: string) => Buffer.from(`${text}\n"\xe9"`, 'latin1'), 'usage', /line 9 is not in UTF-8/], // prettier-ignore
    ['is a backup', () => '{"kind":"murmuration/backup/1"}\n["a","b"]', 'usage', /is a backup, not an export: type .*restore FILE data DIR"/], // prettier-ignore
    ['was packed', () => Buffer.from('504b03041400', 'hex'), 'usage', /it is not in UTF-8/],
  ])('that %s is refused in a line, once the rest is taken', async (_, spoil, status, words) => {
    const file = join(root, 'spoilt');
    writeFileSync(file, spoil(lines.join('\n')));
    const code = status === 'usage' ? 64 : 1;
    expect(await say(await newReader(), 'import', file)).toEqual(refusal(code, status, words));
  });
});

it('an export holds every currency, or the one that was asked for', async () => {
  const genesis = JSON.parse(readFileSync(join(homeOf('anna'), 'network.json'), 'utf8')) as Genesis;
  const file = join(root, 'two.json');
  writeFileSync(
    file,
    JSON.stringify({
      ...genesis,
      currencies: [...genesis.currencies, { name: 'eggs', decimals: 0 }],
      grants: [...genesis.grants, ...genesis.grants.map((each) => ({ ...each, currency: 'eggs' }))],
    }),
  );
  mkdirSync(homeOf('both'));
  copyFileSync(join(homeOf('anna'), 'key.json'), join(homeOf('both'), 'key.json'));
  await ask('both', 'join', file);
  await ask('both', 'claim', 'anyway');
  await ask('both', 'pay', 'ben', '3');
  await ask('both', 'pay', 'ben', '12', 'eggs');
  const topics = async (...words: readonly string[]) =>
    (await say('both', 'export', ...words)).out.match(/"topic":"[^"]+"/g);
  expect(await topics()).toEqual(['"topic":"ledger:hours"', '"topic":"ledger:eggs"']);
  expect(await topics('currency', 'eggs')).toEqual(['"topic":"ledger:eggs"']);
  await ask('reads-both', 'join', file);
  await carry('both', 'reads-both');
  const { accounts } = await ask<Balances>('reads-both', 'balances', 'eggs');
  expect(accounts).toContainEqual(expect.objectContaining({ name: 'ben', balance: '+12' }));
});
