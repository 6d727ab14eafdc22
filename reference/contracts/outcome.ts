/**
 * Outcomes: a function returns an expected refusal as a value, and never throws it.
 *
 * The kit separates three kinds of failure:
 *
 * - A **refusal** is a status from a fixed list. This file has its type.
 * - A **fault** has an outside cause. It is an error with a stable `code` (see `faults.ts`).
 * - A **bug** in the kit fails an assertion, which stops the program.
 */

/** The outcome of a request that succeeded. */
export interface Accepted<Value> {
  readonly ok: true;
  readonly value: Value;
}

/** The outcome of a refused request. `status` is for programs. `reason` is for people, and has the relevant numbers. */
export interface Refused<Status extends string> {
  readonly ok: false;
  readonly status: Status;
  readonly reason: string;
}

/** A success or a refusal. Test `ok` to narrow the type. */
export type Outcome<Value, Status extends string> = Accepted<Value> | Refused<Status>;

/** Makes the outcome of a success. */
export const accepted = <Value>(value: Value): Accepted<Value> => ({ ok: true, value });

/** Makes the outcome of a refusal. `reason` is a sentence for people. */
export const refused = <Status extends string>(
  status: Status,
  reason: string,
): Refused<Status> => ({
  ok: false,
  status,
  reason,
});
