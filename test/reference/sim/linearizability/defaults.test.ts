/** A model without `key` and `equals` gets the right verdict, or an error that says what to pass. */
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { checkLinearizability, type Model } from '#reference/library/linearizability.ts';

type Parts = Partial<Model<unknown, unknown, unknown>>;
const call = (input: unknown, output: unknown, at = 0) => ({
  client: 0,
  input,
  invokedAt: at,
  response: { output, at },
});

const matches = (a: unknown, b: unknown, parts: Parts = {}): boolean =>
  checkLinearizability({ initial: 0, step: () => ({ state: 0, output: a }), ...parts }, [
    call(0, b),
  ]).verdict === 'linearizable';

/** Only the second order of two writes explains the read. A cache that confuses the states skips that order. */
const keepsApart = (a: unknown, b: unknown, parts: Parts = {}): boolean => {
  const step = (state: unknown, input: unknown) =>
    input === 'read' ? { state, output: Object.is(state, a) } : { state: input, output: true };
  const history = [call(a, true), call(b, true), call('read', true, 1)];
  return checkLinearizability({ initial: 0, step, ...parts }, history).verdict === 'linearizable';
};

it('tells different values apart, and recognises their copies', () => {
  const primitives = [undefined, null, NaN, Infinity, 1, 1n, '1', '1n', 'null', '', true];
  const values = [
    ...primitives.flatMap((each) => [
      each,
      [each],
      { a: each },
      new Set([each]),
      new Map([['a', each]]),
    ]),
    {},
    [],
    [[]],
    new Map(),
    new Set(),
    ['a,b'],
    ['a', 'b'],
    ['b', 'a'],
  ];
  for (const a of values) {
    expect(values.filter((b) => matches(a, structuredClone(b)))).toEqual([a]);
    expect(values.filter((b) => !keepsApart(a, b))).toEqual([]);
  }
  expect(keepsApart(1, 2, { key: () => '' })).toBe(false);
});

it.each([
  [
    { a: 1, b: 2 },
    { b: 2, a: 1 },
  ],
  [new Set('ab'), new Set('ba')],
  [new Map().set(1, 0).set(2, 0), new Map().set(2, 0).set(1, 0)],
  [[0], [-0]],
])('takes %o and %o as one output, but as two states', (a, b) => {
  expect([matches(a, b), keepsApart(a, b)]).toEqual([true, true]);
});

it('reads the data of a sandbox', () => {
  expect(matches(runInNewContext('({ a: [new Set([1])] })'), { a: [new Set([1])] })).toBe(true);
});

const cycle: unknown[] = [];
cycle.push(cycle);

it.each(
  Object.entries({
    instance: new URL('file:///a'),
    date: new Date(0),
    inherited: Object.create({ a: 1 }),
    function: () => 1,
    symbol: { [Symbol('a')]: 1 },
    named: Object.assign([], { a: 1 }),
    cycle,
  }),
)('asks for key and equals, and then uses them: %s', (_, value) => {
  expect(() => keepsApart(value, 1)).toThrow('Give the model key(state)');
  expect(() => matches(value, {})).toThrow('Give the model equals(a, b)');
  expect(keepsApart(value, 1, { key: (state) => typeof state })).toBe(true);
  expect(matches(value, {}, { equals: (a) => a === value })).toBe(true);
});

it('refuses a state that finds objects by identity', () => {
  expect(() => keepsApart(new Set([{}]), new Set([{}]))).toThrow('by identity');
});

it('refuses a key that is no string', () => {
  expect(() => keepsApart({}, [], { key: (state) => state as string })).toThrow(
    'must return a string',
  );
});

it('refuses a step that changes its state', () => {
  const model: Model<unknown[], unknown, unknown> = {
    initial: [],
    step: (state, input) => ({ state, output: state.push(input) }),
  };
  expect(() => checkLinearizability(model, [call('a', 1)])).toThrow('Return a changed copy');
});
