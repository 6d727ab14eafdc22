/**
 * Awkward inputs: the values at which ordinary code goes wrong. A check puts them among its fixed inputs, so that no
 * verdict depends on the seed. `labs/README.md` has the list of kinds to go through for each function.
 *
 * An input crosses to the learner's process as JSON. A large input is therefore given by its size, and bytes by the
 * name of their form: `observe` builds them.
 */

/** One below a border, the border itself, and one beyond it. */
export const around = (border: number): readonly number[] => [border - 1, border, border + 1];

/** The JSON values that `if (value)` takes for nothing, and the empty ones. */
export const EMPTY_VALUES = ['', 0, false, null, [], {}] as const;

/** Sizes that are beyond a limit which a program has without saying so. */
export const BEYOND = {
  /** A byte. */
  bits8: 257,
  /** Two bytes, and the round numbers below that: a cache of 1 000, a buffer of 64 KiB. */
  bits16: 65_537,
  /** `x | 0`, `x << 1` and an `Int32Array`. `Date.now()` is far beyond it. */
  bits31: 2 ** 31 + 1,
  /** `x >>> 0` and a `Uint32Array`. */
  bits32: 2 ** 32 + 1,
  /** The depth of a recursion. Node.js stops at about 11 000 calls. */
  recursion: 20_000,
  /** The arguments of `push(...items)` or `Math.max(...items)`. Node.js takes about 125 000. */
  spread: 200_000,
} as const;

/** A time as a real node passes it: milliseconds since 1970. */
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
  /** For `startsWith` and `includes`. */
  prefix: ['ann', 'anna'],
  /** For `toLowerCase`. */
  letterCase: ['Ann', 'ann'],
  /** `localeCompare` gives the other order. */
  locale: ['Zoe', 'ann'],
  /** Numbers, and the keys of an object, have the other order. */
  digits: ['10', '9'],
  /** `normalize` makes them equal. */
  accent: ['e\u0301', '\u00E9'],
} as const satisfies { readonly [kind: string]: readonly [string, string] };

/** Every combination of the values of several parameters, the last one changing fastest. No constant passes them all. */
export const combinations = <Row extends object>(values: {
  readonly [Name in keyof Row]: readonly Row[Name][];
}): readonly Row[] =>
  Object.entries<readonly unknown[]>(values).reduce<object[]>(
    (rows, [name, each]) => rows.flatMap((row) => each.map((value) => ({ ...row, [name]: value }))),
    [{}],
  ) as Row[];

/** The steps of two instances in turn, so that each is interrupted in the middle of its work. */
export const inTurns = <Step>(first: readonly Step[], second: readonly Step[]): readonly Step[] =>
  Array.from({ length: Math.max(first.length, second.length) }, (_, index) => [
    ...first.slice(index, index + 1),
    ...second.slice(index, index + 1),
  ]).flat();

/** The forms in which Node.js hands over bytes, each in words for the `input` of a finding. */
export const BYTE_FORMS = {
  plain: 'a Uint8Array',
  buffer: 'a Buffer, as a socket or a file gives it',
  view: 'a view into a larger buffer',
  reused: 'a Uint8Array that is overwritten after the call',
  reusedBuffer: 'a Buffer that is overwritten after the call',
} as const;

/** The name of a form of bytes. */
export type ByteForm = keyof typeof BYTE_FORMS;

/** What lies around a view, and what overwrites reused memory. */
export const FILLER = 0xee;

const MARGIN_BYTES = 5;

/** Calls `use` with a copy of the bytes in that form. A Buffer has an offset, and its `slice` does not copy. */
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
