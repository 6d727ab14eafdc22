/** `node:assert` for a browser: the function `assert`. It has no methods, so a call of a method throws. */

/** Throws if `value` is falsy. */
export default function assert(value: unknown, message = 'an assertion failed'): asserts value {
  if (!value) throw Object.assign(new Error(message), { name: 'AssertionError' });
}
