/** A common mistake in TypeScript is named at its own line, and correct code that looks like one is left alone. */
import ts from '@typescript/typescript6';
import { expect, it } from 'vitest';
import { mistakeIn } from '#labs/harness/commands/verdict/mistakes/mistakes.ts';
import { wordsOfThrown, wordsOfUnusable } from '#labs/harness/grading/thrown-words.ts';

/** The mistake is in the second line. */
const WRONG = [
  ['const f = (): number => {\n Math.abs(1);\n};', 'missing return: f ends here without one'],
  [
    'const f = (x: 0): string | undefined => { if (x) return;\n String(x);\n};',
    'missing return: f',
  ],
  ['const f = (x: 0): number => { if (x) return 1;\n};', 'missing return: f'],
  ['const o: { add(): number } = { add() {\n Math.abs(1); } };', 'missing return: add'],
  ['const f = () => {\n Math.abs(1); };\nconst x = f();', 'missing return: f'],
  ['const x = [1].filter((n) => {\n n > 0; });', 'missing return: the callback of filter'],
  ['[1].sort((a, b) => {\n a - b; });', 'missing return: the callback of sort'],
  ["const f = (x: 0) => {\n if (x) 'full';\n return 'ok'; };", 'missing return: the value'],
  ['const a = [1];\nconst b: number[] = [0, a];', 'a list inside a list: write ... before a'],
  ['const a = [1];\na.push(a.slice());', 'a list inside a list: write ... before a'],
  ['const a = [1];\nconst b = [0, a];\nconst c: number[] = b;', 'write ... before a'],
  ['const a = [1];\nconst b: number[] = a.map((n) => [n]);', 'a list inside a list: use flatMap'],
  ['const a = new Set([1]);\nconst b: number[] = [a];', 'a whole Set inside a list'],
  ['const a = BigInt(1);\nconst b = a + 1;', 'a bigint mixed with a number'],
  ['const a = BigInt(1);\nconst b = a === 0;', 'a bigint mixed with a number'],
];

const WITHOUT_MISTAKE = [
  "const f = (x: 0): string | undefined => { if (x) return 'a'; };",
  "const f = (x: 0): string | undefined => { if (x) return 'a'; [1].push(1); };",
  'const f = (x: 0 | 1): number => { switch (x) { case 0: return 1; case 1: return 2; } };',
  'declare const todo: () => never; const f = (): number => { todo(); };',
  'const a = [1]; a.map((n) => { a.push(n); }); a.forEach((n) => { a.push(n); });',
  'const f = () => { Math.abs(1); }; const g = () => f(); const h = () => { return f(); };',
  'function* f(): Generator<number> { yield 1; }',
  'class A { a; constructor() { this.a = 1; } set b(n: number) { this.a = n; } }',
  "const a: number[][] = [[1]]; const b = [new Set()]; const other: number = 'one';",
  'const a: number = [1];',
  'const a = BigInt(1) < 0;',
];

const texts = [...WRONG.map(([text]) => text), ...WITHOUT_MISTAKE];
const names = texts.map((_, index) => `${index}.mts`);
const options = {
  strict: true,
  target: ts.ScriptTarget.ES2020,
  lib: ['lib.es2020.d.ts'],
  types: [],
};
const host = ts.createCompilerHost(options);
host.readFile = (path) => texts[names.indexOf(path)] ?? ts.sys.readFile(path);
const program = ts.createProgram(names, options, host);

const mistakeOf = (text: string) => {
  const source = program.getSourceFile(names[texts.indexOf(text)]);
  const [error] = program.getSemanticDiagnostics(source);
  const found = mistakeIn(source, program.getTypeChecker(), error);
  return found && [source.getLineAndCharacterOfPosition(found.position).line + 1, found.text];
};

it.each(WRONG)('names the mistake in %j', (text, words) => {
  expect(mistakeOf(text)).toEqual([2, expect.stringContaining(words)]);
});

it.each(WITHOUT_MISTAKE)('finds none in %j', (text) => {
  expect(mistakeOf(text)).toBeUndefined();
});

it('names a mixed bigint by its exception, without the compiler', async () => {
  const error = await Promise.resolve(1)
    .then((one) => one + 1n)
    .catch((thrown) => thrown);
  expect(wordsOfThrown(error.name, error.message)).toMatch(/^mixes a bigint with another type/);
});

it.each([
  ['undefined', ': is a return missing?'],
  ['3', ''],
])('asks for a return only if the result is undefined: %s', (result, advice) => {
  const message = `fill must return a list, and returned ${result}`;
  expect(wordsOfUnusable('has', 'TypeError', message)).toBe(message + advice);
});
