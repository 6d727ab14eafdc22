/**
 * Wraps a learner's layer for use in a real node. Each call is reported to a `Watch`, and an exception ends the node,
 * even where the node would otherwise catch it.
 */

export interface Watch {
  /** Reports that a function of the learner is being called. */
  called(name: string): void;
  /** Reports that the call has returned. */
  returned(): void;
  /** Reports that the call has thrown. This method does not return. */
  failed(thrown: unknown): never;
}

/** Returns the property names of a layer, including the methods that an instance inherits from its class. */
const namesOf = (layer: object): ReadonlySet<string | symbol> => {
  const names = new Set<string | symbol>();
  let holder: unknown = layer;
  while (typeof holder === 'object' && holder !== null && holder !== Object.prototype) {
    for (const name of Reflect.ownKeys(holder)) names.add(name);
    holder = Object.getPrototypeOf(holder);
  }
  names.delete('constructor');
  return names;
};

const COLLECTIONS = [Array, Map, Set, Promise];

/** Whether to wrap a value. Collections are passed on unchanged, because a wrapped array would not be an array. */
const isPart = (value: unknown): value is object =>
  typeof value === 'object' &&
  value !== null &&
  !ArrayBuffer.isView(value) &&
  !COLLECTIONS.some((collection) => value instanceof collection);

/** The methods of the layers frames, quarantine and snapshot that return an object with more of the learner's code. */
const FACTORIES = ['decoder', 'begin', 'storeAt'];

/** Makes one call of the learner's function with this name, and reports it to `watch`. */
export const watched = <Value>(watch: Watch, name: string, call: () => Value): Value => {
  watch.called(name);
  try {
    const value = call();
    watch.returned();
    return value;
  } catch (error) {
    return watch.failed(error);
  }
};

/**
 * Wraps a layer, so that its functions, and those of the objects in its properties, are watched. All of them are own
 * properties of the result, so `{ ...layer }` copies them too, even for a class instance.
 */
export const guarded = <Layer extends object>(layer: Layer, watch: Watch): Layer => {
  const shells = new WeakMap<object, object>();
  const attempt = (act: () => unknown): unknown => {
    try {
      return act();
    } catch (error) {
      return watch.failed(error);
    }
  };
  const shellOf = (part: object): object => {
    const known = shells.get(part);
    if (known) return known;
    const shell = {};
    shells.set(part, shell);
    for (const name of namesOf(part)) {
      const get = (): unknown => {
        const value = attempt(() => Reflect.get(part, name));
        if (isPart(value)) return shellOf(value);
        if (typeof value !== 'function') return value;
        return (...args: readonly unknown[]) => {
          const answer: unknown = watched(watch, String(name), () =>
            Reflect.apply(value, part, args),
          );
          return FACTORIES.includes(String(name)) && isPart(answer) ? shellOf(answer) : answer;
        };
      };
      Object.defineProperty(shell, name, { get, enumerable: true, configurable: true });
    }
    return shell;
  };
  return shellOf(layer) as Layer;
};

/** Wraps the factories of an adapter, so that each makes a watched layer. */
export const guardedLayers = <Factories extends object>(
  factories: Factories,
  watch: Watch,
): Factories =>
  Object.fromEntries(
    Object.entries(factories).map(([name, create]: [string, (...given: unknown[]) => object]) => [
      name,
      (...given: unknown[]) =>
        guarded(
          watched(watch, 'create', () => create(...given)),
          watch,
        ),
    ]),
  ) as Factories;
