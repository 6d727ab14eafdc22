/** A key that may have signed before is in a directory without its records. It then signs nothing alone. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { cleanUp, inProcess, refusal, resultOf, temporary } from '#test/support/command.ts';
import { copyAll } from '#test/support/copy.ts';

let root: string;
const at = (...names: readonly string[]): string => join(root, ...names);
/** A word that begins with `./` is a file below the root, whose path may have spaces. */
const wordOf = (word: string): string => (word.startsWith('./') ? at(word) : word);
const say = (home: string, words: string) =>
  inProcess(...words.split(' ').map(wordOf), 'data', at(home));
const ask = async <Result>(home: string, words: string): Promise<Result> =>
  resultOf(await say(home, `${words} json`));
const copy = (from: string, to: string, ...names: readonly string[]): void =>
  names.forEach((name) => copyAll(at(from, name), at(to, name)));

const GRANT = 'council propose grant bob baseline 200';
const REFUSED = refusal(
  1,
  'home_copied',
  /may have signed before.*"npm run node claim anyway data "?[^"]+"/,
);
let founding: string;
const joining = 'join ./alice/network.json';

beforeAll(async () => {
  root = temporary();
  const { did } = await ask<{ did: string }>('bob', 'init');
  founding = `init network corner name alice members bob=${did}`;
  await ask('alice', founding);
  await ask('alice', GRANT);
});
afterAll(cleanUp);

it('a founder who founds again signs only after "claim anyway"', async () => {
  copy('alice', 'again', 'key.json');
  expect(await ask('again', founding)).toMatchObject({ isKeyCopied: true });
  expect(await say('again', GRANT)).toEqual(REFUSED);
  // The first command has made a store.
  expect(await say('again', 'pay bob 1')).toEqual(REFUSED);
  await ask('again', 'claim anyway');
  await ask('again', GRANT);
});

it('a key that replaces a new one is noticed', async () => {
  await ask('replaced', 'init');
  copy('alice', 'replaced', 'key.json');
  await ask('replaced', joining);
  expect(await say('replaced', GRANT)).toEqual(REFUSED);
});

it('a directory of the first release signs, unless its store was deleted', async () => {
  copy('alice', 'first', 'key.json', 'network.json', 'store');
  await ask('first', 'pay bob 1');
  copy('alice', 'deleted', 'key.json', 'network.json');
  expect(await say('deleted', GRANT)).toEqual(REFUSED);
});

it('a member who joins with a key of this directory pays at once, and with a copy of it does not', async () => {
  expect(await ask('bob', joining)).not.toHaveProperty('isKeyCopied');
  await ask('bob', 'pay alice 20');
  await ask('bob', 'export ./books.jsonl');
  copy('bob', 'member', 'key.json');
  expect((await say('member', joining)).out).toMatch(/signs nothing until a peer has answered/);
  expect(await ask('member', 'status')).toMatchObject({ home: { signs: false } });
  expect(await say('member', 'pay alice 2')).toEqual(REFUSED);
  // A file may be older than the last payment.
  await ask('member', 'import ./books.jsonl');
  expect(await say('member', 'pay alice 2')).toEqual(REFUSED);
  await ask('member', 'claim anyway');
  await ask('member', 'pay alice 2');
});

it('a founding with accents waits with its notice, and says how to go on', async () => {
  const words = 'init network corner name Zoë';
  copy('alice', 'accents', 'key.json');
  expect(await say('accents', words)).toEqual(
    refusal(64, 'usage', /spelling of its names is not signed.*claim.*type this "init" again/),
  );
  await ask('accents', 'claim anyway');
  expect(await ask('accents', words)).toMatchObject({ spelled: ['Zoë'] });
});

it('a key that is made in place of a deleted one signs at once', async () => {
  await ask('anew', 'init');
  rmSync(at('anew', 'key.json'));
  await ask('anew', founding);
  expect(await say('anew', GRANT)).toMatchObject({ code: 0, err: '' });
});

it('a restored steward is told whom she waits for, and can claim while the node is stopped', async () => {
  const waiting = /in the council.*an answer from bob\..*dial HOST:PORT.*claim data/;
  await ask('steward', `${founding} stewards alice,bob`);
  expect((await say('steward', 'status')).out).not.toContain('in the council');
  await ask('steward', 'backup ./steward.backup');
  expect((await say('restored', 'restore ./steward.backup')).out).toMatch(waiting);
  expect((await say('restored', 'status')).out).toMatch(waiting);
  expect(await say('restored', 'claim')).toEqual(refusal(1, 'claim_risky', /Too few stewards/));
  await ask('restored', 'claim anyway');
  expect((await say('restored', 'status')).out).not.toContain('in the council');
});
