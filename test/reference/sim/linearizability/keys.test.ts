/** Keys take turns, and get the verdicts that they would get alone. */
import { expect, it, vi } from 'vitest';
import { checkKeys, checkLinearizability, keyValue } from '#reference/library/linearizability.ts';

/** Concurrent appends of these letters, and then a get. The search tries their reverse order last. */
const appends = (letters, seen) => [
  ...letters.split('').map((value) => ({
    client: value,
    input: { kind: 'append', value },
    invokedAt: 0,
    response: { output: 'ok', at: 1 },
  })),
  { client: 0, input: { kind: 'get' }, invokedAt: 2, response: { output: seen, at: 3 } },
];
const [good, bad] = [appends('abcde', 'edcba'), appends('abcde', 'abcd')];
const hopeless = appends('abcdefghijkl', 'lkjihgfedcba');
const keys = (histories) => new Map(Object.entries(histories));

it('finds a bad key behind one that would use up its budget', () => {
  const step = vi.fn<typeof keyValue.step>((state, input) => keyValue.step(state, input));
  expect(checkKeys({ ...keyValue, step }, keys({ hopeless, good, bad }))).toEqual({
    ...checkLinearizability(keyValue, bad),
    verdict: 'not linearizable',
    key: 'bad',
  });
  expect(step.mock.calls.length).toBeLessThan(10_000);
});

it('gives every key the whole budget in the end', () => {
  // Its first turn gives a key with eight operations 512 steps.
  const slow = appends('abcdefg', 'gfedcba');
  const needed = [512, 1_600].filter(
    (stepsMax) => checkLinearizability(keyValue, slow, { stepsMax }).verdict === 'linearizable',
  );
  expect(needed).toEqual([1_600]);
  const store = keys({ a: slow, b: slow, empty: [], c: slow });
  expect(checkKeys(keyValue, store, { stepsMax: 1_600 })).toEqual({ verdict: 'linearizable' });
  expect(checkKeys(keyValue, store, { stepsMax: 400 })).toEqual({
    verdict: 'undecided',
    keys: ['a', 'b', 'c'],
  });
});

it('goes on after an undecided key', () => {
  const options = { stepsMax: 800 };
  expect(checkKeys(keyValue, keys({ hopeless, good }), options)).toEqual({
    verdict: 'undecided',
    keys: ['hopeless'],
  });
  expect(checkKeys(keyValue, keys({ hopeless, bad }), options)).toMatchObject({ key: 'bad' });
});

it('refuses a budget that is no number', () => {
  expect(() => checkKeys(keyValue, keys({ good }), { stepsMax: NaN })).toThrow(RangeError);
});
