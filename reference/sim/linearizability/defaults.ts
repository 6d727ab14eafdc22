/**
 * The default `key` and `equals` for a model of the linearizability checker. JSON is not suitable for keys, because it
 * writes every `Map` as `{}`, and `NaN` as `null`.
 */
import type { Model } from './history.ts';

type Purpose = 'key' | 'equals';

const DEPTH_MAX = 200;
/** How many calls of `step` are checked for a change of their argument. Each check computes two keys. */
const STEPS_WATCHED = 200;

const refuse = (purpose: Purpose, what: string): never => {
  throw new TypeError(
    purpose === 'key'
      ? `A state contains ${what}. Give the model key(state), which returns a different string for each different state.`
      : `An output contains ${what}. Give the model equals(a, b), which returns whether two outputs are the same.`,
  );
};

/** The name of a value's class. Classes are compared by name, because a sandbox has prototypes of its own. */
const classOf = (value: object): string => {
  const prototype = Reflect.getPrototypeOf(value);
  if (prototype === null) return 'Object';
  return (Object.hasOwn(prototype, 'constructor') && prototype.constructor.name) || 'a class';
};

/** Serializes a value. A key keeps the order of entries and the sign of 0, because `step` can see both. */
const encode = (value: unknown, purpose: Purpose, depth = 0): string => {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (purpose === 'key' && Object.is(value, -0)) return '-0';
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (value === null || value === undefined) return String(value);
  if (typeof value !== 'object') return refuse(purpose, `a ${typeof value}`);
  if (depth > DEPTH_MAX) return refuse(purpose, `a cycle, or more than ${DEPTH_MAX} levels`);

  const inner = (part: unknown): string => encode(part, purpose, depth + 1);
  const kind = classOf(value);
  const properties = Reflect.ownKeys(value).length;
  if (kind === 'Array' && Array.isArray(value)) {
    const items: unknown[] = value.map(inner); // `map` keeps holes.
    if (!items.includes(undefined) && properties === items.length + 1) return `[${items.join()}]`;
    return refuse(purpose, 'an array with holes or named properties');
  }
  if (!['Object', 'Map', 'Set'].includes(kind)) return refuse(purpose, `an instance of ${kind}`);
  const entries =
    kind === 'Object' ? Object.entries(value) : [...(value as Map<unknown, unknown>).entries()];
  if (properties !== (kind === 'Object' ? entries.length : 0)) {
    return refuse(purpose, 'an object with hidden properties');
  }
  const parts = entries.map(([name, part]) => {
    if (purpose === 'key' && typeof name === 'object' && name !== null) {
      refuse(purpose, `a ${kind} that finds objects by identity`);
    }
    return kind === 'Set' ? inner(name) : `${inner(name)}:${inner(part)}`;
  });
  if (purpose === 'equals') parts.sort();
  return `${kind === 'Object' ? '' : kind}{${parts.join()}}`;
};

/** The model with `key` and `equals`. Its functions throw a `TypeError` where a verdict could be wrong. */
export const withDefaults = <State, Input, Output>(
  model: Model<State, Input, Output>,
): Required<Model<State, Input, Output>> => {
  const key = (state: State): string => {
    const text: unknown = model.key ? model.key(state) : encode(state, 'key');
    if (typeof text === 'string') return text;
    throw new TypeError(`The model's key(state) must return a string, not ${typeof text}.`);
  };
  /** The search compares each recorded output with those of many states. */
  const recorded = new Map<Output, string>();
  let steps = 0;
  return {
    initial: model.initial,
    key,
    equals: (a, b) =>
      model.equals
        ? model.equals(a, b)
        : a === b ||
          encode(a, 'equals') === recorded.getOrInsertComputed(b, () => encode(b, 'equals')),
    step: (state, input) => {
      if (++steps > STEPS_WATCHED) return model.step(state, input);
      const before = key(state);
      const result = model.step(state, input);
      if (key(state) === before) return result;
      throw new TypeError(
        "The model's step(state, input) changed its state, which the search needs again. Return a changed copy.",
      );
    },
  };
};
