/**
 * Closes the realm in which the code under test runs: what is no part of the language is gone, and
 * what is part of it cannot be changed. So a core that asks the machine for the time is told so, and
 * a patched `Array.prototype.map` cannot reach the code that observes.
 */

/** A name that a core has no use for; its message follows the place where it is named. */
class Forbidden extends Error {
  override readonly name = 'Forbidden';
}

const TIME = 'your code has no clock; where time matters, it comes in as an argument';
const CHANCE =
  'your code draws no random numbers; where chance matters, it comes in as an argument';
const LATER = 'a core returns a `schedule` effect';
const SENT = 'a core returns `send` effects';
const ELSE = 'a lab has the language and its contracts, and nothing else';

const REASONS: { readonly [name: string]: string } = {
  Date: TIME,
  'Date.now': TIME,
  performance: TIME,
  'Intl.DateTimeFormat': TIME,
  'event.timeStamp': TIME,
  'Math.random': CHANCE,
  crypto: CHANCE,
  setTimeout: LATER,
  setInterval: LATER,
  setImmediate: LATER,
  queueMicrotask: 'a core returns effects, and the host orders them',
  fetch: SENT,
  WebSocket: SENT,
  process: 'a core asks nothing of the process that it runs in',
};

/** The globals of ECMAScript, and those of the platform that compute and do nothing else. */
const KEPT = new Set(
  `globalThis Infinity NaN undefined eval isFinite isNaN parseFloat parseInt decodeURI
  decodeURIComponent encodeURI encodeURIComponent escape unescape AggregateError Array ArrayBuffer
  AsyncDisposableStack BigInt BigInt64Array BigUint64Array Boolean DataView Date DisposableStack Error
  EvalError FinalizationRegistry Float16Array Float32Array Float64Array Function Int8Array Int16Array
  Int32Array Iterator Map Number Object Promise Proxy RangeError ReferenceError RegExp Set
  SharedArrayBuffer String SuppressedError Symbol SyntaxError TypeError URIError Uint8Array
  Uint8ClampedArray Uint16Array Uint32Array WeakMap WeakRef WeakSet Atomics JSON Math Reflect
  console structuredClone TextEncoder TextDecoder Buffer Intl Event CustomEvent EventTarget URL
  URLSearchParams DOMException atob btoa`.split(/\s+/),
);

/**
 * Names under which libraries of the kit keep what they share with themselves. They go on reading it
 * here, and nobody can change it.
 */
const OF_LIBRARIES = /^__/;

/** Libraries ask `typeof navigator` to know their platform. It has to be absent, as in Node 20. */
const ABSENT = 'navigator';

/** The debugger of VS Code sets this global to `true`, and it cannot be deleted or defined again. */
const DEBUGGER_MARK = '$jsDebugIsRegistered';

/** Refuses a name. The stack begins below `guard`: at the line that used the name. */
const refuse = (name: string, guard: (...given: never[]) => unknown): never => {
  const error = new Forbidden(`uses ${name}: ${REASONS[name] ?? ELSE}`);
  Error.captureStackTrace(error, guard);
  throw error;
};

/** A function that refuses a name when it is called. */
const refusing = (name: string): (() => never) => {
  const guard = (): never => refuse(name, guard);
  return guard;
};

const place = (target: object, name: PropertyKey, value: unknown): void => {
  Object.defineProperty(target, name, { value, writable: true, configurable: true });
};

/** A Date that can be computed with, and does not know what time it is. */
const createTimelessDate = (): DateConstructor => {
  const construct = (target: DateConstructor, given: unknown[], as: NewableFunction): Date =>
    given.length === 0
      ? refuse('new Date()', construct)
      : (Reflect.construct(target, given, as) as Date);
  const timeless = new Proxy(Date, { construct, apply: refusing('Date()') });
  place(Date, 'now', refusing('Date.now'));
  place(Date.prototype, 'constructor', timeless);
  return timeless;
};

/**
 * A frozen property that is inherited cannot be assigned below: `error.name = 'Mine'` would throw. The
 * properties that are commonly given anew become accessors, which define them on the receiver.
 */
const allowBelow = (prototype: object, names: readonly string[]): void => {
  for (const name of names) {
    const found = Object.getOwnPropertyDescriptor(prototype, name);
    if (!found?.configurable || !('value' in found)) continue;
    const inherited: unknown = found.value;
    Object.defineProperty(prototype, name, {
      enumerable: false,
      configurable: false,
      get: () => inherited,
      set(this: object, value: unknown) {
        if (this === prototype) throw new TypeError(`${name} of a built-in cannot be changed`);
        const own = { value, writable: true, enumerable: true, configurable: true };
        Object.defineProperty(this, name, own);
      },
    });
  }
};

