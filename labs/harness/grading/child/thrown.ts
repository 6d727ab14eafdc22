/**
 * Describes a value that the code under test threw. Inspecting the value must not throw again, even for a revoked proxy
 * or an error whose `stack` getter throws.
 */
import { Unfinished } from '#checkpoint';
import { type ChildOutcome, COUNTER_NAME } from '../wire.ts';

type ThrownOutcome = Extract<ChildOutcome, { readonly kind: 'threw' | 'unfinished' }>;

const MESSAGE_CHARACTERS_MAX = 400;
const STACK_CHARACTERS_MAX = 20_000;
const CAUSES_MAX = 20;

/** Returns a truncated string property of an unknown object, or '' if the property is not a string. */
const text = (thing: object, name: string, charactersMax: number): string => {
  const value: unknown = Reflect.get(thing, name);
  return typeof value === 'string' ? value.slice(0, charactersMax) : '';
};

/** Finds a stub's `Unfinished` error in the chain of causes. */
const findUnfinished = (thrown: unknown): object | undefined => {
  let error = thrown;
  for (let depth = 0; depth < CAUSES_MAX; depth++) {
    if (typeof error !== 'object' || error === null) return undefined;
    // `instanceof` would fail, because the bundle has its own copy of the class.
    if (Reflect.get(error, 'name') === Unfinished.name) return error;
    error = Reflect.get(error, 'cause');
  }
  return undefined;
};

const look = (thrown: unknown): ThrownOutcome => {
  if (typeof thrown !== 'object' || thrown === null) {
    const shown = String(thrown).slice(0, MESSAGE_CHARACTERS_MAX);
    const message = `${shown} was thrown, which is not an error`;
    return { kind: 'threw', name: '', message, stack: '' };
  }
  const unfinished = findUnfinished(thrown);
  if (unfinished) {
    const stack = text(unfinished, 'stack', STACK_CHARACTERS_MAX);
    return { kind: 'unfinished', task: text(unfinished, 'task', 20), stack };
  }
  return {
    kind: 'threw',
    name: text(thrown, 'name', 60),
    message: text(thrown, 'message', MESSAGE_CHARACTERS_MAX) || 'something without a message',
    stack: text(thrown, 'stack', STACK_CHARACTERS_MAX),
  };
};

export const describeThrown = (thrown: unknown): ThrownOutcome => {
  try {
    return look(thrown);
  } catch {
    const message = 'something was thrown that cannot be looked at';
    return { kind: 'threw', name: '', message, stack: '' };
  }
};

const COUNTER_CALL = new RegExp(`${RegExp.escape(COUNTER_NAME)}_*\\.\\w+\\(\\.\\.\\.\\)`, 'g');

/**
 * Removes the step counter from the engine's messages in a text. For `[...list].sum()`, V8 would name the inserted call
 * that charges for the copy.
 */
export const withoutCounter = (text: string): string =>
  text.includes(COUNTER_NAME) ? text.replaceAll(COUNTER_CALL, '(intermediate value)') : text;
