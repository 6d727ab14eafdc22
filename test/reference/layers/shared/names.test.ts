/** Names and currencies as people write them. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  currencyMeant,
  currencyNamed,
  currencyOfText,
} from '#reference/layers/shared/names/currency.ts';
import {
  foldedName,
  lookOf,
  looksOf,
  nameFault,
  normalName,
  plainName,
} from '#reference/layers/shared/names/names.ts';

const areConfused = (one: string, other: string): boolean =>
  looksOf(one).some((look) => looksOf(other).includes(look));

/** Names of one writing system, with marks and signs between the letters. */
const names = fc
  .constantFrom(
    'aeinostuzäöüéèçñßøłığşIMARLO',
    'абвгдежзийклмнёїґАНЯ',
    'αβγδεηικλμνοπρςάίόΑΝΣ',
    '李王小明田さくらアイー',
  )
  .chain((letters) =>
    fc.array(fc.constantFrom(...Array.from(letters), ' ', "'", '-', '1'), {
      minLength: 1,
      maxLength: 12,
    }),
  )
  .map((letters) => letters.join(''))
  .filter((text) => nameFault(text) === undefined);

describe('a name', () => {
  it('is the same in every spelling of its letters', async () => {
    await fc.assert(
      fc.property(names, (name) => {
        const spellings = [
          name.normalize('NFD'),
          ` ${name.replaceAll(' ', ' \u00a0')} `,
          name.replaceAll("'", '’'),
          name.toLowerCase(),
        ];
        for (const each of spellings) {
          expect(nameFault(each)).toBeUndefined();
          expect(foldedName(each)).toBe(foldedName(name));
          expect(lookOf(each)).toBe(lookOf(name));
        }
        expect(normalName(normalName(name))).toBe(normalName(name));
        expect(foldedName(foldedName(name))).toBe(foldedName(name));
      }),
    );
  });

  it('may be typed with the joiners that nobody sees in Persian and Indian names', () => {
    const typed = 'محمد\u200Cرضا';
    expect(nameFault(typed)).toBeUndefined();
    expect(foldedName(typed)).toBe('محمدرضا');
  });

  it('has a form for network.json that released versions read, or none', async () => {
    await fc.assert(
      fc.property(names, (name) => {
        expect(plainName(name) ?? 'none').toMatch(/^[A-Za-z][A-Za-z0-9_-]{0,31}$/);
      }),
    );
    expect(['Jörg', "O'Brien", 'Weiß', '李'].map(plainName)).toEqual([
      'Jorg',
      'OBrien',
      'Weiss',
      undefined,
    ]);
  });

  it.each([
    'Jörg',
    'Zoë',
    "O'Brien",
    '李',
    '田中 さくら',
    '김민준',
    'Νίκος',
    'Ања',
    'אורי',
    'अनिता',
    "'t Hooft",
    'Ana-Maria',
    'bob_2',
  ])('may be %s', (name) => expect(nameFault(name)).toBeUndefined());

  it.each([
    ['', /with a letter, got ""/],
    ['42', /with a letter/],
    ['Al:ce', /got ":" in "Al:ce"/],
    ['Alice\u200b', /got "<U\+200B>" in "Alice<U\+200B>"/],
    ['=SUM(A1)', /got "="/],
    ['-1a', /a letter or a digit first/],
    ['Аlice', /one writing system/], // The first letter is Cyrillic.
    ['x'.repeat(65), /at most 64 characters, got 65/],
  ])('is not %j', (text, reason) => expect(nameFault(text)).toMatch(reason));
});

describe('two names', () => {
  it.each([
    ['Jörg', 'Jorg'],
    ['Alice', 'Аlice'],
    ['Alice', 'AIice'],
    ["O'Brien", '0brien'],
    ['Ian', 'lan'],
    ['Eva', 'Ενα'],
    ['Weiß', 'Weiss'],
  ])('look alike: %s and %s', (one, other) => {
    expect(foldedName(one)).not.toBe(foldedName(other));
    expect(areConfused(one, other)).toBe(true);
  });

  it.each([
    ['Maria', 'Marla'],
    ['Elia', 'Ella'],
    ['team 1-1', 'team 11'],
    ['李', '王'],
    ['か', 'が'],
  ])('are told apart: %s and %s', (one, other) => expect(areConfused(one, other)).toBe(false));

  it('have the looks that notices carry', () => {
    // These texts are in the certificates of networks. A change here gives a second member the name of the first.
    expect(['Jörg Weiß', "O'Brien 10", 'Наталія', 'Νίκος', '李', 'Łukasz'].map(lookOf)).toEqual([
      'jorgweiss',
      'obrienlo',
      'hataлiя',
      'vikoσ',
      '李',
      'lukasz',
    ]);
  });
});

describe('a currency', () => {
  it.each([
    ['hours', { name: 'hours' }],
    ['€', { name: 'eur', shown: '€' }],
    ['￥', { name: 'jpy', shown: '¥' }],
    ['Stück', { name: 'stuck', shown: 'Stück' }],
    ['時間', undefined],
    ['a b', undefined],
    ['', undefined],
  ])('typed as %j has a code', (text, currency) => expect(currencyOfText(text)).toEqual(currency));

  it.each([
    ['Hour', 'hours eur', 'hours'],
    ['box', 'boxes', 'boxes'],
    ['penny', 'pennies', 'pennies'],
    ['HOUR', 'hours hour', 'hour'],
    ['hour', 'hours Hours', undefined],
    ['HOUR', 'hour Hour hours', undefined],
    ['not', 'notes', undefined],
    ['', 's', undefined],
  ])('typed as "%s" among %s is %s', (typed, names, meant) => {
    const all = names.split(' ').map((name) => ({ name }));
    expect(currencyMeant(all, typed)?.name).toBe(meant);
  });

  it('is found by its code and by its sign, in any case', () => {
    const all = [{ name: 'hours' }, { name: 'eur', shown: '€' }, { name: 'stuck', shown: 'Stück' }];
    const found = ['HOURS', '€', 'Eur', 'STÜCK', 'stuck', 'gold', '£'].map(
      (text) => currencyNamed(all, text)?.name,
    );
    expect(found).toEqual(['hours', 'eur', 'eur', 'stuck', 'stuck', undefined, undefined]);
    const both = [{ name: 'hours' }, { name: 'Hours' }];
    expect(['Hours', 'hours', 'HOURS'].map((text) => currencyNamed(both, text)?.name)).toEqual([
      'Hours',
      'hours',
      undefined,
    ]);
  });
});
