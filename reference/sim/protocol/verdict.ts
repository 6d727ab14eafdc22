/** Calls one property ("law") of a protocol, and interprets what it returns or throws. */
import { Unusable } from './run.ts';

/** `silent` is a law that returns nothing, as one does whose assertions pass. */
export type Verdict = 'holds' | 'silent' | Objection;

/** The verdict of a law that does not hold. */
export interface Objection {
  /** What the law has said about the run. */
  readonly saw?: string;
  readonly thrown?: unknown;
  /** Whether the law has thrown something other than a failed assertion, which may be a bug in the law. */
  readonly isAccident?: boolean;
}

const thrownObjection = (thrown: unknown): Objection =>
  thrown instanceof Error && /^(?:Assertion|JestExtend)?Error$/.test(thrown.name)
    ? { saw: thrown.message, thrown }
    : { saw: `the law itself throws ${String(thrown)}`, thrown, isAccident: true };

const kindText = (value: unknown): string => {
  if (value instanceof Promise) return 'a promise';
  if (typeof value !== 'object' || value === null) return String(value);
  return Array.isArray(value) ? 'a list' : 'an object';
};

/** Throws `Unusable` if the law returns a value that is no verdict. */
export const verdictOf = (name: string, law: () => unknown): Verdict => {
  let result: unknown;
  try {
    result = law();
  } catch (thrown) {
    if (thrown instanceof Unusable) throw thrown;
    return thrownObjection(thrown);
  }
  // The `expect` of Vitest and Chai returns an `Assertion` when it passes.
  if (result === true || result?.constructor?.name === 'Assertion') return 'holds';
  if (result === undefined || result === '') return 'silent';
  if (result === false) return {};
  if (typeof result === 'string') return { saw: result };
  if (result instanceof Promise) result.catch(() => undefined);
  throw new Unusable(
    `The law "${name}" returns ${kindText(result)}. Return true, false, or a text that says what is wrong.`,
  );
};