/**
 * Node.js prints an object by the first `constructor` among its prototypes that is no accessor. This puts one directly
 * above the prototype, where `allowBelow` leaves it alone. Without it, a Map is printed as an Object, and an error as `{}`.
 */
const keepName = (prototype: object): void => {
  const above = Object.create(Reflect.getPrototypeOf(prototype)) as object;
  place(above, 'constructor', prototype.constructor);
  // A browser refuses this for EventTarget, from which its global object inherits.
  Reflect.setPrototypeOf(prototype, above);
};

/** Built-ins that people inherit from, or whose methods they replace on one object. */
const INHERITED = [Map, Set, WeakMap, WeakSet, EventTarget, Event, Array];

/** An accessor in its place would make every `map` and `filter` of a list five times slower. */
const isCostly = (prototype: object, name: string): boolean =>
  prototype === Array.prototype && (name === 'constructor' || name === 'length');

/** Freezes all that can be reached from there. */
const freezeAll = (roots: readonly unknown[]): void => {
  const seen = new Set<unknown>();
  const left = [...roots];
  while (left.length > 0) {
    const value = left.pop();
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null) continue;
    if (seen.has(value)) continue;
    seen.add(value);
    for (const key of Reflect.ownKeys(value)) {
      const { value: held, get, set } = Object.getOwnPropertyDescriptor(value, key)!;
      left.push(held, get, set);
    }
    left.push(Object.getPrototypeOf(value));
    if (!ArrayBuffer.isView(value)) Object.freeze(value);
  }
};

/** What no global names. */
const hidden = (): readonly unknown[] => {
  const prototypes = [
    [][Symbol.iterator](),
    new Map()[Symbol.iterator](),
    new Set()[Symbol.iterator](),
    ''[Symbol.iterator](),
    ''.matchAll(/./g),
    (function* () {})(),
    (async function* () {})(),
    async () => {},
    function* () {},
    async function* () {},
    new Uint8Array(),
  ];
  return prototypes.map((value) => Object.getPrototypeOf(value) as unknown);
};

const ERRORS = [
  Error,
  AggregateError,
  EvalError,
  RangeError,
  ReferenceError,
  SyntaxError,
  TypeError,
  URIError,
];

/**
 * Closes the realm for good. Whoever needs more than the language must have imported it before.
 *
 * @param console takes the place of the global one.
 */
export const closeRealm = (console: object): void => {
  const timeless = createTimelessDate();
  place(Math, 'random', refusing('Math.random'));
  // It formats the present moment if it is given none.
  Object.defineProperty(Intl, 'DateTimeFormat', { get: refusing('Intl.DateTimeFormat') });
  Object.defineProperty(Event.prototype, 'timeStamp', { get: refusing('event.timeStamp') });
  place(globalThis, 'console', console);
  place(globalThis, 'Date', timeless);
  Error.stackTraceLimit = 50;

  const names = Object.getOwnPropertyNames(globalThis);
  const isKept = (name: string): boolean => KEPT.has(name) || OF_LIBRARIES.test(name);
  for (const name of names.filter((name) => !isKept(name))) {
    // Some are loaded when they are first touched, and to define them anew is a touch.
    Reflect.deleteProperty(globalThis, name);
    if (name === ABSENT || name === DEBUGGER_MARK) continue;
    const guard = refusing(name);
    Object.defineProperty(globalThis, name, { configurable: false, get: guard, set: guard });
  }

  allowBelow(
    Object.prototype,
    Object.getOwnPropertyNames(Object.prototype).filter((name) => !name.startsWith('__')),
  );
  allowBelow(Function.prototype, ['constructor', 'toString']);
  for (const { prototype } of [...ERRORS, ...INHERITED]) {
    if (!isCostly(prototype, 'constructor')) keepName(prototype);
    const own = Object.getOwnPropertyNames(prototype);
    allowBelow(
      prototype,
      own.filter((name) => !isCostly(prototype, name)),
    );
  }

  const kept = names.filter((name) => isKept(name) && name !== 'globalThis');
  freezeAll([...kept.map((name): unknown => Reflect.get(globalThis, name)), ...hidden()]);
  Object.freeze(globalThis);
};
