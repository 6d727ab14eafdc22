/**
 * Calls the learner's functions, and throws a clear error if a result does not have the type that the stub declares.
 */
import type { Parts } from '#checkpoint';
import { textOf, whileHearing } from '../world/hearing.ts';
import { literalOf } from '../world/value-text.ts';

/**
 * Runs one call of the learner's code under a short name, such as `add(ann#2)`. The call's console output is shown with
 * this name as a prefix. If a finding has the same name in `call`, those lines are marked.
 */
export const named = <Value>(call: string, act: () => Value): Value =>
  whileHearing((values) => `${call}: ${textOf(values, Number.POSITIVE_INFINITY)}`, act);

/** Tests whether a value is a valid return value of a function. */
export type Returns = (value: unknown) => boolean;

/**
 * Wraps a function of the learner, and throws a TypeError if its result fails `isRight`. The function is looked up at
 * each call, so a check needs only the exports that it really calls.
 */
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
    throw new TypeError(`${name} must return ${expected}, and returned ${literalOf(result)}`);
  };
