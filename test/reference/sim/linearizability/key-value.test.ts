/** Merging the values that no get has read decides more histories, and changes no verdict. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  checkKeys,
  checkLinearizability,
  keyValue,
  parseJepsenHistory,
} from '#reference/library/linearizability.ts';

/** The search does not recognise this model, and tries every value. */
const plain = { ...keyValue, step: (state, input) => keyValue.step(state, input) };

/** A file in which the letters are appended at the same time, and a get then sees `seen`. */
const appendsFile = (letters, seen) => {
  const line = (client, type, kind, value) =>
    `{:process ${client}, :type :${type}, :f :${kind}, :key "k", :value ${value}}\n`;
  const appends = (type) =>
    letters.split('').map((letter, client) => line(client, type, 'append', `"${letter}"`));
  const get = [line(0, 'invoke', 'get', 'nil'), line(0, 'ok', 'get', `"${seen}"`)];
  return [...appends('invoke'), ...appends('ok'), ...get].join('');
};

it.each([
  ['lkjihgfedcba', 'linearizable'],
  ['lkjihgfedcb', 'not linearizable'],
])('decides twelve concurrent appends and a get of %s', (seen, verdict) => {
  const { model, keys } = parseJepsenHistory(appendsFile('abcdefghijkl', seen));
  expect(checkKeys(model, keys, { stepsMax: 100_000 }).verdict).toBe(verdict);
  expect(checkKeys(plain, keys, { stepsMax: 100_000 }).verdict).toBe('undecided');
});

it('gives each file the model keyValue itself, which fits every other history too', () => {
  const { model } = parseJepsenHistory(appendsFile('ab', 'ab'));
  expect(model).toBe(keyValue);
  const other = parseJepsenHistory(appendsFile('xyz', 'zyx'));
  expect(checkKeys(model, other.keys).verdict).toBe('linearizable');
});

it('respects what a program has changed in a copy of the model', () => {
  const verdictOf = (changes, seen) =>
    checkKeys({ ...keyValue, ...changes }, parseJepsenHistory(appendsFile('ab', seen)).keys)
      .verdict;
  expect(verdictOf({ initial: '0' }, '0ba')).toBe('linearizable');
  expect(verdictOf({ initial: '0' }, 'ba')).toBe('not linearizable');
  const equals = (a, b) => a.toLowerCase() === b.toLowerCase();
  expect(verdictOf({ equals }, 'BA')).toBe('linearizable');
});

it('still refuses a value that is no string', () => {
  const put = { client: 0, input: { kind: 'put', value: 1 }, invokedAt: 0 };
  const history = [{ ...put, response: { output: 'ok', at: 1 } }];
  expect(() => checkLinearizability(keyValue, history)).toThrow(TypeError);
});

/** The values are digits, like the one that stands for all unread values. */
const digits = (maxLength) => fc.string({ unit: fc.constantFrom('0', '1'), maxLength });
const operation = fc
  .record({
    kind: fc.constantFrom('get', 'put', 'append', 'append'),
    value: digits(1),
    seen: digits(3),
    invokedAt: fc.nat(6),
    duration: fc.option(fc.nat(4)),
  })
  .map(({ kind, value, seen, invokedAt, duration }) => ({
    client: 0,
    input: kind === 'get' ? { kind } : { kind, value },
    invokedAt,
    ...(duration !== null && {
      response: { output: kind === 'get' ? seen : 'ok', at: invokedAt + duration },
    }),
  }));

it('finds the violation that the plain search finds, or an order that gives every output', async () => {
  const verdicts = new Set();
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 8 }), (history) => {
      const [found, expected] = [keyValue, plain].map((model) =>
        checkLinearizability(model, history),
      );
      verdicts.add(found.verdict);
      expect({ ...found, order: undefined }).toEqual({ ...expected, order: undefined });
      let state = '';
      const wrong = (found.order ?? []).filter(({ input, response }) => {
        const next = keyValue.step(state, input);
        state = next.state;
        return response && response.output !== next.output;
      });
      expect(wrong).toEqual([]);
    }),
    { numRuns: 2_000 },
  );
  expect(verdicts).toEqual(new Set(['linearizable', 'not linearizable']));
});
