/** A steward who decides alone names members and adds currencies, with no node running: at once, and in plain words. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { spellFounding } from '#reference/daemon/founding/spell-founding.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { cleanUp, inProcess, refusal, resultOf, temporary } from '#test/support/command.ts';
import { createSigner } from '#reference/layers/records/signer.ts';

const [anna, jorg, eve, tom] = [temporary(), temporary(), temporary(), temporary()];
const ask = (...words: readonly string[]) => inProcess(...words, 'data', anna);
const propose = (...words: readonly string[]) => ask('council', 'propose', ...words);
const didOf = async (directory: string): Promise<string> =>
  resultOf<{ readonly did: string }>(await inProcess('init', 'data', directory, 'json')).did;

let [jorgsDid, evesDid, tomsDid] = ['', '', ''];

beforeAll(async () => {
  [jorgsDid, evesDid, tomsDid] = [await didOf(jorg), await didOf(eve), await didOf(tom)];
  resultOf(
    await ask('init', 'network', 'coop', 'name', 'anna', 'members', `Jorg=${jorgsDid}`, 'json'),
  );
});

afterAll(cleanUp);

const rowsIn = async (): Promise<readonly object[]> =>
  resultOf<{ accounts: readonly object[] }>(await ask('balances', 'json')).accounts;

describe('council propose member', () => {
  it('gives a newcomer a name and credit', async () => {
    const { out } = await propose('member', evesDid, 'name', 'Eve', 'baseline', '20', 'cap', '30');
    expect(out).toMatch(/Eve joins, may owe 20\.00 hours, at most 30\.00/);
    expect(await rowsIn()).toContainEqual({
      name: 'Eve',
      did: evesDid,
      balance: '0.00',
      limit: '20.00',
    });
    expect((await ask('pay', 'eve', '1')).code).toBe(0);
  });

  it('gives a member another name, and the old one goes on working', async () => {
    expect((await propose('member', 'Jorg', 'name', 'Jörg', 'cap', '2000')).out).toMatch(
      /Jorg is called Jörg;[^]*no limit changes, because credit was granted before/,
    );
    expect((await ask('pay', 'Jorg', '1')).out).toMatch(/you paid Jörg 1\.00 hours/);
  });

  it('refuses a name that people would take for another, and what is none', async () => {
    const wrong = (...words: readonly string[]) => propose('member', ...words);
    expect(await wrong(tomsDid, 'name', 'jorg')).toEqual(
      refusal(
        1,
        'decision_invalid',
        /would confuse "jorg" with Jörg.* lost the old key: npm run node council propose replace jorg by did:\S+ data/,
      ),
    );
    expect(await wrong(tomsDid, 'name', 'Jörg')).toEqual(
      refusal(
        1,
        'decision_invalid',
        new RegExp(`Jörg is the name of ...${jorgsDid.slice(-8)} already`),
      ),
    );
    expect(await wrong(tomsDid, 'name', 'To:m')).toEqual(
      refusal(1, 'name_malformed', /got ":" in "To:m"/),
    );
    expect(await wrong(tomsDid)).toEqual(refusal(64, 'usage', /propose member WHO name NAME/));
    expect(await wrong('eve', 'name', 'Eve')).toEqual(
      refusal(1, 'decision_invalid', /already decided this/),
    );
  });
});

describe('council propose members', () => {
  it('names everybody in a file, and passes over who has a name', async () => {
    const keys = Array.from({ length: 45 }, (_, at) =>
      createSigner(new Uint8Array(32).fill(at + 1)),
    );
    const file = join(temporary(), 'members.csv');
    const lines = keys.map(({ did }, at) => `Zoë ${at},${did}`);
    await writeFile(file, `\uFEFFname,did\r\nEva,${evesDid}\r\n${lines.join('\r\n')}\r\n`);
    const { out } = await propose('members', file, 'baseline', '7');
    expect(out).toMatch(/Zoë 0, Zoë 1, [^]* join, may owe 7\.00 hours, at most 1000\.00 each/);
    expect(out).toMatch(/25 other members have names now, too/);
    const rows = await rowsIn();
    expect(rows).toContainEqual(expect.objectContaining({ name: 'Zoë 44', limit: '7.00' }));
    expect(rows).toContainEqual(expect.objectContaining({ name: 'Eve', did: evesDid }));
    expect(await propose('members', file)).toEqual(refusal(1, 'nothing_new', /has a name/));
    await writeFile(file, `Tom,${tomsDid}\nTóm,${keys[0]!.did}\nT0m,${jorgsDid}`);
    expect((await propose('members', file)).out).toMatch(/Tom joins/);
  });

  it('refuses two members who would have one name', async () => {
    const [one, other] = [1, 2].map((at) => createSigner(new Uint8Array(32).fill(100 + at)).did);
    const file = join(temporary(), 'members');
    await writeFile(file, `Ida,${one}\nlda,${other}`);
    expect(await propose('members', file)).toEqual(
      refusal(1, 'person_twice', /"Ida" and "lda" look alike/),
    );
    expect(await propose('members', `${file}.csv`)).toEqual(
      refusal(64, 'usage', /there is no such file/),
    );
  });
});

describe('council propose currency', () => {
  it('adds one, with credit for each member', async () => {
    expect((await propose('currency', '€', 'baseline', '5', 'cap', '6')).out).toMatch(
      /a new currency, eur, written €: each member may owe 5\.00 eur, at most 6\.00/,
    );
    const { accepted, promised, last } = resultOf<{
      accepted: number;
      promised: string[];
      last: object;
    }>(await ask('council', 'status', 'json'));
    expect(accepted).toBeGreaterThan(5);
    expect(promised).toEqual([]);
    expect(last).toMatchObject({ kind: 'grant', gist: expect.stringMatching(/may owe 5\.00 eur/) });
    expect((await propose('currency', 'eur', 'shown', 'Euro')).out).toMatch(/eur is written Euro/);
  });

  it('leads to disputes and checkpoints in it, which stewards decide as in any other', async () => {
    const { id } = resultOf<{ id: string }>(await ask('pay', 'eve', '3', '€', 'json'));
    const filed = resultOf<{ id: string }>(await ask('dispute', id, 'reason', 'too much', 'json'));
    const ruling = ['from', 'eve', 'to', 'anna', 'amount', '1', 'reason', 'it was less'];
    const long = await propose('ruling', filed.id, ...ruling.slice(0, -1), 'x'.repeat(3_900));
    expect(long).toEqual(refusal(1, 'decision_invalid', /the reason is \d+ bytes too long/));
    expect((await propose('ruling', filed.id, ...ruling)).out).toMatch(/eve -1\.00 eur|Eve -1\.00/);
    const { accounts } = resultOf<{ accounts: object[] }>(await ask('balances', 'eur', 'json'));
    expect(accounts).toContainEqual(expect.objectContaining({ name: 'Eve', balance: '+2.00' }));
    expect((await propose('checkpoint', 'eur')).out).toMatch(/make payments final \(\d/);
    expect((await ask('history', 'eve', 'currency', 'eur')).out).toMatch(/settled/);
    expect((await ask('verify')).code).toBe(0);
  });

  it('is named to the steward who admits somebody later in another currency', async () => {
    const { did } = createSigner(new Uint8Array(32).fill(99));
    const { out } = await propose('member', did, 'name', 'Ида');
    expect(out).toContain(
      `no credit in eur. To give some, when the stewards have decided this: "npm run node council propose grant ${did} eur data ${anna}"`,
    );
    expect((await propose('grant', did, 'eur')).out).toMatch(/Ида may owe 5\.00 eur/);
  });

  it('refuses another form of one that exists, and what is none', async () => {
    expect(await propose('currency', 'HOURS', 'decimals', '3')).toEqual(
      refusal(1, 'decision_invalid', /there is hours already, with 2 decimals/),
    );
    expect(await propose('currency', '!!')).toEqual(refusal(1, 'currency_malformed', /got "!!"/));
    expect(await propose('currency', 'usd', 'decimals', '9')).toEqual(
      refusal(64, 'usage', /propose currency NAME/),
    );
  });
});

describe('a new network', () => {
  it('has the names that its founding document cannot spell', async () => {
    const home = join(temporary(), 'home');
    const say = (...words: readonly string[]) => inProcess(...words, 'data', home);
    const { did } = resultOf<{ did: string }>(
      await say('init', 'network', 'garden', 'name', 'Zoe', 'json'),
    );
    const names = [{ account: did as never, name: 'Zoë' }];
    await spellFounding(homeAt(home), {
      names,
      currencies: [{ name: 'hours', decimals: 2, shown: 'Stunden' }],
    });
    expect((await say('council', 'status')).out).toMatch(/^stewards +Zoë;/m);
    const { out } = await say('council', 'status');
    // An interrupted "init" is typed again.
    await spellFounding(homeAt(home), { names, currencies: [] });
    expect((await say('council', 'status')).out).toBe(out);
  });
});
