/** In the closed realm, values are printed as this version of Node.js prints them outside of it. */
import { inspect } from 'node:util';
import { runInThisContext } from 'node:vm';
import { expect, it } from 'vitest';
import { checkOf, gradeFiles, RIGHT } from './fixture/lab.ts';

const printedBy = async (values: readonly string[]): Promise<string | undefined> => {
  const prints = values.map((value) => `console.log(${value});`).join('\n');
  const result = await gradeFiles({ 'sum.ts': RIGHT['sum.ts'] + prints }, { checks: ['01.1'] });
  return result.problem?.reason ?? checkOf(result, '01.1').printed;
};

it('prints built-in values as Node.js does, and errors without their frames', async () => {
  const values = [
    'new Map([["pia", new Set([2n])]])',
    '{ a: { b: { c: new Map([[1, 2]]), d: { e: 1 }, f: Buffer.from("a") } } }',
    '[new WeakMap(), new WeakSet(), new WeakRef({})]',
    '[new Uint8Array(2), new ArrayBuffer(1)]',
    'Buffer.from("ab")',
    'new Map([[1, [Buffer.from("ab")]]])',
    'new URLSearchParams("a=1")',
    'new URL("https://a.example")',
    '[new Date(0), /a/g, Promise.resolve(new Set())]',
    '[Object(1), Object("a"), Object(1n), Symbol("a"), Object.create(null)]',
    '[function named() {}, async () => {}, class Log {}, Map]',
    '[new (class Peer { a = 1 })(), new (class Counts extends Map {})()]',
    '[new Map([[1, 2]]).entries(), new Set([1]).values()]',
    '[[].values(), (function* () {})()]',
    'new Error("a")',
    'new (class LateError extends RangeError {})("a")',
    'Object.assign(new TypeError("a"), { code: 1 })',
  ];
  const outside = values.map((value) =>
    inspect(runInThisContext(`(${value})`), { breakLength: 100 }).replaceAll(
      /\n +at .*?(?=(?: \{)?$)/gm,
      '',
    ),
  );
  expect(await printedBy(values)).toBe(`${outside.join('\n')}\n`);
});

it('runs no getter, trap, custom inspect or toString of the learner', async () => {
  const body = '() { console.log("RAN"); }';
  const custom = `{ [Symbol.for("nodejs.util.inspect.custom")]${body} }`;
  const printed = await printedBy([
    `{ get a${body}, toString${body} }`,
    `new Proxy({}, { get${body}, ownKeys${body}, getPrototypeOf${body} })`,
    `[[[${custom}]]]`,
    `new (class ${custom})()`,
    `new Map([[${custom}, 1]])`,
    `new Set([${custom}]).values()`,
    `Promise.resolve(${custom})`,
    `new Error("a", { cause: ${custom} })`,
    `Object.defineProperties(Buffer.from("a"), Object.getOwnPropertyDescriptors(${custom}))`,
    `Object.defineProperty(Buffer.from("a"), "b", { enumerable: true, get${body} })`,
    `[{ get [Symbol.toStringTag]${body} }]`,
    `new (class extends Map { *[Symbol.iterator]${body} })([[1, 2]])`,
    `Object.defineProperty(new Error("a"), "message", { get${body} })`,
    // The getter is back afterwards.
    '((tagged) => (console.log(tagged), tagged[Symbol.toStringTag]))({ get [Symbol.toStringTag]() { return "end"; } })',
  ]);
  expect(printed).toMatch(/end\n$/);
  expect(printed).not.toContain('RAN');
});
