/**
 * Notices and replaced keys by the certificates alone: what counts, and that every node that holds the same
 * records and certificates knows the same names and balances, in whatever order they came.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { COUNCIL_TOPIC, type Certified, type Decision } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { createRegistry } from '#reference/layers/council/names.ts';
import { noticeOf, noticesIn } from '#reference/layers/council/notices.ts';
import {
  newestKey,
  replacementKind,
  replacementsIn,
} from '#reference/layers/council/replacements.ts';
import { create as createReference } from '#reference/layers/ledger/ledger.ts';
import { create as createPlain } from '#reference/layers/ledger/plain/ledger.ts';
import { councilOver, councilRecord } from '#test/support/council-records.ts';
import {
  alice,
  bob,
  build,
  DIDS,
  emil,
  genesis,
  HOURS,
  movesOf,
  pay,
} from '#test/support/histories.ts';

const content = createContent();
const isDid = (text: string): boolean => text.startsWith('did:key:');
const kind = replacementKind(isDid);
const [one, two, three] = ['one', 'two', 'three'].map((key) => `did:key:z6Mk-${key}` as Did) as [
  Did,
  Did,
  Did,
];

const replaced = (replaces: Did, account: Did): Decision =>
  noticeOf(content, HOURS, replaces, { replaces, account });
const certified = (decisions: readonly Decision[]): readonly Certified[] =>
  decisions.map((decision, index) => ({
    id: `${index + 1}`.padStart(64, '0') as RecordId,
    number: index + 1,
    decision,
  }));
const factsOf = (...decisions: readonly Decision[]): string[] =>
  noticesIn(content, certified(decisions), kind).map(
    ({ number, fact }) => `${number} ${fact.replaces.slice(13)} ${fact.account.slice(13)}`,
  );

describe('notices', () => {
  const notice = replaced(alice, one) as Extract<Decision, { kind: 'ruling' }>;

  test('of an unknown or a wrong form count for nothing', () => {
    const unknown = noticeOf(content, HOURS, alice, { name: 'Alice', account: alice });
    const later = noticeOf(content, HOURS, alice, { replaces: alice, account: one, until: 7 });
    const moving = { ...notice, accounts: [notice.accounts[0]!, { account: bob, credit: '1' }] };
    const spaced = { ...notice, reason: notice.reason.replace(':', ': ') };
    const said = { ...notice, reason: 'never delivered' };
    const cut = { ...notice, reason: notice.reason.slice(0, -1) };
    expect(factsOf(unknown, later, moving, spaced, said, cut, notice)).toEqual(['7 alice one']);
    expect(factsOf(replaced(alice, alice), replaced(alice, 'nobody' as Did))).toEqual([]);
  });

  test('that contradict an earlier one count for nothing; the same again does', () => {
    expect(factsOf(notice, replaced(alice, two), notice)).toEqual(['1 alice one', '3 alice one']);
    // The later notices give one key to two members, and lead back to a key that was replaced.
    expect(factsOf(notice, replaced(bob, one), replaced(one, alice))).toEqual(['1 alice one']);
    expect(factsOf(notice, replaced(one, two), replaced(two, three))).toHaveLength(3);
  });

  test('move a name to the newest key, and show the keys before as replaced', () => {
    const notices = [notice, replaced(one, two), replaced(emil, three)];
    const replacements = replacementsIn(noticesIn(content, certified(notices), kind));
    const registerOf = createRegistry({ ann: alice, bob });
    const newest = (account: Did) => newestKey(account, replacements);
    expect(registerOf([], [...replacements.values()], newest).names).toEqual({
      ann: two,
      bob,
      'ann (replaced)': alice,
      'ann (replaced 2)': one,
      [`...${emil.slice(-8)} (replaced)`]: emil,
    });
  });
});

// --- Whole councils -------------------------------------------------------------------------------

const stewards = ['anna', 'ben', 'cleo', 'dan'].map((name) => `did:key:z6Mk-${name}` as Did);
const [anna, ben, cleo] = stewards as [Did, Did, Did];
const cooperative = { ...genesis, stewards, quorum: 3, names: { bob } };
type Proposal = SignedRecord<'icn/proposal/1'>;

const decided = (
  after: Proposal | undefined,
  decision: Decision,
): readonly [Proposal, ...SignedRecord[]] => {
  const number = (after?.body.number ?? 0) + 1;
  const proposal = councilRecord('icn/proposal/1', anna, {
    epoch: 0,
    number,
    certificate: after?.id ?? null,
    decision,
  });
  const vote = { epoch: 0, number, proposal: proposal.id };
  return [proposal, ...[anna, ben, cleo].map((voter) => councilRecord('icn/vote/1', voter, vote))];
};

/** A node of anna's that hears records and answers what follows. */
const createHearer = (create = createReference) => {
  const ledger = create({ genesis: cooperative });
  const records = new Map<RecordId, SignedRecord>();
  const history = (topic: typeof HOURS, account: Did) =>
    ledger.history(topic, account).map((id) => {
      const record = records.get(id)!;
      const verdict = ledger.verdict(id)!;
      const standing = ledger.standing(id)!;
      const lines = 'accounts' in record.body ? record.body.accounts : [];
      const net = lines
        .filter((line) => line.account === account)
        .reduce((sum, { debit, credit }) => sum + BigInt(debit ?? 0) - BigInt(credit ?? 0), 0n);
      const change = verdict.status === 'accepted' && standing === 'stands' ? net : 0n;
      return { record, verdict, standing, settled: ledger.isSettled(id), change };
    });
  const council = councilOver({ self: anna, genesis: cooperative, ledger, history });
  const { succession } = council;
  const hear = (item: SignedRecord): void => {
    if (item.topic === COUNCIL_TOPIC) return void council.add(item);
    records.set(item.id, item);
    for (const { id } of ledger.add(item).verdicts) council.entryAdded(id);
  };
  return { ledger, council, succession, hear };
};

