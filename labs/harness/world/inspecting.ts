/** Formats a value as Node.js prints it, without calling a custom `inspect` or a getter that a learner has written. */
import * as util from 'node:util';

// The playground loads this file in a browser, where `types` is missing and nothing is printed.
const { inspect, types } = util;

/** Node.js prints these by a custom `inspect` of its own. */
const SELF_PRINTING = new Set<unknown>(
  [Buffer, URL, URLSearchParams, TextEncoder].map(({ prototype }) => prototype),
);

const isSelfPrinting = (value: object): boolean => SELF_PRINTING.has(Object.getPrototypeOf(value));

/** Only `inspect` can look into these without running code. */
const isOpaque = (value: object): boolean =>
  types.isProxy(value) ||
  types.isPromise(value) ||
  types.isMapIterator(value) ||
  types.isSetIterator(value) ||
  types.isNativeError(value);

/** The number of levels, and of items in a list, that `inspect` looks at by default. */
const LEVELS = 4;
const ITEMS = 100;

/** Whether nobody has added a property that the custom `inspect` of Node.js would read. */
const isUnchanged = (value: object): boolean => {
  if (!types.isTypedArray(value))
    return Reflect.ownKeys(value).every((key) => typeof key === 'symbol' && key !== inspect.custom);
  // The keys are not listed, because there would be one for each byte.
  return (
    !['length', 'constructor', 'hexSlice', inspect.custom].some((key) =>
      Object.hasOwn(value, key),
    ) && !inspect(value, { customInspect: false, maxArrayLength: 0 }).includes(':')
  );
};

/** An object and its prototypes, up to the first proxy. */
const chainOf = (object: object | null): object[] => {
  if (object === null) return [];
  return [object, ...(types.isProxy(object) ? [] : chainOf(Reflect.getPrototypeOf(object)))];
};

const isLongList = (object: object): boolean => Array.isArray(object) && object.length > ITEMS;

/** The values that `inspect` shows in an object. */
const heldBy = (object: object): unknown[] => {
  if (types.isProxy(object) || types.isTypedArray(object) || isSelfPrinting(object)) return [];
  const keys = isLongList(object) ? [...Array(ITEMS).keys()] : Reflect.ownKeys(object);
  // To describe the stack of an error, V8 may read its name and message.
  const held: unknown[] = keys
    .filter((key) => key !== 'stack' || !types.isNativeError(object))
    .map((key) => Object.getOwnPropertyDescriptor(object, key)?.value);
  if (!types.isMap(object) && !types.isSet(object)) return held;
  const { entries } = (types.isMap(object) ? Map : Set).prototype;
  const heldMax = held.length + 2 * ITEMS;
  for (const entry of Reflect.apply(entries, object, []) as Iterable<unknown[]>) {
    if (held.push(...entry) >= heldMax) break;
  }
  return held;
};

/** The objects that `inspect` looks at in these values. */
const objectsIn = (values: readonly unknown[], levels: number): object[] => {
  const objects = [...new Set(values)].filter((value): value is object => Object(value) === value);
  return levels === 1 ? objects : [...objects, ...objectsIn(objects.flatMap(heldBy), levels - 1)];
};

/** Whether an object has no custom `inspect` but that of Node.js, and hides no other object that could have one. */
const isSafe = (object: object): boolean => {
  if (isOpaque(object) || isLongList(object)) return false;
  if (isSelfPrinting(object)) return isUnchanged(object);
  const isCustom = (each: object): boolean =>
    types.isProxy(each) || Object.hasOwn(each, inspect.custom);
  return !chainOf(object).some(isCustom) && (!types.isTypedArray(object) || isUnchanged(object));
};

/** The properties whose getter or method `inspect` calls, whatever its options are. */
const calledOn = (object: object): PropertyKey[] => [
  Symbol.toStringTag,
  ...(types.isNativeError(object) ? ['name', 'message', 'cause', 'errors'] : []),
  ...(types.isMap(object) || types.isSet(object) ? [Symbol.iterator] : []),
];

/** Replaces a property that runs a learner's code with the inherited one. Returns the functions that undo this. */
const mask = (owner: object, key: PropertyKey): (() => void)[] => {
  const own = types.isProxy(owner) ? undefined : Object.getOwnPropertyDescriptor(owner, key);
  const code: unknown = own?.get ?? own?.value;
  if (!own?.configurable || typeof code !== 'function') return [];
  if (Function.prototype.toString.call(code).endsWith('[native code] }')) return [];
  Object.defineProperty(owner, key, {
    get: () => Reflect.get(Reflect.getPrototypeOf(owner) ?? {}, key),
  });
  return [() => Object.defineProperty(owner, key, own)];
};

/** The frames of a stack name lines of the bundle and paths of this computer, which are of no use to a learner. */
const FRAMES =
  /\n {4,}(?:at .*?(?::\d+:\d+\)?|<anonymous>\))|\.{3} \d+ lines matching cause stack trace \.{3})/g;

/** An error is printed without the frames of its stack. */
export const inspected = (value: unknown, options: util.InspectOptions): string => {
  const objects = objectsIn([value], LEVELS);
  const masks = objects.flatMap((object) =>
    chainOf(object).flatMap((owner) => calledOn(object).flatMap((key) => mask(owner, key))),
  );
  try {
    return inspect(value, { ...options, customInspect: objects.every(isSafe) }).replaceAll(
      FRAMES,
      '',
    );
  } finally {
    for (const unmask of masks.toReversed()) unmask();
  }
};
