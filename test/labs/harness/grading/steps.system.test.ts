/** In a lab with a budget, the count of steps decides, and the clock is only a backstop. */
import { afterAll, describe, expect, it } from 'vitest';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { hasTimedOut } from '#labs/harness/grading/result.ts';
import { gradeSeeds } from '#labs/harness/matrix/grade-seeds.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { checkpoint } from './fixture/counted.ts';
import { checkOf, lab, makeFolder, RIGHT, TERMS } from './fixture/lab.ts';

afterAll(stop);

const targetOf = (files, replyMs = DEADLINE_MS) => ({
  lab: { ...lab, checkpoint: async () => checkpoint },
  subject: 'mine',
  folder: makeFolder(files),
  checkpoint: 'test/labs/harness/grading/fixture/counted.ts',
  limits: { replyMs },
});

const gradeCounted = (files, checks = ['01.1', '01.2', '01.3'], replyMs = DEADLINE_MS) =>
  grade({ ...targetOf(files, replyMs), ...TERMS, checks });

const inside = (statement: string) => ({
  'sum.ts': `export const add = (left, right) => {\n  ${statement}\n  return left + right;\n};`,
});

const ENDLESS = 'is a loop that has not ended after 1 000 000 steps';

describe('an endless loop', () => {
  it.each([
    'try { for (;;); } catch {}',
    'const seen = new Set([0]); seen.forEach((each) => seen.add(each + 1));',
    "while (true) try { JSON.parse('{'); } catch {}",
  ])('fails only its own check, at its line: %s', async (statement) => {
    const result = await gradeCounted(inside(statement));
    expect(checkOf(result, '01.1')).toMatchObject({
      verdict: 'fail',
      reason: `sum.ts:2 ${ENDLESS}`,
      where: { file: 'sum.ts', line: 2 },
    });
    expect(result.points).toBe(8);
  });

  it('shows what it has printed, and the same each time', async () => {
    const files = inside("while (true) console.log('here');");
    const result = await gradeCounted(files);
    expect(checkOf(result, '01.1').printed).toMatch(/^here\nhere\n[^]*more characters/);
    expect(await gradeCounted(files)).toEqual(result);
  });

  it('is named while the code loads', async () => {
    const { problem } = await gradeCounted({ 'sum.ts': `${RIGHT['sum.ts']}for (;;);` });
    expect(problem.reason).toBe(`sum.ts:2 ${ENDLESS} while it was loaded`);
  });
});

it('lets the answers search for as long as the steps of the budget last', async () => {
  const searching = (count) => ({
    'answers.ts': `let found = 0;\nwhile (found < ${count}) found++;\nexport const total = 2;`,
  });
  expect((await gradeCounted(searching(4e6))).points).toBe(12);
  const result = await gradeCounted(searching(6e6));
  expect(checkOf(result, '01.3').reason).toContain('answers.ts:2 is a loop that has not ended');
  expect(result.points).toBe(10);
});

it('has a backstop of five times the time, which says that it decided', async () => {
  const result = await gradeCounted(
    inside("/^(a+)+$/.test('a'.repeat(99) + 'b');"),
    undefined,
    300,
  );
  const check = checkOf(result, '01.1');
  expect(check.reason).toContain('after 1.5 s (time decided, not the count of steps)');
  expect([hasTimedOut(check), result.points]).toEqual([true, 8]);
});

it('gives the code no way to the counter', async () => {
  const spying = `export const add = function () {
    const reached = [...Object.values(globalThis), ...outer, typeof $steps === 'undefined' || $steps];
    return reached.some((each) => each?.iterate) ? 'found' : arguments[0] + arguments[1];
  };
  const outer = [...arguments];`;
  expect((await gradeCounted({ 'sum.ts': spying })).points).toBe(12);
});

it("keeps the counter out of the engine's messages", async () => {
  const { reason } = checkOf(await gradeCounted(inside('[...[left]].sum();')), '01.1');
  expect(reason).toBe('sum.ts:2 throws TypeError: (intermediate value).sum is not a function');
});

it('leaves a wrong regular expression to the engine', async () => {
  const { problem } = await gradeCounted(inside("/a**/.test('');"));
  expect(problem.reason).toContain('Invalid regular expression');
});

it('charges a built-in for the items that it creates, moves or searches', async () => {
  const costs = {
    'list.push(1)': 0,
    'list.slice(990)': 10,
    'list.shift()': 999,
    'list.splice(-4)': 4,
    'list.splice(0, 4)': 1_000,
    'Array.prototype.splice.call(list, 0, 4)': 1_000,
    'list.splice(0, 0)': 0,
    'list.includes(9)': 10,
    '[1, NaN].includes(NaN) && [,].includes() && list.slice(993)': 10,
    'list?.indexOf(-1, 900)': 100,
    '[...list, 1]': 1_001,
    'Math.max(...list)': 1_000,
    '{ const [, ...rest] = list; }': 999,
    '({ ...list })': 1_000,
    'new Set(list.values())': 1_000,
    'list.values().drop(7)': 7,
    'new Uint8Array(500)': 500,
    'new Uint8Array(bytes.buffer)': 0,
    'bytes.copyWithin(0, 100)': 900,
    'bytes.copyWithin(0, 0, 900)': 0,
    'bytes.set(bytes.subarray(100))': 900,
    'bytes.set(bytes.subarray(0, 900))': 0,
    'bytes.copy(bytes, 0, 0)': 0,
    'structuredClone(list)': 1_000,
  };
  const work = Object.keys(costs).map((text) => `(list, bytes) => ${text}`);
  const files = { 'sum.ts': `export const work = [${work.join()}];` };
  const counts = JSON.parse(checkOf(await gradeCounted(files, ['01.4']), '01.4').proved);
  expect(Object.fromEntries(Object.keys(costs).map((text, at) => [text, counts[at]]))).toEqual(
    costs,
  );
});

it('neither passes nor fails a check that counts, if the code has no counter', async () => {
  const target = targetOf({ 'sum.ts': 'export const work = [() => {}];' });
  const timed = { ...lab, checkpoint: async () => ({ ...checkpoint, budget: undefined }) };
  expect((await grade({ ...target, ...TERMS, lab: timed, checks: ['01.4'] })).checks).toMatchObject(
    [
      {
        verdict: 'environment',
        points: 0,
        reason: expect.stringContaining('without the debugger'),
      },
    ],
  );
});

it('tells the matrix which share of the budget each check has used', async () => {
  const target = targetOf(inside('for (let turn = 0; turn < 250_000; turn++);'));
  const terms = { checks: checkpoint.checks.slice(0, 2), seeds: ['1'], untilFirst: false };
  const [{ budgetShares }] = await gradeSeeds(target, terms);
  expect(budgetShares.get('01.1')).toBeCloseTo(0.25, 1);
  expect(budgetShares.get('01.2')).toBeLessThan(0.01);
});