const likeness = ({ ledger, council, succession }: ReturnType<typeof createHearer>) => ({
  balances: [...ledger.balances(HOURS)],
  credit: [...DIDS, one, two].map((did) => ledger.credit(HOURS, did)),
  names: succession.genesis().names,
  steps: succession.views(),
  accepted: council.accepted.length,
});

const shuffled = <Item>(items: readonly Item[], weights: readonly number[]): Item[] =>
  items
    .map((item, index) => ({ item, weight: (weights[index % weights.length]! * 31 + index) % 97 }))
    .sort((left, right) => left.weight - right.weight)
    .map(({ item }) => item);

describe('a replaced key', () => {
  test('is one state, with certificates, a late entry and a second claim in any order', async () => {
    const seen = { moved: 0, granted: 0, late: 0 };
    const numbers = fc.array(fc.nat(1_000), { minLength: 3, maxLength: 60 });
    await fc.assert(
      fc.property(movesOf(20), numbers, numbers, (moves, left, right) => {
        const first = createHearer();
        const items: SignedRecord[] = [];
        const say = (said: readonly SignedRecord[]): void => {
          items.push(...said);
          for (const each of said) first.hear(each);
        };
        say(build(moves));
        let last: Proposal | undefined;
        const decide = (decision: Decision): void => {
          const said = decided(last, decision);
          [last] = said;
          say(said);
        };
        decide(replaced(bob, one));
        decide(replaced(bob, two));
        for (let due = first.succession.due(); due; due = first.succession.due()) {
          expect(first.council.accepted.length).toBeLessThan(10);
          decide(due);
          if (due.kind === 'ruling') seen.moved += 1;
          if (due.kind === 'grant') seen.granted += 1;
        }
        const tip = [...(first.ledger.tips(HOURS).get(bob) ?? [])].at(-1);
        say([pay(bob, alice, 1, { after: items.find(({ id }) => id === tip) })]);
        if (first.ledger.balance(HOURS, bob) === -1n) seen.late += 1;

        const expected = likeness(first);
        expect(expected.names).toMatchObject({ bob: one, 'bob (replaced)': bob });
        for (const [weights, create] of [
          [left, createReference],
          [right, createPlain],
        ] as const) {
          const other = createHearer(create);
          for (const item of shuffled([...items, ...items.slice(0, 9)], weights)) other.hear(item);
          expect(likeness(other)).toEqual(expected);
        }
        const sum = expected.balances.reduce((total, [, balance]) => total + balance, 0n);
        expect(sum).toBe(0n);
      }),
      { numRuns: 100 },
    );
    // A test in which nothing ever moved would be silent about it.
    expect(Math.min(seen.moved, seen.granted, seen.late)).toBeGreaterThan(0);
  });

  test('whose replacement a grant by hand has ended gets its balance when stewards say it again', () => {
    const { ledger, succession, hear } = createHearer();
    hear(pay(alice, bob, 5));
    let last: Proposal | undefined;
    const decide = (decision: Decision): void => {
      const said = decided(last, decision);
      [last] = said;
      for (const each of said) hear(each);
    };
    decide(replaced(bob, one));
    decide({ kind: 'grant', grants: [{ ...genesis.grants[0]!, account: one }] });
    expect(succession.due()).toBeUndefined();
    decide(replaced(bob, one));
    for (let due = succession.due(); due; due = succession.due()) decide(due);
    expect([bob, one].map((did) => ledger.balance(HOURS, did))).toEqual([0n, 5n]);
  });

  test('changes the founding document that people see, and nothing else does', () => {
    const { succession, hear } = createHearer();
    const before = succession.genesis();
    for (const each of build([])) hear(each);
    // Tables of names hang on the object: a new one each time would cost the square of the members.
    expect(succession.genesis()).toBe(before);
    for (const each of decided(undefined, replaced(bob, one))) hear(each);
    expect(succession.genesis().names).toMatchObject({ bob: one });
  });
});
