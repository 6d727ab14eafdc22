/**
 * Freezes the built-ins, so that no code can patch `Array.prototype.map` to influence `observe`. A walk from the global
 * object finds them. This file also runs in browsers, which may lack recent built-ins.
 */
import { ITERATOR_PROTOTYPE } from './built-ins.ts';

/** The methods that `allowOverrides` has put behind getters. The walk would miss them, so it also starts here. */
const behindGetters: unknown[] = [];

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
    behindGetters.push(inherited);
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
  Object.defineProperty(above, 'constructor', { value: prototype.constructor });
  // A browser refuses this for EventTarget, from which its global object inherits.
  Reflect.setPrototypeOf(prototype, above);
};

/** The built-ins that programs often extend, or whose methods they override on one object. */
const INHERITED = [Map, Set, WeakMap, WeakSet, EventTarget, Event, Array];

/** Returns whether an accessor for this property would make every `map` and `filter` of an array five times slower. */
const isCostly = (prototype: object, name: string): boolean =>
  prototype === Array.prototype && (name === 'constructor' || name === 'length');

/** Lets programs extend the usual built-ins, and override their methods on one object. */
const allowUsualOverrides = (globals: readonly unknown[]): void => {
  allowOverrides(
    Object.prototype,
    Object.getOwnPropertyNames(Object.prototype).filter((name) => !name.startsWith('__')),
  );
  allowOverrides(Function.prototype, ['constructor', 'toString']);
  allowOverrides(ITERATOR_PROTOTYPE, Object.getOwnPropertyNames(ITERATOR_PROTOTYPE));
  const errors = globals.filter(
    (each): each is ErrorConstructor =>
      typeof each === 'function' && each.prototype instanceof Error,
  );
  for (const { prototype } of [Error, ...errors, ...INHERITED]) {
    if (!isCostly(prototype, 'constructor')) keepName(prototype);
    const own = Object.getOwnPropertyNames(prototype);
    allowOverrides(
      prototype,
      own.filter((name) => !isCostly(prototype, name)),
    );
  }
};

const isObject = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null);

/** Freezes every object that is reachable from the roots by properties and prototypes, except views of buffers. */
const freezeAll = (roots: readonly unknown[]): void => {
  const found = new Set(roots.filter(isObject));
  const follow = (value: unknown) => isObject(value) && found.add(value);
  // The loop also visits the objects that it adds.
  for (const object of found) {
    for (const key of Reflect.ownKeys(object)) {
      const { value, get, set } = Object.getOwnPropertyDescriptor(object, key)!;
      follow(value ?? get);
      follow(set);
      // The species of `Buffer` is a class of its own, which no other property leads to.
      if (key === Symbol.species) follow(Reflect.get(object, key));
    }
    follow(Object.getPrototypeOf(object));
    if (!ArrayBuffer.isView(object)) Object.freeze(object);
  }
};

/** Returns one value for each built-in prototype that only syntax or a call reveals, such as that of a generator. */
const withHiddenPrototypes = (): readonly unknown[] => [
  [].values(),
  new Map().values(),
  new Set().values(),
  new URLSearchParams().values(),
  ''[Symbol.iterator](),
  ''.matchAll(/./g),
  [].values().drop?.(0),
  globalThis.Iterator?.from({ next: () => ({ done: true, value: undefined }) }),
  async () => {},
  function* () {},
  async function* () {},
];

/** Freezes `Intl` when it is first read. Few programs use it, and the first segmenter takes 20 ms to create. */
const freezeIntlLazily = (): void => {
  const intl = Intl;
  let isFrozen = false;
  const get = (): typeof Intl => {
    if (isFrozen) return intl;
    const segments = intl.Segmenter && new intl.Segmenter().segment('');
    freezeAll([intl, segments, segments?.[Symbol.iterator]()]);
    isFrozen = true;
    return intl;
  };
  Object.defineProperty(globalThis, 'Intl', { get });
};

/**
 * Freezes the global object, and every built-in that code can reach from it or by syntax.
 *
 * @param names The globals that code may read.
 */
export const freezeBuiltIns = (names: readonly string[]): void => {
  const globals = names.map((name) => {
    const value: unknown = Reflect.get(globalThis, name);
    // Node.js has accessors for some globals, such as `Buffer`. A setter would still work after the freeze.
    Reflect.defineProperty(globalThis, name, { value });
    return value;
  });
  allowUsualOverrides(globals);
  const hidden = withHiddenPrototypes();
  freezeIntlLazily();
  freezeAll([globalThis, ...behindGetters, ...hidden]);
};
