/** People, DIDs and amounts as they are typed: a mistake pays nobody. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, test, vi } from 'vitest';
import type { Did } from '#contracts/identifiers.ts';
import { foundNetwork } from '#reference/daemon/founding/found.ts';
import { publicKeyOf } from '#reference/daemon/home/key-and-genesis.ts';
import { encodeDid } from '#reference/layers/records/did.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { resolvePerson } from '#reference/operations/shared/resolve-person.ts';
import { cleanUp, inProcess, refusal, resultOf, temporary } from '#test/support/command.ts';
import { similarTo } from '#test/support/similar-did.ts';

afterAll(cleanUp);

const didOf = (name: string): Did => createSigner(createHash('sha256').update(name).digest()).did;
const [anna, zoe, dana, eve] = ['anna', 'zoe', 'dana', 'eve'].map(didOf) as [Did, Did, Did, Did];
const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';

describe('a typed person', () => {
  const members = new Map([
    ['name', 'Anna'],
    ['members', `Zoë=${zoe},O'Brien=${didOf('brien')},李=${didOf('li')}`],
  ]);
  const genesis = foundNetwork(anna, 'corner', members, publicKeyOf);
  /** An account of the ledger that no key can have, as released versions let people pay. */
  const lost = encodeDid(new Uint8Array(32).fill(2));
  const accounts = new Set([...Object.values(genesis.names), dana, lost]);
  const find = (text: string, isMeant = false) =>
    resolvePerson(text, {
      genesis,
      isDid: (did) => publicKeyOf(did).ok,
      known: () => accounts,
      isMeant,
      isUnlinked: false,
    });

  it.each([
    ['ANNA', anna],
    ['Zoe\u0308 ', zoe],
    ['o’brien', didOf('brien')],
    ['李', didOf('li')],
    [`${dana}\n`, dana],
    [dana.slice(0, 20), dana],
    [`...${dana.slice(-8)}`, dana],
    [eve, eve],
    [lost, lost],
  ])('%j is found', (text, did) => expect(find(text)).toEqual({ ok: true, value: did }));

  it.each([
    ['Zoe', 'person_unknown', /got "Zoe". Did you mean Zoë\?/],
    ["0'Brien", 'person_unknown', /Did you mean O'Brien\?/],
    ['Аnna', 'person_unknown', /Did you mean Anna\?/],
    ['Anan', 'person_unknown', /Did you mean Anna\?/],
    ['Anna\u200b', 'person_unknown', /got "Anna<U\+200B>". Did you mean Anna\?/],
    ['did:key:z6Mk', 'person_unknown', /whole DID/],
    [encodeDid(new Uint8Array(32).fill(3)), 'person_malformed', /Copy the whole DID again/],
    [encodeDid(new Uint8Array(32)), 'person_malformed', /nobody can have/],
  ])('%j pays nobody', (text, status, reason) =>
    expect(find(text)).toEqual({ ok: false, status, reason: expect.stringMatching(reason) }),
  );

  it('with one wrong character in a DID is refused, and the account is named', () => {
    for (let at = 0; at < dana.length; at++) {
      const [before, after] = [dana.slice(0, at), dana.slice(at + 1)];
      const changed = Array.from({ length: 4 }, (_, step) => BASE58[(at * 7 + step * 13) % 58]!);
      const mistakes = [
        ...changed.map((letter) => before + letter + after),
        `${before}${dana[at]}${dana[at]}${after}`,
        `${before}${after[0] ?? ''}${dana[at]}${after.slice(1)}`,
        // Without its last character, it is the beginning of the DID.
        ...(after === '' ? [] : [before + after]),
      ].filter((text) => text !== dana);
      for (const text of mistakes) {
        expect(find(text)).toMatchObject({
          ok: false,
          reason: expect.stringContaining(dana),
        });
      }
    }
  });

  it('is paid under a similar DID only if that is meant', () => {
    expect(find(similarTo(dana))).toMatchObject({ ok: false, status: 'person_similar' });
  });
});

test('before the first link, a real name finds the one that network.json spells, and no other', () => {
  const names = { Jorg: anna, Thor: zoe, 'Zoe-OBrien': eve };
  const genesis = { ...foundNetwork(anna, 'corner', new Map(), publicKeyOf), names };
  const find = (text: string, isUnlinked = true) => {
    const known = () => new Set(Object.values(names));
    const found = resolvePerson(text, {
      genesis,
      isDid: () => false,
      known,
      isMeant: false,
      isUnlinked,
    });
    return found.ok ? found.value : found.reason;
  };
  expect(['jörg', 'Jorg', "Zoë O'Brien"].map((text) => find(text))).toEqual([anna, anna, eve]);
  for (const text of ['Þor', '李', 'J0rg']) expect(find(text)).toMatch(/expected a name/);
  expect(find('李')).toMatch(
    /The real spelling may arrive when this node first links with a peer$/,
  );
  expect(find('Jörg', false)).toMatch(/Did you mean Jorg\?$/);
});

describe('a payment', () => {
  const home = join(temporary(), 'anna');
  const pay = (...words: readonly string[]) => inProcess('pay', ...words, 'data', home);
  beforeAll(async () => {
    const words = [
      'members',
      `ben=${zoe}`,
      'currency',
      'hours,eur',
      'decimals',
      '2,0',
      'cap',
      '1000,500',
    ];
    resultOf(
      await inProcess('init', 'network', 'corner', 'name', 'anna', ...words, 'data', home, 'json'),
    );
  });

  it('to a new account says that it is new, once', async () => {
    expect((await pay(dana, '1', 'anyway')).out).toContain(`...${dana.slice(-8)} is new here`);
    expect((await pay(`...${dana.slice(-8)}`, '1', 'HOURS', 'anyway')).out).not.toContain('is new');
    expect((await pay(dana.slice(0, 20), '7', '€', 'anyway')).out).toContain('7 eur');
  });

  it('needs a memo that is no option', async () => {
    expect(await pay('ben', '1', 'memo', 'dry')).toEqual(
      refusal(64, 'usage', /"dry" is an option/),
    );
    expect(await pay('ben', '1', 'memo')).toEqual(
      refusal(64, 'usage', /"memo" needs a value \(TEXT\)/),
    );
  });

  it('of a member whose name is a word is found by the name in capitals', async () => {
    const all = join(temporary(), 'all');
    const say = (...words: readonly string[]) => inProcess(...words, 'data', all);
    resultOf(await say('init', 'network', 'corner', 'name', 'all', 'members', `to=${zoe}`, 'json'));
    resultOf(await say('pay', 'To', '3', 'json'));
    const told = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    await say('history', 'all');
    expect(told).toHaveBeenCalledWith(expect.stringContaining('For the member, type "All"'));
    told.mockRestore();
    expect(await say('history', 'to')).toEqual(refusal(64, 'usage', /"to" needs a value/));
    expect((await say('history', 'To')).out).toMatch(/^to, hours: 1 entry/);
  });

  it.each([
    ['10,5', /got "10,5"/],
    ["1'000.50", /type 1000\.50\n/],
    ['1,000', /thousands without a sign, and a point before the fraction/],
    ['10.5 ', /got "10\.5 "/],
  ])('of %j is refused with the way to type it', async (amount, reason) => {
    expect(await pay('ben', amount)).toEqual(refusal(1, 'amount_malformed', reason));
  });
});
