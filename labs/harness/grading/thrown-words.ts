/** Puts an exception of the code under test into words, and names the mistake where the exception shows it. */

/**
 * The message for mixing a bigint with another value, which is usually a number or the `undefined` of a missing key.
 */
const MIXED_BIGINT =
  'mixes a bigint with another type: write 0n for 0, and ?? 0n for a value that can be missing';

/**
 * The error from assigning `constructor` after `X.prototype = Object.create(Array.prototype)`. That property is frozen
 * in `Array.prototype` and a few other prototypes.
 */
const FROZEN = "Cannot assign to read only property 'constructor' of ";

/** Describes an exception, as the rest of a sentence that begins with a file and line. */
export const wordsOfThrown = (name: string, message: string): string => {
  if (name === 'Forbidden' || name === 'NotExported') return message;
  if (name === 'EvalError') return 'uses eval or new Function, which a lab does not allow';
  if (message.startsWith(FROZEN)) {
    return 'assigns `constructor` below a built-in, which is frozen here: write `class ... extends`';
  }
  if (message.startsWith('Cannot mix BigInt and other types')) return MIXED_BIGINT;
  return name === '' ? message : `throws ${name}: ${message}`;
};

/** Describes the exception that a check threw because it could not use the result of the function `symbol`. */
export const wordsOfUnusable = (symbol: string, name: string, message: string): string => {
  if (/^\w+ must return .* returned undefined$/.test(message))
    return `${message}: is a return missing?`;
  if (/^\w+ must return /.test(message)) return message;
  return `${symbol} returns a value that the check cannot use: ${name}: ${message}`;
};
