/** A layer whose exceptions end the node, wherever in the node they would otherwise be caught. */

export interface Watch {
  /** A function of the learner's is called. */
  called(name: string): void;
  /** It came back. */
  returned(): void;
  /** It threw; does not return. */
  failed(thrown: unknown): never;
}

/** What a layer has. The functions of an instance are inherited from its class. */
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

/** Data is handed over as it is: an array in a shell would be no array. */
const isPart = (value: unknown): value is object =>
  typeof value === 'object' &&
  value !== null &&
  !ArrayBuffer.isView(value) &&
  !COLLECTIONS.some((collection) => value instanceof collection);

/** Methods of frames, quarantine and snapshot whose result goes on calling the learner's code. */
const FACTORIES = ['decoder', 'begin', 'storeAt'];

/** One call of the learner's function of this name. */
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
 * The same layer, watched: its functions, and those of the objects that are its properties. All of them are
 * properties of the result itself, so `{ ...layer }` has them too, also those of a class instance.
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

/** The factories of an adapter, so that each makes a watched layer. */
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
