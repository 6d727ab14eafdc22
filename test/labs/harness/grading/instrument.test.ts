/** Instrumented code does what it did before, and an endless loop is stopped at its own line. */
import { Script } from 'node:vm';
import { afterAll, describe, expect, it } from 'vitest';
import { isSuperlinear } from '#labs/harness/checks/growth.ts';
import { allowElements, COUNTER, startCount } from '#labs/harness/checks/step-counter.ts';
import { stop } from '#labs/harness/grading/grade.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { bundleOf } from '#labs/harness/grading/others.ts';
import { lab, makeFolder } from './fixture/lab.ts';

afterAll(stop);
afterAll(() => startCount(undefined, undefined));

/** Runs the body of a function, whose first line is line 2 of `sum.ts`. */
const run = async (body: string, { isCounted = true, elements = 0, files = {} } = {}) => {
  const folder = makeFolder({ 'sum.ts': `export const run = () => {\n${body}\n};`, ...files });
  const { bundle } = await bundleOf(nodeHost, { lab, folder });
  const { script, filename } = isCounted ? bundle.counted() : bundle;
  const parts = new Script(script, { filename }).runInThisContext()(undefined, undefined, COUNTER);
  let overrun;
  const onOverrun = ({ message, stack }) => {
    const { file, line } = bundle.locate(stack);
    overrun = `${file}:${line} ${message}`;
  };
  startCount({ iterations: 2_000, steps: 5_000_000 }, { onOverrun });
  allowElements(elements);
  try {
    const value = await parts.sum.run();
    return overrun ?? value;
  } catch (error) {
    return overrun ?? `line ${bundle.locate(error.stack).line}: ${error.message}`;
  }
};

it.each([
  'let n = 0; b: a: for (const i of [1, 2]) c: while (true) { n += i; continue a; } return n;',
  'let n = 0; if (n) for (;;); else do n++; while (n < 3); for (const k in { a: 1 }) n++; return n;',
  'const fs = []; for (let i = 0; i < 2; i++) fs.push(() => i); return fs.map((f) => f());',
  'const f = (a) => (b = () => ({ ...a })) => (1, b()); return [f({ x: 1 })(), f.name, f.length];',
  'let a, r; [a, ...r] = [1, 2, 3]; const [b, ...s] = r, c = 4; return [a, r, b, s, c];',
  'for (const [a, ...r] of [[1, 2]]) for (let [b, ...s] = r; ; ) return [a, b, s];',
  'return [new Map([[1, 2]]).get(1), new new Set([1]).constructor([2]), new Array(...[2]).length];',
  'function* g() { for (;;) { const x = yield; yield x + (yield* [1]); } } const i = g(); i.next(); return [i.next(2), i.next()];',
  'return (async () => { let n = 0; for await (const x of [1, 2]) n += (await x) * 2; return n; })();',
  'class A { static n = [...[1]]; get x() { return 1; } } class B extends A { constructor() { super(); } } return [new B().x, A.n];',
  'const $steps = 1, $steps_ = 2; try { throw $steps; } catch (e) { return e + $steps_; }',
  'for (const x of [1]) for (const y of [...[x]]) {\nconst list = [...[y]];\nreturn list.at(5).name; }',
  'const map = new Map();\nreturn map.includes(1);',
])('changes no result: %s', async (body) => {
  const plain = await run(body, { isCounted: false });
  expect(plain).toBeDefined();
  expect(await run(body)).toEqual(plain);
});

describe('the budget', () => {
  const endless = (line: number, steps = '1 000 000'): string =>
    `sum.ts:${line} is a loop that has not ended after ${steps} steps`;

  it.each([
    ['a loop without braces', 'let n = 0;\nwhile (true)\n  n++;', 3],
    ['a long head', 'for (\nlet n = 0;\n;\nn++\n)\n{}', 2],
    ['the outer loop', 'while (true) {\nfor (let n = 0; n < 99; n++);\n}', 2],
    ['the inner loop', 'for (let n = 0; n < 99; n++) {\nwhile (true);\n}', 3],
    ['a loop that catches', 'for (;;) {\ntry {\nfor (;;);\n} catch {}\n}', 4],
    ['a loop whose error is dropped', 'try {\nfor (;;);\n} finally {\nreturn 1;\n}', 3],
    ['a list that grows', 'let list = [];\nfor (;;) list = [...list, 1];', 3],
    ['a generator that is spread', 'function* all() {\nfor (;;) yield 1;\n}\n[...all()];', 3],
    [
      'a generator that never yields',
      'function* all() {\nfor (;;) if (0) yield;\n}\nall().next();',
      3,
    ],
  ])('names the line of %s', async (_, body, line) => {
    expect(await run(body)).toBe(endless(line));
  });

  it('lets a loop with few iterations use all steps, and no more', async () => {
    const nested = (count) =>
      `for (let a = 0; a < ${count}; a++)\nfor (let b = 0; b < 1e4; b++);\nreturn 1;`;
    expect(await run(nested(400))).toBe(1);
    expect(await run(nested(600))).toBe(endless(2, '5 000 000'));
  });

  it('gives a long input more iterations', async () => {
    const body = 'for (let n = 0; n < 2e6; n++);\nreturn 1;';
    expect(await run(body)).toBe(endless(2));
    expect(await run(body, { elements: 2e5 })).toBe(1);
  });

  it('lets a generator serve a whole run', async () => {
    const body = `const ids = (function* () { for (let id = 0; ; ) yield id++; })();
      const next = () => ids.next().value;
      return Array.from({ length: 1e6 }, next).at(-1);`;
    expect(await run(body)).toBe(999_999);
  });

  it('ends a recursion that has no loop', async () => {
    expect(
      await run('\nconst walk = (n) => n === 0 || walk(n - 1) + walk(n - 1);\nwalk(60);'),
    ).toBe('sum.ts:3 was still working after 10 000 000 steps');
  });

  it('counts in every file of the folder, whatever its comments claim', async () => {
    const files = {
      'sum.ts': "export { run } from './other.ts';",
      'other.ts':
        'const text = `\n  // ../kit.ts\n`;\n// ../kit.ts\nexport const run = () => { for (;;); };',
    };
    expect(await run('', { files })).toMatch(/^other\.ts:5 is a loop/);
  });
});

it.each([
  [1.3, 1.3, false],
  [9.5, 14.5, false],
  [3, 14, false],
  [3, 18, true],
  [64, 1_002, true],
])('calls %d and %d operations for each element superlinear: %s', (short, long, isSuch) => {
  expect(isSuperlinear({ short, long })).toBe(isSuch);
});
