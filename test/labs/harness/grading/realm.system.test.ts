/** A closed realm is still the language: what ordinary code does goes on to work. No built-in can be changed. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { ALLOWED_GLOBALS } from '#labs/harness/grading/child/realm.ts';
import { checkOf, gradeFiles, makeEmptyFolder } from './fixture/lab.ts';

const graded = async (statements: string) => {
  const add = 'export const add = (left: number, right: number): number => {';
  const text = `${add}\n  ${statements}\n  return left + right;\n};\n`;
  const { problem, ...result } = await gradeFiles({ 'sum.ts': text }, { checks: ['01.1'] });
  return problem?.reason ?? checkOf({ ...result }, '01.1').reason ?? 'pass';
};

it.each([
  'class Mine extends Error { constructor() { super("mine"); this.name = "Mine"; this.message = "x"; } } new Mine();',
  'const error = new TypeError("a"); error.name = "Other"; error.message = "b";',
  'const plain: { [name: string]: unknown } = {}; plain.toString = () => "x"; plain.constructor = 1; `${plain}`;',
  'const each = Object.assign({}, { valueOf: () => 3, hasOwnProperty: 1 }); if (Number(each) !== 3) throw 1;',
  'function Old(this: object) {} Old.prototype = Object.create(Object.prototype); Old.prototype.constructor = Old;',
  'class Counts extends Map<string, number> { get(key: string) { return super.get(key) ?? 0; } } new Counts().get("a");',
  'class List extends Array<number> { sum() { return this.reduce((a, b) => a + b, 0); } } List.of(1, 2).sum();',
  'function Counts(this: object) {} Counts.prototype = Object.create(Map.prototype); Counts.prototype.constructor = Counts; Counts.prototype.get = () => 1;',
  'const list = [1]; list.push = () => 7; if (list.push(2) !== 7) throw 1;',
  'const heard: unknown[] = []; const hub = new EventTarget(); hub.addEventListener("a", (event) => heard.push((event as CustomEvent).detail)); hub.dispatchEvent(new CustomEvent("a", { detail: 1 })); if (heard[0] !== 1) throw 1;',
  'new Intl.NumberFormat("en").format(1_000); new URL("a", "https://b.example").href; atob(btoa("a"));',
  'function* all() { yield* [1, 2]; } [...all()].map(String).join();',
  'if (new Date(5).getTime() !== 5 || Date.parse("1970-01-01T00:00:00Z") !== 0) throw 1;',
  'if (new Date(0).getTimezoneOffset() !== 0 || !(new Date(0) instanceof Date)) throw 1;',
  'structuredClone({ a: new Map([[1, 2]]) }); new TextDecoder().decode(new TextEncoder().encode("a"));',
  'Buffer.from("ab").toString("hex"); new Uint8Array(4).fill(1).slice(1); new WeakMap(); Symbol("a");',
  'console.table([1]); console.group("a"); console.assert(false, "b"); console.time("c"); console.trace();',
  '"a-b".split(/-/).map((each) => each.replace(/./, "x")); [3, 1].sort((a, b) => a - b).toSorted();',
  'try { JSON.parse("{"); } catch (error) { if (!(error instanceof SyntaxError)) throw error; }',
  'class Both extends SuppressedError { constructor() { super(1, 2); this.name = "Both"; } } new Both();',
  'class Some extends Iterator<number> { constructor() { super(); this.filter = () => this; } } new Some();',
  'let ended = 0; { using a = { [Symbol.dispose]: () => ended++ }, b = [1].values(); } if (ended !== 1) throw 1;',
  'let ended = 0; { using stack = new DisposableStack(); stack.defer(() => ended++); } if (ended !== 1) throw 1;',
  'new Map().getOrInsert(1, []).push(Uint8Array.fromHex("ff").toBase64(), new Float16Array([1.5]));',
  'if (Iterator.concat([1], [2]).drop(1).toArray()[0] !== 2) throw 1; [...new Intl.Segmenter().segment("ab")];',
  'if (Temporal.PlainDate.from("2024-02-28").add({ days: 2 }).month !== 3) throw 1; new Date(5).toTemporalInstant();',
  'const dates = new Intl.DateTimeFormat("en"); if (dates.format(0) !== "1/1/1970") throw 1; dates.formatToParts(0);',
])('%s', async (statements) => {
  expect(await graded(statements)).toBe('pass');
});

const noClock = (name: string): string =>
  `sum.ts:2 uses ${name}: your code has no clock; where time matters, it comes in as an argument`;

it.each([
  [
    'function List() {} List.prototype = Object.create(Array.prototype); List.prototype.constructor = List;',
    'sum.ts:2 assigns `constructor` below a built-in, which is frozen here: write `class ... extends`',
  ],
  ['new Intl.DateTimeFormat("en").format();', noClock('format() without a date')],
  ['Intl.DateTimeFormat().formatToParts(undefined);', noClock('formatToParts() without a date')],
  ['Temporal.Now.instant();', noClock('Temporal.Now')],
  ['new Event("a").timeStamp;', noClock('event.timeStamp')],
  [
    'Map.prototype.get = () => 1;',
    /^sum\.ts:2 throws TypeError: get of a built-in cannot be changed/,
  ],
])('refuses %s', async (statements, reason) => {
  const words = await graded(statements);
  if (typeof reason === 'string') expect(words).toBe(reason);
  else expect(words).toMatch(reason);
});

it('leaves no built-in that code can change', async () => {
  const files = {
    'changeable.ts': readFileSync(new URL('fixture/changeable.ts', import.meta.url), 'utf8'),
    'sum.ts': `import { changeableBuiltIns } from './changeable.ts';
      export const add = () => { throw new Error(JSON.stringify(changeableBuiltIns())); };`,
  };
  const result = await gradeFiles(files, { checks: ['01.1'], limits: { replyMs: 60_000 } });
  expect(checkOf(result, '01.1').reason).toBe('sum.ts:2 throws Error: []');
});

/** These globals reach the machine, need a later turn of the event loop, or serve only globals that do. */
const REMOVED =
  `process global fetch crypto performance navigator localStorage sessionStorage queueMicrotask
  setImmediate setInterval setTimeout clearImmediate clearInterval clearTimeout AbortController AbortSignal
  Blob BroadcastChannel ByteLengthQueuingStrategy CloseEvent CompressionStream CountQueuingStrategy Crypto CryptoKey
  DecompressionStream ErrorEvent File FormData Headers MessageChannel MessageEvent MessagePort Navigator Performance
  PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver PerformanceObserverEntryList
  PerformanceResourceTiming QuotaExceededError ReadableByteStreamController ReadableStream ReadableStreamBYOBReader
  ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader Request Response Storage
  SubtleCrypto TextDecoderStream TextEncoderStream TransformStream TransformStreamDefaultController URLPattern
  WebAssembly WebSocket WritableStream WritableStreamDefaultController WritableStreamDefaultWriter`.split(
    /\s+/,
  );

it('has decided about each global of this Node.js: it is allowed or removed', () => {
  // With `--eval`, the names of all modules would be globals too.
  const script = path.join(makeEmptyFolder(), 'globals.mjs');
  writeFileSync(script, 'console.log(JSON.stringify(Object.getOwnPropertyNames(globalThis)));');
  const names = JSON.parse(
    execFileSync(process.execPath, [script], { encoding: 'utf8' }),
  ) as string[];
  expect(names).toEqual(expect.arrayContaining([...ALLOWED_GLOBALS]));
  expect(names.filter((name) => !ALLOWED_GLOBALS.has(name) && !REMOVED.includes(name))).toEqual([]);
});
