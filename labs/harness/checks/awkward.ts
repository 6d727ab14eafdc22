/**
 * Provides edge cases: the values on which ordinary code often fails. A check includes them in its fixed inputs, so
 * that no verdict depends on the seed. `labs/README.md` lists the kinds of edge case to consider for each function.
 *
 * An input is sent to the child as JSON. Therefore describe a large input by its size, and bytes by the name of their
 * form, and build the real value in `observe`.
 */

/** Returns a boundary value with its two neighbours, in ascending order. */
export const around = (border: number): readonly number[] => [border - 1, border, border + 1];

/** The falsy JSON values, the empty list and the empty object. */
export const EMPTY_VALUES = ['', 0, false, null, [], {}] as const;

/** Sizes that exceed the implicit limits of typical programs. */
export const BEYOND = {
  /** A number that does not fit in one byte. */
  bits8: 257,
  /** A number that exceeds two bytes, and also common round limits: a cache of 1 000, a buffer of 64 KiB. */
  bits16: 65_537,
  /** A number that overflows `x | 0`, `x << 1` and an `Int32Array`. `Date.now()` is much larger still. */
  bits31: 2 ** 31 + 1,
  /** A number that overflows `x >>> 0` and a `Uint32Array`. */
  bits32: 2 ** 32 + 1,
  /** A recursion depth that overflows the stack. Node.js allows about 11 000 nested calls. */
  recursion: 20_000,
  /** An argument count too large for `push(...items)` or `Math.max(...items)`. Node.js allows about 125 000. */
  spread: 200_000,
} as const;

/** A timestamp like those that a real node passes, in milliseconds since 1970. */
export const WALL_CLOCK_MS = 1_800_000_000_000;

/** Names that every plain object has already, or treats in a special way. */
export const INHERITED_NAMES = ['constructor', 'toString', '__proto__'] as const;

/** Strings that break code which quotes, splits, trims or decodes them by hand. */
export const AWKWARD_STRINGS = [
  '',
  ' a b ',
  'a\\',
  'a"b',
  'a\nb',
  'a,b:c|d#e/f',
  '\uFEFFa',
  '\u00E9',
  '\u{1F426}',
  '0',
  ...INHERITED_NAMES,
] as const;

/**
 * Two different strings that a careless comparison confuses or orders wrongly. In each pair `first < second`, which
 * compares UTF-16 code units.
 */
export const CONFUSABLE = {
  /** A pair that `startsWith` and `includes` confuse. */
  prefix: ['ann', 'anna'],
  /** A pair that `toLowerCase` makes equal. */
  letterCase: ['Ann', 'ann'],
  /** A pair that `localeCompare` puts in the opposite order. */
  locale: ['Zoe', 'ann'],
  /** A pair that has the opposite order as numbers, and as the keys of an object. */
  digits: ['10', '9'],
  /** A pair that `normalize` makes equal. */
  accent: ['e\u0301', '\u00E9'],
} as const satisfies { readonly [kind: string]: readonly [string, string] };

/**
 * Returns every combination of the parameters' values (the Cartesian product), with the last parameter changing
 * fastest. Code that hard-codes a parameter cannot pass all combinations.
 */
export const combinations = <Row extends object>(values: {
  readonly [Name in keyof Row]: readonly Row[Name][];
}): readonly Row[] =>
  Object.entries<readonly unknown[]>(values).reduce<object[]>(
    (rows, [name, each]) => rows.flatMap((row) => each.map((value) => ({ ...row, [name]: value }))),
    [{}],
  ) as Row[];

/** Interleaves the steps of two instances, so that each instance is interrupted in the middle of its work. */
export const inTurns = <Step>(first: readonly Step[], second: readonly Step[]): readonly Step[] =>
  Array.from({ length: Math.max(first.length, second.length) }, (_, index) => [
    ...first.slice(index, index + 1),
    ...second.slice(index, index + 1),
  ]).flat();

/** The forms in which Node.js passes bytes, each with a description for the `input` of a finding. */
export const BYTE_FORMS = {
  plain: 'a Uint8Array',
  buffer: 'a Buffer, as a socket or a file gives it',
  view: 'a view into a larger buffer',
  reused: 'a Uint8Array that is overwritten after the call',
  reusedBuffer: 'a Buffer that is overwritten after the call',
} as const;

/** The name of a form of bytes. */
export type ByteForm = keyof typeof BYTE_FORMS;

/** The byte that fills the memory around a view, and that overwrites reused memory. */
export const FILLER = 0xee;

const MARGIN_BYTES = 5;

/** Calls `use` with a copy of the bytes in the given form. A Buffer has an offset, and its `slice` does not copy. */
export const handOver = <Value>(
  bytes: Uint8Array,
  form: ByteForm,
  use: (bytes: Uint8Array) => Value,
): Value => {
  const isBuffer = form === 'buffer' || form === 'reusedBuffer';
  const offset = isBuffer || form === 'view' ? MARGIN_BYTES : 0;
  const memory = new Uint8Array(bytes.length + 2 * offset).fill(FILLER);
  memory.set(bytes, offset);
  const value = use(
    isBuffer
      ? Buffer.from(memory.buffer, offset, bytes.length)
      : memory.subarray(offset, offset + bytes.length),
  );
  if (form === 'reused' || form === 'reusedBuffer') memory.fill(FILLER);
  return value;
};
