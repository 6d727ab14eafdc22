/** What a learner wrote becomes a whole ledger of the node, which cannot be told from the reference. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CreateLedger } from '#contracts/ledger.ts';
import type { CreateLedger as CreateRules } from '#given/lab-05-mini-ledger';
import { adapter } from '#labs/lab-05-mini-ledger/adapter.ts';
import { create as createReference } from '#reference/layers/ledger/ledger.ts';
import * as ledger from '#solutions/lab-05-mini-ledger/ledger.ts';
import * as past from '#solutions/lab-05-mini-ledger/past.ts';
import {
  HOURS,
  alice,
  bob,
  build,
  deliver,
  deliveryOf,
  genesis,
  movesOf,
  observe,
  pay,
  type Move,
} from '#test/support/histories.ts';

const LENGTH = 30;

const withRules = (create: CreateRules): CreateLedger =>
  adapter({ ledger: { create }, past }).ledger!;
const createOwn = withRules(ledger.create);

describe('a ledger with the rules of a learner', () => {
  it.each([
    ['without forks', (move: Move) => ({ ...move, back: undefined })],
    ['with forks', (move: Move) => move],
  ])('answers as the reference does over random histories %s', async (_, change) => {
    // A gossip knows the records of one topic, so no record of a node links to another one.
    const inOneTopic = (move: Move): Move => ({
      ...change(move),
      topic: HOURS,
      spoil: move.spoil === 'topic' ? undefined : move.spoil,
    });
    const alike = fc.property(movesOf(LENGTH), deliveryOf(LENGTH, true), (moves, delivery) => {
      const records = build(moves.map(inOneTopic));
      const [own, reference] = [createOwn({ genesis }), createReference({ genesis })];
      for (const record of deliver(records, delivery)) {
        expect(own.judge(record).status).toBe(reference.judge(record).status);
        const [mine, theirs] = [own.add(record), reference.add(record)];
        const sorted = ({ balances }: typeof mine) =>
          balances.map(({ account, balance }) => `${account} ${balance}`).sort();
        expect(sorted(mine)).toEqual(sorted(theirs));
      }
      expect(observe(own, records)).toEqual(observe(reference, records));
    });
    await fc.assert(alike, { numRuns: 400 });
  });

  it('shows the balances of the learner, and gives its verdicts', () => {
    const lying = withRules((limitOf, own) => ({
      ...ledger.create(limitOf, own),
      verdictOf: () => 'unauthorised',
      balances: () => new Map([[bob, 7n]]),
    }))({ genesis });
    const payment = pay(alice, bob, 5);
    expect(lying.judge(payment).status).toBe('unauthorised');
    expect(lying.add(payment).balances).toEqual([{ topic: HOURS, account: bob, balance: 7n }]);
    // An account that the learner leaves out has 0.
    expect([...lying.balances(HOURS)]).toEqual([
      [alice, 0n],
      [bob, 7n],
    ]);
  });
});
