/** Code with a recent built-in passes in Node.js. A host that lacks it names it as the reason. */
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { stop } from '#labs/harness/grading/grade.ts';
import { needsNewerNode } from '#labs/harness/grading/result.ts';
import { preloadInChildren } from '#test/support/other-system.ts';
import { gradeFiles } from './fixture/lab.ts';

afterAll(stop);

const adding = (statement: string) =>
  `export const add = (a, b) => { ${statement}; return a + b; };`;

/** Removes a built-in from the grader's process for one test. The child keeps it, so the code must fail by itself. */
const lack = (owner: object, member: string): void => {
  const descriptor = Object.getOwnPropertyDescriptor(owner, member)!;
  Reflect.deleteProperty(owner, member);
  onTestFinished(() => void Object.defineProperty(owner, member, descriptor));
};

const reasonsFor = async (sum: string) => {
  const { checks } = await gradeFiles({ 'sum.ts': sum }, { checks: ['01.1'] });
  return checks.filter(({ verdict }) => verdict !== 'pass').map(({ reason }) => reason);
};

it.each([
  ['Set.prototype.union', Set.prototype, 'new Set().union(new Set())'],
  ['Iterator.prototype.drop', Iterator.prototype, '[a].values().drop(1)'],
  ['Object.groupBy', Object, 'Object.groupBy([2], Boolean)'],
  ['Map.prototype.getOrInsert', Map.prototype, 'try { new Map().getOrInsert(a, b); } catch {}'],
])('%s', async (name, owner, statement) => {
  expect(await reasonsFor(adding(statement))).toEqual([]);
  lack(owner, name.split('.').at(-1)!);
  expect(await reasonsFor(adding(`${statement}; a++`))).toEqual([
    `sum.ts:1 uses ${name}, which this Node.js lacks; Node.js 26 from nodejs.org has it`,
  ]);
});

it('grades in a Node.js without Temporal, and names it where the code uses it', async () => {
  lack(globalThis, 'Temporal');
  preloadInChildren('delete globalThis.Temporal;');
  expect(await reasonsFor(adding(''))).toEqual([]);
  const [reason = ''] = await reasonsFor(adding("Temporal.Duration.from('PT1S')"));
  expect(reason).toMatch(/^sum\.ts:1 uses Temporal, which this Node\.js lacks/);
  expect(needsNewerNode({ reason })).toBe(true);
});

it.each([
  'new Set([a]).map(String)',
  '[a].union([b])',
  "if (typeof Object.groupBy === 'function') Object.groupBy([], String); a++",
  "if ('union' in Set.prototype) new Set().union(new Set()); a++",
])('does not blame Node.js for %s', async (statement) => {
  lack(Set.prototype, 'union');
  lack(Object, 'groupBy');
  const { checks } = await gradeFiles({ 'sum.ts': adding(statement) }, { checks: ['01.1'] });
  expect(checks[0]!.verdict).toBe('fail');
  expect(JSON.stringify(checks)).not.toContain('Node.js');
});
