/**
 * Closes the realm of the code under test. A realm is JavaScript's global object with all its built-ins. Closing it
 * removes the globals that give access to the machine, and freezes the rest. Code that reads the clock then gets a
 * clear error, and no code can patch `Array.prototype.map` to influence `observe`.
 */

/** The error for the use of a forbidden name. Its message is printed after the file and line of that use. */
class Forbidden extends Error {
  override readonly name = 'Forbidden';
}

const TIME = 'your code has no clock; where time matters, it comes in as an argument';
const CHANCE =
  'your code draws no random numbers; where chance matters, it comes in as an argument';
const LATER = 'your code has no timers; where a lab needs one, you return a `schedule` effect';
const SENT = 'your code has no network; where a lab sends messages, you return `send` effects';
const ELSE = 'this global is not available in a lab';

const REASONS: { readonly [name: string]: string } = {
  'Date()': TIME,
  'new Date()': TIME,
  'Date.now': TIME,
  performance: TIME,
  'Intl.DateTimeFormat': TIME,
  'event.timeStamp': TIME,
  'Math.random': CHANCE,
  crypto: CHANCE,
  setTimeout: LATER,
  setInterval: LATER,
  setImmediate: LATER,
  queueMicrotask: 'your code must be synchronous',
  fetch: SENT,
  WebSocket: SENT,
  process: 'your code has no access to the process; to print, use console.log',
};

/** The globals that stay available: those of ECMAScript, and those of the platform that only compute. */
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

/** Matches the globals in which the kit's libraries keep their internal state. These stay readable, but are frozen. */
const OF_LIBRARIES = /^__/;

/** Libraries detect their platform with `typeof navigator`, so this global must be absent. */
const ABSENT = 'navigator';

/** The debugger of VS Code sets this global to `true`, and it cannot be deleted or defined again. */
const DEBUGGER_MARK = '$jsDebugIsRegistered';

/** Throws `Forbidden` for a name. The stack trace omits `guard`, so it begins at the line that used the name. */
const refuse = (name: string, guard: (...given: never[]) => unknown): never => {
  const error = new Forbidden(`uses ${name}: ${REASONS[name] ?? ELSE}`);
  Error.captureStackTrace(error, guard);
  throw error;
};

/** Returns a function that throws `Forbidden` for this name. */
const refusing = (name: string): (() => never) => {
  const guard = (): never => refuse(name, guard);
  return guard;
};

const place = (target: object, name: PropertyKey, value: unknown): void => {
  Object.defineProperty(target, name, { value, writable: true, configurable: true });
};

/** Returns a Date constructor that supports calculations with dates, but cannot read the current time. */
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
 * Lets objects override these properties of a frozen prototype. Normally an assignment such as `error.name = 'Mine'`
 * throws if the inherited property is frozen. Each property therefore becomes an accessor whose setter defines the
 * property on the receiver.
 */
const allowOverrides = (prototype: object, names: readonly string[]): void => {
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
 * Keeps the class name in console output. Node.js uses the first `constructor` in the prototype chain that is not an
 * accessor. This function inserts one directly above the prototype, where `allowOverrides` does not change it.
 * Otherwise a Map is printed as an Object, and an error as `{}`.
 */
const keepName = (prototype: object): void => {
  const above = Object.create(Reflect.getPrototypeOf(prototype)) as object;
  place(above, 'constructor', prototype.constructor);
  // A browser refuses this for EventTarget, from which its global object inherits.
  Reflect.setPrototypeOf(prototype, above);
};

/** The built-ins that programs often extend, or whose methods they override on one object. */
const INHERITED = [Map, Set, WeakMap, WeakSet, EventTarget, Event, Array];

/** Returns whether an accessor for this property would make every `map` and `filter` of an array five times slower. */
const isCostly = (prototype: object, name: string): boolean =>
  prototype === Array.prototype && (name === 'constructor' || name === 'length');

/** Freezes every object that is reachable from the roots, except views of buffers. */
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

/** Returns built-in prototypes that may not be reachable from a global, such as those of iterators and generators. */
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
 * Closes the realm permanently. Code that needs more than the language must import it before this call.
 *
 * @param console The replacement for the global console.
 */
export const closeRealm = (console: object): void => {
  const timeless = createTimelessDate();
  place(Math, 'random', refusing('Math.random'));
  // `DateTimeFormat` formats the current time if it gets no date.
  Object.defineProperty(Intl, 'DateTimeFormat', { get: refusing('Intl.DateTimeFormat') });
  Object.defineProperty(Event.prototype, 'timeStamp', { get: refusing('event.timeStamp') });
  place(globalThis, 'console', console);
  place(globalThis, 'Date', timeless);
  Error.stackTraceLimit = 50;

  const names = Object.getOwnPropertyNames(globalThis);
  const isKept = (name: string): boolean => KEPT.has(name) || OF_LIBRARIES.test(name);
  for (const name of names.filter((name) => !isKept(name))) {
    // Delete first, because some globals are loaded lazily, and redefining such a global would load it.
    Reflect.deleteProperty(globalThis, name);
    if (name === ABSENT || name === DEBUGGER_MARK) continue;
    const guard = refusing(name);
    Object.defineProperty(globalThis, name, { configurable: false, get: guard, set: guard });
  }

  allowOverrides(
    Object.prototype,
    Object.getOwnPropertyNames(Object.prototype).filter((name) => !name.startsWith('__')),
  );
  allowOverrides(Function.prototype, ['constructor', 'toString']);
  for (const { prototype } of [...ERRORS, ...INHERITED]) {
    if (!isCostly(prototype, 'constructor')) keepName(prototype);
    const own = Object.getOwnPropertyNames(prototype);
    allowOverrides(
      prototype,
      own.filter((name) => !isCostly(prototype, name)),
    );
  }

  const kept = names.filter((name) => isKept(name) && name !== 'globalThis');
  freezeAll([...kept.map((name): unknown => Reflect.get(globalThis, name)), ...hidden()]);
  Object.freeze(globalThis);
};
