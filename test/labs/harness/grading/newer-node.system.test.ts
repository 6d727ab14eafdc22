/** Code with a newer built-in passes where Node.js has it, and is told which Node.js has it everywhere else. */
import { afterAll, expect, it } from 'vitest';
import { stop } from '#labs/harness/grading/grade.ts';
import { gradeFiles } from './fixture/lab.ts';

afterAll(stop);

const VERSION = Number.parseInt(process.versions.node);

const adding = (statement: string) =>
  `export const add = (a, b) => { ${statement}; return a + b; };`;

it.each([
  ['Set.prototype.union', 22, 'sum.ts', adding('const union = new Set().union(new Set())')],
  ['Iterator.prototype.map', 22, 'sum.ts', adding('const all = [a].values(); all.map(String)')],
  ['Iterator', 22, 'sum.ts', `Iterator.from([]); ${adding('')}`],
  [
    'Object.groupBy',
    22,
    'answers.ts',
    'export const total = Object.groupBy([2], Boolean).true[0];',
  ],
  [
    'Map.prototype.getOrInsert',
    26,
    'sum.ts',
    adding('try { new Map().getOrInsert(a, b); } catch { return -1; }'),
  ],
])('%s', async (name, since, file, text) => {
  const { checks } = await gradeFiles({ [file]: text });
  const reasons = checks.filter(({ verdict }) => verdict !== 'pass').map(({ reason }) => reason);
  const reason = `${file}:1 uses ${name}, which Node.js ${VERSION} lacks; Node.js ${since} has it`;
  expect([...new Set(reasons)]).toEqual(VERSION < since ? [reason] : []);
});

it.each([
  'new Set([a]).map(String)',
  '[a].union([b])',
  "if (typeof Object.groupBy === 'function') Object.groupBy([], String); a++",
  "if ('union' in Set.prototype) new Set().union(new Set()); a++",
])('does not blame Node.js for %s', async (statement) => {
  const { checks } = await gradeFiles({ 'sum.ts': adding(statement) }, { checks: ['01.1'] });
  expect(checks[0]!.verdict).toBe('fail');
  expect(JSON.stringify(checks)).not.toContain('Node.js');
});
