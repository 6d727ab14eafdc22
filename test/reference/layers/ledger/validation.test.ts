/** The verdict as a function: which status comes first where several apply. */
import { expect, test } from 'vitest';
import { AMOUNT_MAX, LEDGER_STATUSES } from '#contracts/ledger.ts';
import { contextOf, type ValidationContext } from '#reference/layers/ledger/validation-context.ts';
import type { StoredEntry } from '#reference/layers/ledger/stored-entry.ts';
import { validate } from '#reference/layers/ledger/validation.ts';
import { createLimits } from '#reference/layers/ledger/limits.ts';
import { createState } from '#reference/layers/ledger/state.ts';
import { alice, bob, charlie, dispute, genesis, pay } from '#test/support/histories.ts';

const HIGH = AMOUNT_MAX + 1n;
const entry = pay(bob, alice, 1);
const blank = contextOf(createState(createLimits(genesis)), entry);
const later = { id: entry.id, timestamp: entry.timestamp + 1 } as StoredEntry;
const owing = new Map([
  [bob, -1n],
  [alice, 1n],
]);

/** Everything is wrong with it. */
const hopeless: ValidationContext = {
  ...blank,
  record: { ...entry, sequence: 2 },
  isKnown: true,
  form: { amounts: [0n], nets: new Map([[charlie, -1n]]) },
  missing: entry.id,
  previous: later,
  credit: () => ({ balance: 0n, limit: 0n, provided: 0n }),
};

/** What takes away one fault and leaves all others. */
const repairs: readonly Partial<ValidationContext>[] = [
  { isKnown: false },
  { form: { ...hopeless.form, amounts: [0n, HIGH] } },
  { form: { ...hopeless.form, amounts: [1n, HIGH] } },
  { form: { ...hopeless.form, amounts: [1n, 1n] } },
  {
    form: {
      amounts: [1n, 1n],
      nets: new Map([
        [charlie, -1n],
        [bob, 1n],
      ]),
    },
  },
  { form: { amounts: [1n, 1n], nets: owing } },
  { missing: undefined },
  { record: entry },
  { previous: undefined },
  { credit: () => ({ balance: 0n, limit: 1n, provided: 0n }) },
];

test('one fault repaired after the other, a record goes through all statuses in the order of the contract', () => {
  let context = hopeless;
  const statuses = [validate(context).status];
  for (const repair of repairs) {
    context = { ...context, ...repair };
    statuses.push(validate(context).status);
  }
  expect(statuses).toEqual(LEDGER_STATUSES);
});

test('a dispute has no lines, and is refused where its author has no part in the entry', () => {
  const filed: ValidationContext = {
    ...blank,
    record: dispute(charlie, entry),
    form: { amounts: [], nets: new Map() },
  };
  expect(validate(filed).status).toBe('accepted');
  expect(validate({ ...filed, objection: () => 'no party' })).toEqual({
    status: 'unauthorised',
    reason: 'no party',
  });
});
