/** The checks keep the promises of the lab page, and a finding shows a value as the code made it. */
import { expect, it } from 'vitest';
import type { Finding } from '#checkpoint';
import type { CreateLedger, Ledger, Past } from '#given/lab-05-mini-ledger';
import { checkpoint } from '#labs/lab-05-mini-ledger/checkpoint.ts';
import * as ledger from '#solutions/lab-05-mini-ledger/ledger.ts';
import { createPast } from '#solutions/lab-05-mini-ledger/past.ts';
import { firstFinding } from '../lab-01-content-address/first-finding.ts';

/** The finding for the solution, if each of its ledgers has these other functions. */
const findingWith = (
  id: string,
  change: (own: Ledger) => object,
  isChosen?: (input: object) => boolean,
): Finding | undefined => {
  const create: CreateLedger = (limitOf, past) => {
    const own = ledger.create(limitOf, past);
    return { ...own, ...change(own) };
  };
  return firstFinding(
    checkpoint,
    id,
    { ledger: { ...ledger, create }, past: { createPast } },
    isChosen,
  );
};

it("lists the author's previous entry as a parent of a draft", () => {
  // In these runs, ann is the only author.
  const strict = (own: Ledger): Partial<Ledger> => {
    let previous: string | undefined;
    return {
      add(entry) {
        const decisions = own.add(entry);
        previous = decisions.at(-1)?.id ?? previous;
        return decisions;
      },
      verdictOf(entry) {
        expect(entry.links).toEqual(previous === undefined ? [] : [previous]);
        return own.verdictOf(entry);
      },
    };
  };
  expect(findingWith('05.8', strict, (input) => 'hasDrafts' in input)).toBeUndefined();
});

it('shows a NaN from past.balance, and not the 0 that it passes for', () => {
  const past = { createPast: (): Past => ({ keep() {}, balance: () => Number.NaN as never }) };
  expect(firstFinding(checkpoint, '05.5', { ledger, past })?.saw).toBe('NaN, which is no bigint');
});

it('does not call a verdict under an unknown id a second one', () => {
  const withoutIds = (own: Ledger): Partial<Ledger> => ({
    add: (entry) => own.add(entry).map(({ verdict }) => ({ id: undefined as never, verdict })),
  });
  expect(findingWith('05.7', withoutIds)).toMatchObject({
    headline: 'add(ann#1) returns a verdict for an entry that it never got',
    saw: 'undefined accepted',
  });
});

it('says what balances returns in place of a Map', () => {
  expect(() => findingWith('05.8', () => ({ balances: () => -0 }))).toThrow(
    'balances must return a Map, and returned -0',
  );
});
