/**
 * Names and currencies that stewards decide: one table on every node, whatever order the records come in, and one
 * account for each look.
 */
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import type { Decision, Statement } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { createCredits, grantsAfter } from '#reference/layers/council/promises.ts';
import { create as createLedger } from '#reference/layers/ledger/ledger.ts';
import { councilOver, councilRecord } from '#test/support/council-records.ts';
import { genesis } from '#test/support/histories.ts';

const didOf = (name: string): Did => `did:key:z6Mk-${name}` as Did;
const stewards = ['anna', 'ben', 'cleo', 'dan'].map(didOf);
const [anna, ben, cleo] = stewards as [Did, Did, Did];
const [jorg, alice, eve, tom, stranger] = ['jorg', 'alice', 'eve', 'tom', 'stranger'].map(
  didOf,
) as [Did, Did, Did, Did, Did];
const cooperative = { ...genesis, stewards, quorum: 3, names: { Jorg: jorg, Alice: alice } };

/** Anna's node, and every record that it heard. */
const createNode = () => {
  const ledger = createLedger({ genesis: cooperative });
  const council = councilOver({ self: anna, genesis: cooperative, ledger });
  const records: SignedRecord[] = [];
  const hear = (record: SignedRecord): void => {
    records.push(record);
    council.add(record);
  };
  const decide = (decision: Decision): void => {
    const place = { epoch: 0, ...council.chain.next };
    const proposal = councilRecord('icn/proposal/1', anna, { ...place, decision });
    const vote = { epoch: 0, number: place.number, proposal: proposal.id };
    hear(proposal);
    for (const voter of [anna, ben, cleo]) hear(councilRecord('icn/vote/1', voter, vote));
  };
  const { succession } = council;
  const say = (statement: Statement): string => {
    const notice = succession.notice(statement);
    if (notice.ok) decide(notice.value);
    return notice.ok ? 'decided' : notice.reason;
  };
  const call = (account: Did, name: string): string => say({ names: [{ account, name }] });
  /** Certifies all that follows; gives the accounts and currencies of the grants. */
  const goOn = (): string[] => {
    const granted: string[] = [];
    for (let due = succession.due(); due; due = succession.due()) {
      if (due.kind === 'grant') {
        granted.push(
          ...due.grants.map((each) => `${each.account} ${each.baseline} ${each.currency}`),
        );
      }
      decide(due);
    }
    return granted;
  };
  return { council, succession, records, hear, decide, say, call, goOn };
};

/** The names of an account, the one to show first. */
const namesOf = ({ succession }: ReturnType<typeof createNode>, account: Did): string[] =>
  Object.entries(succession.genesis().names)
    .filter(([, did]) => did === account)
    .map(([name]) => name);

