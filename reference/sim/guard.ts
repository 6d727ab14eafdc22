/**
 * Keeps a simulation deterministic. While the guard is active, code that uses the real clock, real random numbers or a
 * real timer throws at once, because the result would not follow from the seed. A run never returns to the event loop,
 * so code outside the simulation is not affected.
 */

const stopping = (advice: string) => (name: string) => (): never => {
  throw new Error(
    `${name} cannot be used in a simulation, because its result does not depend on the seed. ${advice}`,
  );
};

/** A `Date` that throws when it would read the clock. A date that is constructed from arguments is allowed. */
const guardedDate = (real: DateConstructor, stop: ReturnType<typeof stopping>): DateConstructor =>
  new Proxy(real, {
    apply: stop('Date'),
    construct: (target, given, made) =>
      given.length === 0 ? stop('Date')() : (Reflect.construct(target, given, made) as object),
    get: (target, key, receiver) =>
      key === 'now' ? stop('Date.now') : (Reflect.get(target, key, receiver) as unknown),
  });

/** Replaces properties of an object, and returns a function that restores them. */
const replace = (object: object, replacements: { readonly [name: string]: unknown }) => {
  const before = Object.keys(replacements).map(
    (name) => [name, Object.getOwnPropertyDescriptor(object, name)] as const,
  );
  for (const [name, value] of Object.entries(replacements)) {
    Object.defineProperty(object, name, { value, configurable: true, writable: true });
  }
  return (): void => {
    for (const [name, descriptor] of before) {
      if (descriptor) Object.defineProperty(object, name, descriptor);
      else Reflect.deleteProperty(object, name);
    }
  };
};

/** Activates the guard, and returns a function that ends it. `advice` is appended to each error message. */
export const guard = (advice = 'Take time and chance from the simulation'): (() => void) => {
  // The process in which labs are graded has no clock and no random numbers, and its globals are frozen.
  if (Object.isFrozen(globalThis)) return () => undefined;
  const stop = stopping(advice);
  const undo = [
    replace(globalThis, {
      Date: guardedDate(globalThis.Date, stop),
      setTimeout: stop('setTimeout'),
      setInterval: stop('setInterval'),
      setImmediate: stop('setImmediate'),
    }),
    replace(Math, { random: stop('Math.random') }),
    replace(globalThis.performance, { now: stop('performance.now') }),
    replace(globalThis.crypto, {
      getRandomValues: stop('crypto.getRandomValues'),
      randomUUID: stop('crypto.randomUUID'),
    }),
  ];
  return () => {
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
