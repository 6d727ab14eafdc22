/**
 * Charges the step counter for the built-ins whose cost grows with their input. A wrapper sees the arguments and the
 * result, so `splice(-4)` costs 4 items however long the list is. A method with a callback, such as `map`, needs no
 * wrapper, because each call of the callback is a step.
 */
import { charge, chargeSlowCall, COUNTER, itemsIn } from '../../checks/step-counter.ts';
import { ITERATOR_PROTOTYPE } from './built-ins.ts';

type Method = (this: unknown, ...given: unknown[]) => unknown;

/** Returns the items of a call that has succeeded. */
type Cost = (receiver: never, given: never, result: never) => number;

/** Costs by the names of their methods, which are separated by spaces. */
type Costs = { readonly [names: string]: Cost };

type List = readonly unknown[];

/** Resolves an index as the built-ins do: a negative one counts from the end. */
const indexIn = (length: number, index: unknown, missing: number): number => {
  if (typeof index !== 'number') return missing;
  return index < 0 ? Math.max(0, length + index) : Math.min(index, length);
};

const ofReceiver = (receiver: unknown): number => itemsIn(receiver);
const ofArgument = (_: unknown, given: List): number => itemsIn(given[0]);
const ofResult = (_: unknown, __: List, result: unknown): number => itemsIn(result);

const ofClone = (_: unknown, __: List, clone: unknown): number => {
  chargeSlowCall();
  return itemsIn(clone);
};

const ofRange = ({ length }: List, given: List): number =>
  indexIn(length, given[2], length) - indexIn(length, given[1], 0);

const ofSearch = ({ length }: List, given: List, foundAt: number): number =>
  (foundAt < 0 ? length : foundAt + 1) - indexIn(length, given[1], 0);

/** Only the items behind the change move. The receiver has its new length already. */
const ofSplice = ({ length }: List, given: List, removed: List): number => {
  const before = length + removed.length - Math.max(0, given.length - 2);
  return before === length ? removed.length : before - indexIn(before, given[0], 0);
};

/** Whether bytes are copied onto themselves. That moves nothing, and a buffer that is compacted often does it. */
const isInPlace = (source: Uint8Array, start: unknown, target: Uint8Array, at: unknown): boolean =>
  source.buffer === target.buffer &&
  source.byteOffset + Number(start ?? 0) === target.byteOffset + Number(at ?? 0);

const TypedArray = Reflect.getPrototypeOf(Uint8Array) as Uint8ArrayConstructor;

const LIST_COSTS: Costs = {
  'slice with toSorted toReversed': ofResult,
  'reverse sort join': ofReceiver,
  fill: ofRange,
  copyWithin: (list: List, given: List) =>
    given[0] === (given[1] ?? 0) ? 0 : ofRange(list, given),
  indexOf: ofSearch,
  lastIndexOf: ({ length }: List, given: List, foundAt: number) =>
    indexIn(length, given[1], length) - foundAt,
};

const costsByOwner = (): readonly (readonly [object, Costs])[] => [
  [
    Array.prototype,
    {
      ...LIST_COSTS,
      'concat flat flatMap toSpliced': ofResult,
      'shift unshift': ofReceiver,
      splice: ofSplice,
    },
  ],
  [Array, { from: ofResult }],
  [
    TypedArray.prototype,
    {
      ...LIST_COSTS,
      set: (target: Uint8Array, [source, at]: [Uint8Array, unknown]) =>
        isInPlace(source, 0, target, at) ? 0 : itemsIn(source),
    },
  ],
  [TypedArray, { from: ofResult }],
  [ArrayBuffer.prototype, { 'slice transfer transferToFixedLength': ofResult }],
  [
    Buffer,
    {
      'concat alloc allocUnsafe': ofResult,
      from: (_: unknown, [source]: List, made: Uint8Array) =>
        source instanceof ArrayBuffer ? 0 : made.length,
    },
  ],
  [
    Buffer.prototype,
    {
      copy: (
        source: Uint8Array,
        [target, at, start]: [Uint8Array, unknown, unknown],
        count: number,
      ) => (isInPlace(source, start, target, at) ? 0 : count),
    },
  ],
  [Set.prototype, { 'union intersection difference symmetricDifference': ofResult }],
  [ITERATOR_PROTOTYPE, { drop: (_: unknown, [count]: [number]) => count, toArray: ofResult }],
  [Object, { 'keys values entries': ofResult }],
  [JSON, { stringify: ofResult, parse: ofArgument }],
  [globalThis, { structuredClone: ofClone }],
];

/** Replaces a method with one of the same name and length. A browser may lack the method. */
const wrap = (owner: object, name: string, wrapperOf: (original: Method) => Method): void => {
  const original = Reflect.get(owner, name) as Method | undefined;
  if (!original) return;
  const signature = { name: { value: name }, length: { value: original.length } };
  const value = Object.defineProperties(wrapperOf(original), signature);
  Object.defineProperty(owner, name, { value, writable: true, configurable: true });
};

const charging = (original: Method, cost: Cost): Method =>
  function (...given) {
    const result = Reflect.apply(original, this, given);
    charge(cost(this as never, given as never, result as never));
    return result;
  };

/** `includes` does not tell how far it has searched, so it uses `indexOf`. Only NaN and holes need the original. */
const searching = (includes: Method, indexOf: Method): Method =>
  function (...given) {
    if ((Reflect.apply(indexOf, this, given) as number) >= 0) return true;
    const [item] = given;
    return (item === undefined || Number.isNaN(item)) && Reflect.apply(includes, this, given);
  };

/** The `forEach` of a Map or a Set also visits what its callback adds, so it can be an endless loop. */
const looping = (forEach: Method): Method =>
  function (callback, receiver) {
    if (typeof callback !== 'function') return forEach.call(this, callback);
    const usedAtEntry = COUNTER.used();
    let iterations = 0;
    return forEach.call(this, (...given: unknown[]) => {
      COUNTER.iterate(usedAtEntry, ++iterations);
      Reflect.apply(callback, receiver, given);
    });
  };

/** Installs the wrappers. Call it once, before the built-ins are frozen. */
export const chargeBuiltIns = (): void => {
  for (const [owner, costs] of costsByOwner()) {
    for (const [names, cost] of Object.entries(costs)) {
      for (const name of names.split(' ')) wrap(owner, name, (each) => charging(each, cost));
    }
  }
  for (const { prototype } of [Array, TypedArray])
    wrap(prototype, 'includes', (each) => searching(each, prototype.indexOf as Method));
  for (const { prototype } of [Map, Set]) wrap(prototype, 'forEach', looping);
};