describe('names', () => {
  test('belong to one account, however they are typed', () => {
    const node = createNode();
    expect(node.call(jorg, 'Jo\u0308rg')).toBe('decided');
    expect(namesOf(node, jorg)).toEqual(['J\u00f6rg', 'Jorg']);
    expect(node.call(jorg, 'J\u00f6rg')).toMatch(/already decided this/);
    for (const name of ['Jorg', 'jörg', 'J0rg', 'Аlice', 'AIice']) {
      expect(node.call(eve, name)).toMatch(new RegExp(`would confuse "${name}" with (Jörg|Alice)`));
    }
    expect(node.call(eve, 'Eve')).toBe('decided');
    expect(node.call(eve, 'Eve Miller')).toBe('decided');
    expect(namesOf(node, eve)).toEqual(['Eve Miller', 'Eve']);
    expect(node.call(eve, 'Eve')).toBe('decided');
    expect(namesOf(node, eve)).toEqual(['Eve', 'Eve Miller']);
    expect(node.call(eve, '__proto__')).toBe('decided');
    expect(namesOf(node, eve)[0]).toBe('__proto__');
  });

  test('that were certified all the same count for nothing, and the others in the notice do', () => {
    const node = createNode();
    const notice = node.succession.notice({
      names: [
        { account: tom, name: 'Tom' },
        { account: eve, name: 'Eve' },
      ],
    });
    if (!notice.ok || notice.value.kind !== 'ruling') throw new Error('no notice');
    node.call(stranger, 'Éve');
    expect(node.succession.noticeIn(notice.value)?.fault).toMatch(/with Éve, who is somebody else/);
    node.decide(notice.value);
    expect(namesOf(node, eve)).toEqual([]);
    expect(namesOf(node, tom)).toEqual(['Tom']);
    // A look that does not fit its name gives nobody the name of another.
    node.decide({
      ...notice.value,
      reason: notice.value.reason.replace(
        '"look":"eve","name":"Eve"',
        '"look":"zed","name":"Alice"',
      ),
    });
    expect(namesOf(node, eve)).toEqual([]);
    expect(node.succession.genesis().names['Alice']).toBe(alice);
  });

  test('all go to the new key of a member', () => {
    const node = createNode();
    node.call(jorg, 'Jörg');
    expect(node.say({ replaces: jorg, account: tom })).toBe('decided');
    expect(namesOf(node, tom)).toEqual(['Jörg', 'Jorg']);
    expect(namesOf(node, jorg)).toEqual(['Jörg (replaced)']);
    expect(node.call(tom, 'Jörg B.')).toBe('decided');
    expect(node.say({ replaces: alice, account: tom })).toMatch(/replaced/);
  });

  test('are one table, with certificates and votes in any order', async () => {
    const node = createNode();
    const credit = { currency: 'hours', baseline: 100, cap: 1_000 };
    node.say({
      names: [
        { account: eve, name: 'Eve' },
        { account: tom, name: 'Tom' },
      ],
      credit,
    });
    expect(node.goOn()).toEqual([`${eve} 100 hours`, `${tom} 100 hours`]);
    node.call(jorg, 'Jörg');
    node.say({ replaces: tom, account: stranger });
    node.goOn();
    node.call(stranger, 'Thomas');
    node.say({ currency: { name: 'eur', decimals: 2, shown: '€' } });
    const expected = node.succession.genesis();
    expect(Object.keys(expected.names)).toContain('Thomas');
    const shuffles = fc.shuffledSubarray(node.records, { minLength: node.records.length });
    await fc.assert(
      fc.property(shuffles, (records) => {
        const other = createNode();
        for (const record of records) other.hear(record);
        expect(JSON.stringify(other.succession.genesis())).toBe(JSON.stringify(expected));
      }),
      { numRuns: 100 },
    );
  });
});

describe('a certified notice', () => {
  test('is judged by its bytes, because nodes may have different Unicode versions', () => {
    const node = createNode();
    /** Certifies a notice with another text in it. */
    const decideWith = (statement: Statement, text: string, other: string): void => {
      const notice = node.succession.notice(statement);
      if (!notice.ok) throw new Error(notice.reason);
      const altered = { ...notice.value, reason: notice.value.reason.replace(text, other) };
      expect(node.succession.noticeIn(altered)?.fault).toBeDefined();
      node.decide(altered);
    };
    node.say({ currency: { name: 'eur', decimals: 2, shown: 'Écu' } });
    decideWith({ currency: { name: 'usd', decimals: 2, shown: 'dollar' } }, 'dollar', 'écu');
    expect(node.succession.genesis().currencies.map(({ name }) => name)).toContain('usd');
    decideWith({ names: [{ account: eve, name: 'Zoë' }] }, 'Zoë', 'Zoe\u0308');
    expect(namesOf(node, eve)).toEqual(['Zoe\u0308']);
  });

  test('whose look belongs to another name gets no vote', () => {
    const node = createNode();
    const notice = node.succession.notice({ names: [{ account: jorg, name: 'Jörg' }] });
    if (!notice.ok) throw new Error(notice.reason);
    const altered = { ...notice.value, reason: notice.value.reason.replace('"jorg"', '"maria"') };
    expect(node.succession.noticeIn(altered)?.fault).toBe(
      '"Jörg" has the look "jorg", and the notice says "maria"',
    );
    const { chain } = node.council;
    const place = { epoch: 0, ...chain.next };
    for (const [decision, isVotedFor] of [
      [altered, false],
      [notice.value, true],
    ] as const) {
      const record = councilRecord('icn/proposal/1', ben, { ...place, decision });
      node.hear(record);
      expect(node.succession.isExpected(chain.proposal(record.id)!)).toBe(isVotedFor);
    }
  });
});

