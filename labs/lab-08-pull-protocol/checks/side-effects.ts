/**
 * Detects side effects of the learner's functions in lab 08 (pull protocol). A result that is wrong because of an
 * earlier call fails the check. A changed argument or a changed earlier result only gives a remark, which costs no
 * points.
 */
import type { Finding } from '#checkpoint';
import { quietly } from '#labs/harness/checks/quietly.ts';

export type SideEffect = 'changes-an-argument' | 'result-changes-later';

/** A field that the inputs of several checks have. */
export interface Sharing {
  /**
   * Whether the caller goes on using the arguments and the result. Only probes (tests without points) set this.
   * Otherwise each call gets copies.
   */
  readonly isShared?: boolean;
}

/** Makes the probe in which the function `name` gets the caller's own objects instead of copies. */
export const sharedMemory = <Input extends { readonly earlier?: unknown }>(
  name: string,
  inputs: () => readonly Input[],
) => ({
  name: `memory-of-${name}`,
  inputs: (): readonly Input[] => inputs().map((input) => ({ ...input, isShared: true })),
  text: ({ earlier }: Input): string =>
    earlier
      ? `${name} fails if a second call reuses an argument`
      : `${name} changes an argument or an earlier result`,
});

/** The result of a call, as it was when the call returned. */
export interface Watched<Plain> {
  readonly result: Plain;
  readonly sideEffect?: SideEffect;
}

interface Call<Result, Plain> {
  readonly given: readonly unknown[];
  readonly call: () => Result;
  /** Copies what matters of the result. */
  readonly copy: (result: Result) => Plain;
  /** Calls the same function with other arguments. */
  readonly callAgain?: () => unknown;
}

const snapshotOf = (value: unknown): string =>
  JSON.stringify(value, (_, each: unknown) =>
    each instanceof Uint8Array ? Buffer.from(each).toString('hex') : each,
  );

/**
 * Makes a call. With `isShared`, it also tests whether the call changes its arguments, and whether another call changes
 * its result.
 */
export const watch = <Result, Plain>(
  { isShared }: Sharing,
  { given, call, copy, callAgain }: Call<Result, Plain>,
): Watched<Plain> => {
  if (!isShared) return { result: copy(call()) };
  const before = snapshotOf(given);
  const returned = call();
  const result = copy(returned);
  if (snapshotOf(given) !== before) return { result, sideEffect: 'changes-an-argument' };
  try {
    if (callAgain) quietly(callAgain);
  } catch {
    // The error is ignored, because a finding would show the input of the first call, and not the one that threw.
  }
  const isKept = snapshotOf(copy(returned)) === snapshotOf(result);
  return isKept ? { result } : { result, sideEffect: 'result-changes-later' };
};

export const sideEffectOf = (name: string, effect: SideEffect, input: string): Finding =>
  effect === 'changes-an-argument'
    ? {
        diagnosis: 'changes-an-argument',
        headline: `${name} changes an argument`,
        input,
        saw: 'after the call, an argument has other contents or another order',
        expected: 'the arguments are as they were before the call',
        because: 'the arguments belong to the caller, who may go on using them',
      }
    : {
        diagnosis: 'result-changes-later',
        headline: `The next call of ${name} changes the result of this one`,
        input: `${input}; then a call with other arguments`,
        saw: 'the first result has other contents after the second call',
        expected: 'a result stays as it was returned',
        because: 'a caller may keep a result, so two results should not share their memory',
      };

/** The explanation for a wrong result after an earlier call, when similar inputs have passed without such a call. */
export const remembers = (name: string): Pick<Finding, 'diagnosis' | 'headline' | 'because'> => ({
  diagnosis: 'remembers-a-call',
  headline: `The result of ${name} depends on the call before`,
  because: 'such a call is right by itself, so something from the earlier call is used again',
});
