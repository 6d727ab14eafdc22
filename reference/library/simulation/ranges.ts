/**
 * Validates the options that a program passes to `murmuration-kit/sim`. Each check throws a RangeError that names the
 * option.
 */

export const inRange = (name: string, value: number, min: number, max: number): number => {
  if (value >= min && value <= max) return value;
  throw new RangeError(`${name}: expected a number from ${min} to ${max}, got ${value}`);
};

export const whole = (name: string, value: number, min: number, max: number): number => {
  if (Number.isInteger(value)) return inRange(name, value, min, max);
  throw new RangeError(`${name}: expected a whole number, got ${value}`);
};

/** Checks a time or a duration. */
export const milliseconds = (name: string, value: number, min = 0): number =>
  inRange(name, value, min, Number.MAX_SAFE_INTEGER);

export const seedText = (seed: string | number): string => {
  if (typeof seed === 'string' || Number.isFinite(seed)) return String(seed);
  throw new RangeError(`seed: expected a text or a number, got ${seed}`);
};