test('a node votes by itself for another spelling only if `init` writes the same plain name for it', () => {
  const { succession } = createNode();
  const isRespelling = (account: Did, name: string): boolean =>
    succession.isRespelling({ names: [{ account, name, look: '' }] });
  expect(['Jörg', 'Jorg'].map((name) => isRespelling(jorg, name))).toEqual([true, true]);
  expect(['J0rg', 'J o r g', 'Јоrg'].map((name) => isRespelling(jorg, name))).toEqual([
    false,
    false,
    false,
  ]);
  expect(isRespelling(alice, 'АӀісе')).toBe(false);
});

describe('credit that a notice promises', () => {
  test('is granted once, in one order, to those who have none', () => {
    const node = createNode();
    const credit = { currency: 'hours', baseline: 50, cap: 60 };
    const [member] = genesis.grants;
    node.say({
      names: [
        { account: tom, name: 'Tom' },
        { account: member!.account, name: 'Mia' },
        { account: eve, name: 'Eve' },
      ],
      credit,
    });
    expect(node.succession.promised()).toHaveLength(1);
    expect(node.goOn()).toEqual([`${eve} 50 hours`, `${tom} 50 hours`]);
    expect(node.succession.promised()).toEqual([]);
  });

  test('is worked out with one look at each earlier grant, however many notices promise some', () => {
    const newest = vi.fn<(account: Did) => Did>((account) => account);
    const credits = createCredits({
      founding: genesis.grants,
      accepted: [],
      promises: () => [],
      newest,
    });
    const credit = { currency: 'hours', baseline: 50, cap: 60 };
    for (let number = 1; number <= 100; number++) {
      const promise = { id: '' as RecordId, number, credit, accounts: [eve] };
      expect(grantsAfter(credits, promise)?.grants).toMatchObject([{ account: eve }]);
    }
    expect(newest).toHaveBeenCalledTimes(genesis.grants.length);
  });

  test('in a new currency is also for members whose first credit is not certified yet', () => {
    const node = createNode();
    const credit = { currency: 'hours', baseline: 50, cap: 60 };
    node.say({ names: [{ account: eve, name: 'Eve' }], credit });
    node.say({ currency: { name: 'eur', decimals: 2 }, credit: { ...credit, currency: 'eur' } });
    expect(node.goOn()).toEqual(expect.arrayContaining([`${eve} 50 hours`, `${eve} 50 eur`]));
  });

  test('in a new currency is for every member, and another currency of that name is refused', () => {
    const node = createNode();
    const credit = { currency: 'eur', baseline: 5, cap: 6 };
    expect(node.say({ currency: { name: 'eur', decimals: 2, shown: '€' }, credit })).toBe(
      'decided',
    );
    const members = [...new Set(genesis.grants.map(({ account }) => account))].toSorted();
    expect(node.goOn()).toEqual(members.map((did) => `${did} 5 eur`));
    expect(node.succession.genesis().currencies.at(-1)).toEqual({
      name: 'eur',
      decimals: 2,
      shown: '€',
    });
    for (const currency of [
      { name: 'eur', decimals: 3 },
      { name: 'EUR', decimals: 2 },
      { name: 'euro', decimals: 2, shown: '€' },
      { name: 'Hours', decimals: 2 },
    ]) {
      expect(node.say({ currency })).toMatch(/^there is (eur|hours) already/);
    }
  });
});
