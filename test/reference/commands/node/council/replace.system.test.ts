/** A steward who decides alone replaces a lost key, with no node running: at once, and said in plain words. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { cleanUp, inProcess, refusal, resultOf, temporary } from '#test/support/command.ts';
import { similarTo } from '#test/support/similar-did.ts';

const [anna, ben, fresh, stranger] = [temporary(), temporary(), temporary(), temporary()];
const ask = (...words: readonly string[]) => inProcess(...words, 'data', anna);
const didOf = async (directory: string): Promise<string> =>
  resultOf<{ readonly did: string }>(await inProcess('init', 'data', directory, 'json')).did;

let [old, by, other] = ['', '', ''];

beforeAll(async () => {
  [old, by, other] = [await didOf(ben), await didOf(fresh), await didOf(stranger)];
  resultOf(await ask('init', 'network', 'coop', 'name', 'anna', 'members', `ben=${old}`, 'json'));
  resultOf(await ask('pay', 'ben', '50', 'json'));
});

afterAll(cleanUp);

describe('council propose replace', () => {
  const wrong = (...words: readonly string[]) => ask('council', 'propose', 'replace', ...words);

  it('refuses what makes no sense, and says what does', async () => {
    const usage = refusal(64, 'usage', /propose replace OLD by NEW/);
    expect(await wrong()).toEqual(usage);
    expect(await wrong('ben')).toEqual(usage);
    expect(await wrong('ben', 'by', 'nobody')).toEqual(
      refusal(1, 'person_unknown', /got "nobody"/),
    );
    expect(await wrong('ben', 'by', 'anna')).toEqual(
      refusal(1, 'decision_invalid', /belongs to another member/),
    );
    expect(await wrong('ben', 'by', 'ben')).toEqual(
      refusal(1, 'decision_invalid', /two different keys/),
    );
  });

  it('moves name, balance and credit, and says what cannot be had', async () => {
    const { code, out } = await wrong('ben', 'by', by);
    expect(code).toBe(0);
    expect(out).toMatch(/ben goes on under the key did:key:/);
    expect(out).toMatch(/name, balance and credit belong to the new key now/);
    expect(out).toMatch(
      /nobody can close the old key: a person who finds it can spend 152\.50 hours once more/,
    );
    const { accounts } = resultOf<{ accounts: object[] }>(await ask('balances', 'json'));
    expect(accounts).toContainEqual({ name: 'ben', did: by, balance: '+50.00', limit: '102.50' });
    expect(accounts).toContainEqual({
      name: 'ben (replaced)',
      did: old,
      balance: '0.00',
      limit: '152.50',
    });
    expect((await ask('history', 'ben')).out).toMatch(/\+50\.00 {2}from anna/);
    expect((await ask('council', 'status')).out).toMatch(/ben \(replaced\) by did:key:.*: done/);
    expect((await ask('council', 'verify')).code).toBe(0);
  });

  it('leads payments to the new key; what is paid to the old one all the same can follow', async () => {
    expect(await ask('pay', old, '5')).toEqual(
      refusal(1, 'person_replaced', /ben goes on as did:key:.*"anyway"/),
    );
    expect((await ask('pay', old, '5', 'anyway')).code).toBe(0);
    expect((await ask('council', 'status')).out).toMatch(/the old key has 5\.00 hours/);
    expect((await wrong('ben', 'by', by)).code).toBe(0);
    const { accounts } = resultOf<{ accounts: object[] }>(await ask('balances', 'json'));
    expect(accounts).toContainEqual(expect.objectContaining({ did: by, balance: '+55.00' }));
  });
});

it('a founding DID with a wrong character is replaced by the right one', async () => {
  const home = temporary();
  const say = (...words: readonly string[]) => inProcess(...words, 'data', home);
  const similar = similarTo(other);
  resultOf(
    await say('init', 'network', 'coop', 'name', 'anna', 'members', `ben=${similar}`, 'json'),
  );
  const advice = new RegExp(
    `only a character or two differ from ben.* propose replace NAME by ${other}`,
  );
  const refusedAsSimilar = refusal(1, 'person_similar', advice);
  expect(await say('council', 'propose', 'member', other, 'name', 'Ben')).toEqual(refusedAsSimilar);
  expect(await say('council', 'propose', 'grant', other)).toEqual(refusedAsSimilar);
  expect(await say('council', 'propose', 'replace', 'anna', 'by', other)).toEqual(
    refusal(1, 'person_similar', /copy the DID again/),
  );
  expect((await say('council', 'propose', 'replace', 'ben', 'by', other)).code).toBe(0);
  expect((await say('pay', 'ben', '1')).code).toBe(0);
  const { accounts } = resultOf<{ accounts: object[] }>(await say('balances', 'json'));
  expect(accounts).toContainEqual(expect.objectContaining({ did: other, balance: '+1.00' }));
});

describe('the new key', () => {
  const say = (...words: readonly string[]) => inProcess(...words, 'data', fresh);
  const carry = async (from: string, to: string): Promise<void> => {
    const file = join(from, 'books');
    expect((await inProcess('export', file, 'data', from)).code).toBe(0);
    expect((await inProcess('import', file, 'data', to)).code).toBe(0);
  };

  it('disputes an entry that names the old one, and stewards rule on it', async () => {
    resultOf(await say('join', join(anna, 'network.json'), 'json'));
    await carry(anna, fresh);
    const { entries } = resultOf<{ entries: { id: string }[] }>(await say('history', 'json'));
    const { id } = entries[0]!;
    expect(await say('refund', id)).toEqual(
      refusal(1, 'entry_unknown', /a key that yours replaces.*npm run node pay/),
    );
    const filed = resultOf<{ id: string }>(
      await say('dispute', id.slice(0, 12), 'reason', 'too little', 'json'),
    );
    await carry(fresh, anna);
    expect((await ask('disputes')).out).toMatch(new RegExp(`open +ben .*entry ${id}: too little`));
    const ruling = ['from', 'anna', 'to', 'ben', 'amount', '5', 'reason', 'it was more'];
    expect((await ask('council', 'propose', 'ruling', filed.id, ...ruling)).code).toBe(0);
    const { accounts } = resultOf<{ accounts: object[] }>(await ask('balances', 'json'));
    expect(accounts).toContainEqual(expect.objectContaining({ did: by, balance: '+60.00' }));
  });

  it('disputes nothing that names neither of its keys', async () => {
    const paid = resultOf<{ id: string }>(await ask('pay', other, '1', 'anyway', 'json'));
    await carry(anna, fresh);
    expect(await say('dispute', paid.id, 'reason', 'x')).toEqual(
      refusal(1, 'unauthorised', /is no party of entry/),
    );
  });
});

it('a laptop that turns up again: the printed advice stops its key, and moves what it has paid', async () => {
  const [ines, laptop, spare] = [temporary(), temporary(), temporary()];
  const at =
    (home) =>
    (...words) =>
      inProcess(...words, 'data', home);
  const carry = async (from, to) => {
    await at(from)('export', join(from, 'books'));
    return (await at(to)('import', join(from, 'books'))).out;
  };
  const follow = (text) =>
    inProcess(...text.split('npm run node ').at(-1).split('\n')[0].split(' '));
  await at(ines)(
    'init',
    'network',
    'lane',
    'name',
    'ines',
    'members',
    `otto=${await didOf(laptop)}`,
  );
  await at(laptop)('join', join(ines, 'network.json'));
  await at(laptop)('pay', 'ines', '6');
  await at(ines)('council', 'propose', 'replace', 'otto', 'by', await didOf(spare));
  const told = /otto's replaced key has paid 6\.00 hours to ines/;
  expect(await carry(ines, laptop)).toContain('the stewards have replaced this key');
  expect(await carry(laptop, ines)).toMatch(told);

  const refused = await at(laptop)('pay', 'ines', '3', 'anyway');
  expect(refused).toEqual(refusal(1, 'key_replaced', /freeze account/));
  expect((await follow(refused.err)).out).toContain('have replaced this key already');
  await carry(laptop, ines);
  for (const words of [['status'], ['balances'], ['council', 'status']]) {
    expect((await at(ines)(...words)).out).toMatch(told);
  }
  const { out: history } = await at(ines)('history', 'all');
  expect(history).toContain('the debt has not moved');
  // One entry of the freeze does not count.
  expect(history).toMatch(/: 3 entries\n[^]*\n2 of them are provisional: they are in the balances/);

  expect((await follow((await at(ines)('status')).out)).out).toContain(
    'otto takes over a balance of -6.00 hours',
  );
  const { out } = await at(ines)('balances');
  expect(out).toMatch(/otto +-6\.00/);
  expect(out).not.toMatch(told);
});

describe('freeze', () => {
  it('asks for the word that confirms it, and stops the account', async () => {
    expect(await ask('freeze')).toEqual(refusal(64, 'usage', /npm run node freeze account/));
    expect((await ask('freeze', 'account')).out).toMatch(
      /^the account is stopped.*\n.*a thief can still make one payment count/,
    );
    expect(await ask('pay', 'ben', '1')).toEqual(
      refusal(1, 'sequence_conflict', /this account is frozen/),
    );
  });
});

it('a key that has an account already is joined with the old one, and voters are told', async () => {
  const { out } = await ask('council', 'propose', 'replace', 'anna', 'by', other);
  expect(out).toMatch(
    /anna goes on under the key did:key:\w+, which has an account already: both become one for good/,
  );
  const { accounts } = resultOf<{ accounts: object[] }>(await ask('balances', 'json'));
  expect(accounts).toContainEqual(expect.objectContaining({ name: 'anna', did: other }));
});
