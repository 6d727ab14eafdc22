/** A kept answer goes into `answers.ts`, and never replaces code of the learner's. */
import { transformSync } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { withAnswer } from '#labs/workbench/types/write-answer.ts';
import { textOf } from '#test/support/text.ts';

const names = ['one-fault', 'other'];
const written = (text, name = 'one-fault', steps = ['stop s1']) =>
  withAnswer({ text, steps, place: { file: 'a.ts', symbol: 'explain', task: '1.1', name, names } });

/** Runs the text, and returns its answers. An open task is `todo`. */
const answersIn = (text) => {
  const { code } = transformSync(text, { loader: 'ts', format: 'cjs' });
  const module = { exports: {} };
  const todo = () => 'todo';
  // oxlint-disable-next-line no-implied-eval -- the test runs what was written
  new Function('module', 'require', 'todo', code)(module, () => ({ todo }), todo);
  const { explain } = module.exports;
  return typeof explain === 'function' ? explain() : explain;
};

describe('a kept answer', () => {
  it('leaves the other question of a stub open, and the rest of the file as it is', () => {
    const stub = textOf('labs/lab-16-register/stub/answers.ts');
    const once = written(stub);
    expect(answersIn(once)).toEqual({ 'one-fault': ['stop s1'], other: 'todo' });
    expect(once.startsWith(stub.split("todo('16.7')")[0])).toBe(true);
    const twice = written(written(once, 'other', ['a', "it's \\"]), 'one-fault', ['b']);
    expect(answersIn(twice)).toEqual({ 'one-fault': ['b'], other: ['a', "it's \\"] });
  });

  it.each([
    ["() => todo('1.1')", 'todo'],
    ["{ other: ['x'] }", ['x']],
    ['({ "one-fault": [], other: [\'x\'] }) as const', ['x']],
    ["() => ({ other: ['x'], 'one-fault': ['old'] })", ['x']],
    ["() => {\r\n\treturn {\r\n\t\tother: ['x'] // mine\r\n\t};\r\n}", ['x']],
  ])('goes into %s', (value, other) => {
    const text = written(`export const explain: Explain = ${value};`);
    expect(answersIn(text)).toEqual({ 'one-fault': ['stop s1'], other });
  });

  it.each([
    "export const explain = (fault) => (fault === 'other' ? ['x'] : todo('1.1'));",
    "export const explain = () => { const steps = ['x']; return { other: steps }; };",
    "export const explain = (_, { a }) => ({ 'one-fault': [`stop ${a}`] });",
    'export const explain = { ...mine };',
    'export function explain() { return {}; }',
    "export const explain = () => { return { other: ['x'",
    '',
  ])('does not go into %s', (text) => {
    expect(written(text)).toBeUndefined();
  });
});
