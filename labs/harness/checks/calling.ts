/** Calls a function of the learner's. What comes back has the type that the stub names, or it throws and says so. */
import type { Parts } from '#checkpoint';
import { textOf, whileHearing } from '../world/hearing.ts';

/**
 * Makes one call of the learner's code under a short name, such as `add(ann#2)`. What the call prints is shown behind
 * this name. A finding that has the same name as its `call` gets these lines marked.
 */
export const named = <Value>(call: string, act: () => Value): Value =>
  whileHearing((values) => `${call}: ${textOf(values, Number.POSITIVE_INFINITY)}`, act);

/** Whether a value is what a function must return. */
export type Returns = (value: unknown) => boolean;

const wordsOf = (value: unknown): string =>
  value instanceof Promise ? 'a promise' : (JSON.stringify(value) ?? String(value)).slice(0, 80);

/** The function is looked up when it is called: a check needs only the functions that it is about. */
export const calling =
  <Given extends readonly unknown[], Result>(
    parts: Parts,
    [file, name]: readonly [file: string, name: string],
    isRight: Returns,
    expected: string,
  ) =>
  (...given: Given): Result => {
    const written = parts[file]![name] as (...all: Given) => Result;
    const result = written(...given);
    if (isRight(result)) return result;
    throw new TypeError(`${name} must return ${expected}, and returned ${wordsOf(result)}`);
  };
