/** Code with a recent built-in passes in Node.js. A host that lacks it, such as an older browser, names it as the reason. */
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { stop } from '#labs/harness/grading/grade.ts';
import { gradeFiles } from './fixture/lab.ts';

afterAll(stop);

const VERSION = Number.parseInt(process.versions.node);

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
  ['Set.prototype.union', 22, Set.prototype, 'new Set().union(new Set())'],
  ['Iterator.prototype.drop', 22, Iterator.prototype, '[a].values().drop(1)'],
  ['Object.groupBy', 22, Object, 'Object.groupBy([2], Boolean)'],
  ['Map.prototype.getOrInsert', 26, Map.prototype, 'try { new Map().getOrInsert(a, b); } catch {}'],
])('%s', async (name, since, owner, statement) => {
  expect(await reasonsFor(adding(statement))).toEqual([]);
  lack(owner, name.split('.').at(-1)!);
  expect(await reasonsFor(adding(`${statement}; a++`))).toEqual([
    `sum.ts:1 uses ${name}, which Node.js ${VERSION} lacks; Node.js ${since} has it`,
  ]);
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
