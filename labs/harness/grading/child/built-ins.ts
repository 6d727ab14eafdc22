/**
 * Lists recent built-ins, which an older browser may lack, and sets traps: getters that report a read of a missing
 * built-in. The grader uses them to explain a failure that the code would not have in Node.js.
 */
import { SCRIPT } from '../wire.ts';

/** The new members of each built-in object, by the first long-term support release that has them. */
const ADDED: { readonly [version: number]: { readonly [owner: string]: string } } = {
  22: {
    globalThis: 'Iterator',
    Array: 'fromAsync',
    JSON: 'isRawJSON rawJSON',
    Map: 'groupBy',
    Object: 'groupBy',
    Promise: 'withResolvers',
    'ArrayBuffer.prototype': 'detached transfer transferToFixedLength',
    'Iterator.prototype': 'drop every filter find flatMap forEach map reduce some take toArray',
    'Set.prototype':
      'difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union',
  },
  24: {
    globalThis: 'AsyncDisposableStack DisposableStack Float16Array SuppressedError',
    Atomics: 'pause',
    Error: 'isError',
    Intl: 'DurationFormat',
    Math: 'f16round',
    Promise: 'try',
    RegExp: 'escape',
    'DataView.prototype': 'getFloat16 setFloat16',
  },
  26: {
    Iterator: 'concat',
    Uint8Array: 'fromBase64 fromHex',
    'Map.prototype': 'getOrInsert getOrInsertComputed',
    'Uint8Array.prototype': 'setFromBase64 setFromHex toBase64 toHex',
    'WeakMap.prototype': 'getOrInsert getOrInsertComputed',
  },
};

export interface BuiltIn {
  /** The object that has the member: `Set.prototype`. */
  readonly owner: string;
  readonly member: string;
  /** The first long-term support release of Node.js that has the built-in. */
  readonly since: number;
}

export const ITERATORS = 'Iterator.prototype';

/** The name of the error that a trap reports. The error's message is the built-in's index in the list of traps. */
export const TRAPPED = 'MissingBuiltIn';

const objectOf = (owner: string): object | undefined => {
  // An older browser has this prototype, but no global `Iterator`.
  if (owner === ITERATORS) return Reflect.getPrototypeOf(Reflect.getPrototypeOf([].values())!)!;
  const [name, prototype] = owner.split('.');
  const global = Reflect.get(globalThis, name!) as { readonly prototype: object } | undefined;
  return prototype ? global?.prototype : global;
};

const NEWER_BUILT_INS: readonly BuiltIn[] = Object.entries(ADDED).flatMap(([version, owners]) =>
  Object.entries(owners).flatMap(([owner, members]) =>
    members.split(' ').map((member) => ({ owner, member, since: Number(version) })),
  ),
);

/** Returns the listed built-ins that this runtime lacks. */
export const missingBuiltIns = (): readonly BuiltIn[] =>
  NEWER_BUILT_INS.filter(({ owner, member }) => {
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
