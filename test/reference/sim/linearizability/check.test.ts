/** The verdicts of the checker, held against the definition. */
import { expect, it } from 'vitest';
import { checkLinearizability, register } from '#reference/library/linearizability.ts';
import { createRandom } from '#reference/sim/random.ts';
import { registerHistory, type RegisterOperation } from '#test/support/register-history.ts';

const endOf = ({ response }: RegisterOperation) => response?.at ?? Infinity;
const opened = ({ client, input, invokedAt }: RegisterOperation) => ({ client, input, invokedAt });
const until = (history: RegisterOperation[], time: number) =>
  history
    .filter(({ invokedAt }) => invokedAt <= time)
    .map((each) => (endOf(each) > time ? opened(each) : each));

/** The oracle tries every order, or only the given one. */
const hasOrder = (
  rest: RegisterOperation[],
  given?: RegisterOperation[],
  before = register.initial,
): boolean =>
  rest.every(({ response }) => !response) ||
  rest.some((first) => {
    if (given && given[0] !== first) return false;
    if (rest.some((other) => endOf(other) < first.invokedAt)) return false;
    const { state, output } = register.step(before, first.input);
    if (first.response && first.response.output !== output) return false;
    return hasOrder(
      rest.filter((other) => other !== first),
      given?.slice(1),
      state,
    );
  });

const random = createRandom('oracle');
const histories = Array.from({ length: 2_000 }, (_, index) =>
  registerHistory(random, index % 9, 1 + (index % 4)).map((each): RegisterOperation => {
    if (random.next() < 0.2) return opened(each);
    if (random.next() < 0.75) return each;
    const output = each.input.kind === 'read' ? Math.floor(random.next() * 3) : 'fail';
    return { ...each, response: { output, at: endOf(each) } };
  }),
);
const good = histories.filter((history) => hasOrder(history));
const bad = histories.filter((history) => !hasOrder(history));

it('finds a valid order wherever brute force finds one', () => {
  expect(good.length).toBeGreaterThan(500);
  const wrong = good.filter((history) => {
    const result = checkLinearizability(register, history);
    return result.verdict !== 'linearizable' || !hasOrder(history, result.order);
  });
  expect(wrong).toEqual([]);
});

it('refuses the others with the shortest prefix that has no order', () => {
  expect(bad.length).toBeGreaterThan(500);
  for (const history of bad) {
    const result = checkLinearizability(register, history);
    if (result.verdict !== 'not linearizable') expect.unreachable(JSON.stringify(history));
    const end = Math.min(...history.map(endOf).filter((time) => !hasOrder(until(history, time))));
    expect(endOf(result.culprit)).toBe(end);
    expect(result.witness).toContain(result.culprit);
    expect(new Set(result.witness)).toEqual(new Set(until(history, end)));
  }
});

it.each([0, 4, 12])('never guesses with a budget of %i', (stepsMax) => {
  const results = histories.map((history) => checkLinearizability(register, history, { stepsMax }));
  expect(results).toContainEqual({ verdict: 'undecided' });
  const wrong = results.filter((result, index) =>
    result.verdict === 'not linearizable'
      ? hasOrder(result.witness) || hasOrder(histories[index]!)
      : result.verdict === 'linearizable' && !hasOrder(histories[index]!),
  );
  expect(wrong).toEqual([]);
});

const read = (output: number | null, invokedAt: number, at: number): RegisterOperation => ({
  client: 'ann',
  input: { kind: 'read' },
  invokedAt,
  response: { output, at },
});

it('blames the wrong one of two responses at the same time', () => {
  const history = [read(null, 0, 1), read(7, 0, 1)];
  for (const each of [history, history.toReversed()]) {
    expect(checkLinearizability(register, each)).toMatchObject({ culprit: history[1] });
  }
});

it('tries neither the 10! orders of ten reads nor the subsets of 30 reads without a response', () => {
  const reads = Array.from({ length: 40 }, () => read(null, 0, 1));
  const history = [...reads.slice(0, 10), ...reads.slice(10).map(opened), read(7, 2, 3)];
  expect(checkLinearizability(register, history, { stepsMax: 200_000 }).verdict).toBe(
    'not linearizable',
  );
});

it('charges for the memory of large states', () => {
  const history = registerHistory(createRandom('memory'), 100, 1);
  const verdictWith = (length: number) =>
    checkLinearizability({ ...register, key: (state) => `${state}`.padEnd(length) }, history, {
      stepsMax: 1_000,
    }).verdict;
  expect([verdictWith(10), verdictWith(1_000)]).toEqual(['linearizable', 'undecided']);
});

it.each([
  [2, 1, 'its response at 1 is before its invocation at 2'],
  [NaN, 1, 'invokedAt must be a finite number, but is NaN'],
  [1, NaN, 'response.at must be a finite number, but is NaN'],
  [1, Infinity, 'response.at must be a finite number, but is Infinity'],
])('refuses an operation from %d to %d', (from, to, reason) => {
  expect(() => checkLinearizability(register, [read(null, -1, -1), read(null, from, to)])).toThrow(
    `index 1 (client ann): ${reason}`,
  );
});

it.each([NaN, -1])('refuses a budget of %d', (stepsMax) => {
  expect(() => checkLinearizability(register, [], { stepsMax })).toThrow('stepsMax must be');
});
