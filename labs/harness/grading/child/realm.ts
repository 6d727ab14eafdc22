/**
 * Closes the realm of the code under test. A realm is JavaScript's global object with all its built-ins. Closing it
 * removes the globals that give access to the machine, and freezes the rest. Code that reads the clock then gets a
 * clear error.
 */
import { freezeBuiltIns } from './freezing.ts';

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

const FORMAT = 'format() without a date';
const FORMAT_TO_PARTS = 'formatToParts() without a date';

const REASONS: { readonly [name: string]: string } = {
  'Date()': TIME,
  'new Date()': TIME,
  'Date.now': TIME,
  performance: TIME,
  'Temporal.Now': TIME,
  [FORMAT]: TIME,
  [FORMAT_TO_PARTS]: TIME,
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
export const ALLOWED_GLOBALS: ReadonlySet<string> = new Set(
  `globalThis Infinity NaN undefined eval isFinite isNaN parseFloat parseInt decodeURI
  decodeURIComponent encodeURI encodeURIComponent escape unescape AggregateError Array ArrayBuffer
  AsyncDisposableStack BigInt BigInt64Array BigUint64Array Boolean DataView Date DisposableStack Error
  EvalError FinalizationRegistry Float16Array Float32Array Float64Array Function Int8Array Int16Array
  Int32Array Iterator Map Number Object Promise Proxy RangeError ReferenceError RegExp Set
  SharedArrayBuffer String SuppressedError Symbol SyntaxError Temporal TypeError URIError Uint8Array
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

/** Returns a function that formats a given date. Without a date, the original would format the current time. */
const needingDate = (name: string, format: CallableFunction): CallableFunction => {
  const apply = (target: CallableFunction, receiver: unknown, given: unknown[]): unknown =>
    given[0] === undefined ? refuse(name, apply) : Reflect.apply(target, receiver, given);
  return new Proxy(format, { apply });
};

/** Replaces each way to the current time in the allowed globals. */
const removeClock = (): void => {
  place(globalThis, 'Date', createTimelessDate());
  Object.defineProperty(Event.prototype, 'timeStamp', { get: refusing('event.timeStamp') });
  // Some browsers and some builds of Node.js lack Temporal.
  if (globalThis.Temporal)
    Object.defineProperty(Temporal, 'Now', { get: refusing('Temporal.Now') });

  const { prototype } = Intl.DateTimeFormat;
  const { format, formatToParts } = Object.getOwnPropertyDescriptors(prototype);
  place(prototype, 'formatToParts', needingDate(FORMAT_TO_PARTS, formatToParts.value!));
  // `format` is a getter that returns a bound function.
  Object.defineProperty(prototype, 'format', {
    get() {
      return needingDate(FORMAT, format.get!.call(this));
    },
  });
};

/**
 * Closes the realm permanently. Code that needs more than the language must import it before this call.
 *
 * @param console The replacement for the global console.
 */
export const closeRealm = (console: object): void => {
  removeClock();
  place(Math, 'random', refusing('Math.random'));
  place(globalThis, 'console', console);
  Error.stackTraceLimit = 50;

  const names = Object.getOwnPropertyNames(globalThis);
  const isKept = (name: string): boolean => ALLOWED_GLOBALS.has(name) || OF_LIBRARIES.test(name);
  for (const name of names.filter((name) => !isKept(name))) {
    // Delete first, because some globals are loaded lazily, and redefining such a global would load it.
    Reflect.deleteProperty(globalThis, name);
    if (name === ABSENT || name === DEBUGGER_MARK) continue;
    const guard = refusing(name);
    Object.defineProperty(globalThis, name, { configurable: false, get: guard, set: guard });
  }
  freezeBuiltIns(names.filter(isKept));
};
