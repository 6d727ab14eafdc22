/** A value as Node.js prints it, without calling a custom `inspect` that a learner has written. */
import * as util from 'node:util';

// The playground loads this file in a browser, where `types` is missing and nothing is printed.
const { inspect, types } = util;

/** Node.js prints these by a custom `inspect` of its own. */
const SELF_PRINTING = new Set<unknown>(
  [Buffer, URL, URLSearchParams, TextEncoder].map(({ prototype }) => prototype),
);

/** Only `inspect` can look into these without running code. */
const isOpaque = (value: object): boolean =>
  types.isProxy(value) ||
  types.isPromise(value) ||
  types.isMapIterator(value) ||
  types.isSetIterator(value) ||
  types.isNativeError(value);

/** By default, `inspect` looks at so many levels, and at so many items of a list. */
const LEVELS = 4;
const ITEMS = 100;

/** Whether nobody has added a property that the custom `inspect` of Node.js would read. */
const isUnchanged = (value: object): boolean => {
  if (!types.isTypedArray(value))
    return Reflect.ownKeys(value).every((key) => typeof key === 'symbol' && key !== inspect.custom);
  // A list of the keys would have one for each byte.
  return (
    !['length', 'constructor', 'hexSlice', inspect.custom].some((key) =>
      Object.hasOwn(value, key),
    ) && !inspect(value, { customInspect: false, maxArrayLength: 0 }).includes(':')
  );
};

/** Whether each custom `inspect` in a value is surely one of Node.js. A large collection is not searched. */
const isSafe = (value: unknown, levels: number): boolean => {
  if (Object(value) !== value) return true;
  const object = value as object;
  if (isOpaque(object)) return false;
  if (SELF_PRINTING.has(Object.getPrototypeOf(object))) return isUnchanged(object);
  for (let each: object | null = object; each; each = Reflect.getPrototypeOf(each)) {
    if (types.isProxy(each) || Object.hasOwn(each, inspect.custom)) return false;
  }
  if (levels === 1) return true;
  if (types.isTypedArray(object)) return isUnchanged(object);
  if (Array.isArray(object) && object.length > ITEMS) return false;
  const held: unknown[] = Reflect.ownKeys(object).map(
    (key) => Object.getOwnPropertyDescriptor(object, key)!.value,
  );
  if (types.isMap(object) || types.isSet(object)) {
    const { prototype } = types.isMap(object) ? Map : Set;
    if (Reflect.get(prototype, 'size', object) > ITEMS) return false;
    Reflect.apply(prototype.forEach, object, [
      (item: unknown, key: unknown) => held.push(item, key),
    ]);
  }
  return held.every((item) => isSafe(item, levels - 1));
};

/** The frames of a stack name lines of the bundle and paths of this computer, which are of no use to a learner. */
const FRAMES =
  /\n {4,}(?:at .*?(?::\d+:\d+\)?|<anonymous>\))|\.{3} \d+ lines matching cause stack trace \.{3})/g;

/** An error is printed without the frames of its stack. */
export const inspected = (value: unknown, options: util.InspectOptions): string =>
  inspect(value, { ...options, customInspect: isSafe(value, LEVELS) }).replaceAll(FRAMES, '');
