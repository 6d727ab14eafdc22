/** The line that a learner is shown is the one that defines the function, not one that uses its name. */
import { expect, it } from 'vitest';
import { whereIs } from '#labs/harness/grading/where.ts';

const lineOfSum = (text: string) => {
  const parts = { sum: 'sum.ts' };
  const subject = { base: '/', folders: [], trusted: false, parts, given: {}, edits: [] };
  return whereIs(subject, new Map([['sum.ts', text]]), { file: 'sum.ts', symbol: 'sum' }).line;
};

it.each([
  ['at the top', 'const total = () => {\n  const sum = 0;\n};\nexport const sum = () => 1;', 4],
  ['a method', 'const total = () => {\n  const sum = new Map();\n};\nreturn {\n  sum() {\n', 5],
  ['a function inside', 'class All {\n  sum: number;\n}\n  const sum = (left) => left;', 4],
  ['typed', "let a;\n  const sum = a;\n  const sum: Sums['sum'] = async (left) => left;", 3],
  ['a field of a class', 'class All {\n  readonly sum = (left) => left;\n}', 2],
  ['one declared inside', 'sum(1);\nfunction create() {\n  function sum() {}', 3],
  ['a value, if there is nothing else', '\n  const sum = first;\n', 2],
])('%s', (_, text, line) => {
  expect(lineOfSum(text)).toBe(line);
});
