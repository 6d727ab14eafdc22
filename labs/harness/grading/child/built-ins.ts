/**
 * Lists recent built-ins, and sets traps: getters that report a read of a missing built-in. A browser may lack any of
 * them, and some builds of Node.js lack Temporal. The grader uses the traps to explain the resulting failures.
 */
import { SCRIPT } from '../wire.ts';

/** The recent members of each built-in object. */
const RECENT: { readonly [owner: string]: string } = {
  globalThis: 'AsyncDisposableStack DisposableStack Float16Array Iterator SuppressedError Temporal',
  Array: 'fromAsync',
  Atomics: 'pause',
  Error: 'isError',
  Intl: 'DurationFormat',
  Iterator: 'concat',
  JSON: 'isRawJSON rawJSON',
  Map: 'groupBy',
  Math: 'f16round',
  Object: 'groupBy',
  Promise: 'try withResolvers',
  RegExp: 'escape',
  Symbol: 'asyncDispose dispose',
  Uint8Array: 'fromBase64 fromHex',
  'ArrayBuffer.prototype': 'detached transfer transferToFixedLength',
  'DataView.prototype': 'getFloat16 setFloat16',
  'Date.prototype': 'toTemporalInstant',
  'Iterator.prototype': 'drop every filter find flatMap forEach map reduce some take toArray',
  'Map.prototype': 'getOrInsert getOrInsertComputed',
  'Set.prototype':
    'difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union',
  'Uint8Array.prototype': 'setFromBase64 setFromHex toBase64 toHex',
  'WeakMap.prototype': 'getOrInsert getOrInsertComputed',
};

export interface BuiltIn {
  /** The object that has the member: `Set.prototype`. */
  readonly owner: string;
  readonly member: string;
}

/** The owner of the iterator helpers. */
export const ITERATORS = 'Iterator.prototype';

/** The prototype of all built-in iterators. An older browser has it, but no global `Iterator`. */
export const ITERATOR_PROTOTYPE: object = Reflect.getPrototypeOf(
  Reflect.getPrototypeOf([].values())!,
)!;

/** The name of the error that a trap reports. The error's message is the built-in's index in the list of traps. */
export const TRAPPED = 'MissingBuiltIn';

const objectOf = (owner: string): object | undefined => {
  if (owner === ITERATORS) return ITERATOR_PROTOTYPE;
  const [name, prototype] = owner.split('.');
  const global = Reflect.get(globalThis, name!) as { readonly prototype: object } | undefined;
  return prototype ? global?.prototype : global;
};

const RECENT_BUILT_INS: readonly BuiltIn[] = Object.entries(RECENT).flatMap(([owner, members]) =>
  members.split(' ').map((member) => ({ owner, member })),
);

/** Returns the listed built-ins that this runtime lacks. */
export const missingBuiltIns = (): readonly BuiltIn[] =>
  RECENT_BUILT_INS.filter(({ owner, member }) => {
    const object = objectOf(owner);
    return object !== undefined && !(member in object);
  });

/**
 * Reports each read of these built-ins by the code under test, even if the code catches the resulting error. The
 * built-ins stay `undefined`.
 */
export const setTraps = (
  builtIns: readonly BuiltIn[],
  toV8Stack: (stack: string) => string,
  report: (read: Error) => void,
): void => {
  for (const [index, { owner, member }] of builtIns.entries()) {
    const get = (): undefined => {
      const read = Object.assign(new Error(String(index)), { name: TRAPPED });
      Error.captureStackTrace(read, get);
      const caller = /^ +at .*/m.exec(toV8Stack(read.stack ?? ''))?.[0];
      if (caller?.includes(SCRIPT)) report(read);
    };
    Object.defineProperty(objectOf(owner), member, { get });
  }
};
