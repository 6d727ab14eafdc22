/**
 * Keeps a simulation deterministic. While the guard is active, code that uses the real clock, real random numbers or a
 * real timer throws at once, because the result would not follow from the seed. A run never returns to the event loop,
 * so code outside the simulation is not affected.
 */

/** Properties of one object whose values do not follow from the seed. A key that the platform lacks is skipped. */
export interface Source {
  /** The name of the object in messages. Globals have none. */
  readonly name?: string;
  readonly object: object;
  /** Functions and classes, which are refused when they are called. */
  readonly functions?: readonly string[];
  /** Functions that are properties of those functions, such as `now` of `Date`. */
  readonly statics?: readonly string[];
  /** Getters that are refused when they are read. With `allows`, the functions that they return are refused. */
  readonly getters?: readonly string[];
  /** Whether a call is harmless. By default, none is. */
  readonly allows?: (given: readonly unknown[], isConstructed: boolean) => boolean;
}

/** The sources that even a simulation with promises must not use. Browsers have them too. */
export const basicSources = (): Source[] => [
  {
    object: globalThis,
    functions: ['Date'],
    statics: ['now'],
    allows: (given, isConstructed) => isConstructed && given.length > 0,
  },
  { object: globalThis, functions: ['setTimeout', 'setInterval', 'setImmediate'] },
  { name: 'Math', object: Math, functions: ['random'] },
  { name: 'performance', object: globalThis.performance, functions: ['now'] },
  { name: 'crypto', object: globalThis.crypto, functions: ['getRandomValues', 'randomUUID'] },
];

/** Throws an error that names the source, unless the guard has ended. */
type Refuse = (name: string) => void;

const guardedFunction = (
  real: CallableFunction,
  name: string,
  source: Source,
  refuse: Refuse,
): CallableFunction =>
  new Proxy(real, {
    apply(target, receiver, given: unknown[]): unknown {
      if (!source.allows?.(given, false)) refuse(name);
      return Reflect.apply(target, receiver, given);
    },
    construct(target, given: unknown[], made) {
      if (!source.allows?.(given, true)) refuse(name);
      return Reflect.construct(target, given, made) as object;
    },
    get(target, key): unknown {
      const value = Reflect.get(target, key) as CallableFunction;
      const isGuarded = typeof key === 'string' && source.statics?.includes(key);
      return isGuarded ? guardedFunction(value, `${name}.${key}`, source, refuse) : value;
    },
  });

/** Replaces a property, and returns a function that restores it. */
const replace = (object: object, key: string, descriptor: PropertyDescriptor): (() => void) => {
  const before = Object.getOwnPropertyDescriptor(object, key);
  Object.defineProperty(object, key, { ...descriptor, configurable: true });
  return () => {
    if (before) Object.defineProperty(object, key, before);
    else Reflect.deleteProperty(object, key);
  };
};

const guardSource = (source: Source, refuse: Refuse): (() => void)[] => {
  const { object, functions = [], getters = [] } = source;
  const fullName = (key: string): string => (source.name ? `${source.name}.${key}` : key);
  const guardFunction = (key: string): (() => void) => {
    const real = Reflect.get(object, key) as CallableFunction;
    const value = guardedFunction(real, fullName(key), source, refuse);
    return replace(object, key, { value, writable: true });
  };
  const guardGetter = (key: string): (() => void) => {
    const real = Object.getOwnPropertyDescriptor(object, key)!;
    return replace(object, key, {
      get(this: object) {
        if (!source.allows) refuse(fullName(key));
        const value = (real.get ? real.get.call(this) : real.value) as CallableFunction;
        return source.allows ? guardedFunction(value, fullName(key), source, refuse) : value;
      },
    });
  };
  return [
    ...functions.filter((key) => key in object).map(guardFunction),
    ...getters.filter((key) => Object.hasOwn(object, key)).map(guardGetter),
  ];
};

/**
 * Activates the guard, and returns a function that ends it. `advice` is appended to each error message. `onRefusal`
 * gets each error before it is thrown, because the code may catch it.
 */
export const guard = (
  sources: () => readonly Source[] = basicSources,
  advice = 'Take time and chance from the simulation',
  onRefusal?: (error: Error) => void,
): (() => void) => {
  // The process in which labs are graded has no clock and no random numbers, and its globals are frozen.
  if (Object.isFrozen(globalThis)) return () => undefined;
  // A module that is loaded during a run may keep a guarded function, which must work afterwards.
  let isActive = true;
  const refuse: Refuse = (name) => {
    if (!isActive) return;
    const error = new Error(
      `${name} cannot be used in a simulation, because its result does not depend on the seed. ${advice}`,
    );
    onRefusal?.(error);
    throw error;
  };
  const undo = sources().flatMap((source) => guardSource(source, refuse));
  return () => {
    isActive = false;
    for (const restore of undo.reverse()) restore();
  };
};

/** Calls `run` with the guard active. */
export const guarded = async <Value>(run: () => Promise<Value>): Promise<Value> => {
  const end = guard();
  try {
    return await run();
  } finally {
    end();
  }
};
