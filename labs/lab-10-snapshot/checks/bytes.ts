/** 10.1: a string becomes bytes, and comes back. */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import {
  AWKWARD_STRINGS,
  BEYOND,
  BYTE_FORMS,
  handOver,
  type ByteForm,
} from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { drawState, shorter, shown, textOf, type State } from './states.ts';

/** Strings that are sealed one after the other, and the form in which `unseal` gets their bytes. */
interface RoundTrips {
  readonly states: readonly State[];
  readonly form?: ByteForm;
}

/** What went wrong on the way. */
interface Round {
  /** Of the string. */
  readonly index: number;
  /** What `seal` gave, if that is not bytes. */
  readonly sealed?: string;
  /** This function has changed the bytes after `seal` had returned them. */
  readonly changedBy?: 'seal' | 'unseal';
  /** What `unseal` gave. */
  readonly came?: string;
  /** If that is a string: the index of its first wrong character. */
  readonly differsAt?: number;
  /** If the bytes have the whole string, and only its middle comes back wrong: the offset of that character in them. */
  readonly byteOffset?: number;
}

const ODD = [
  'Öl für Bärbel 🌱',
  'two\nlines\n',
  '\n\n',
  '{"topics":["garden"],"length":3}',
  '12 5\t7',
  '  spaces  ',
  '',
];

const AWKWARD: readonly State[] = [
  ...AWKWARD_STRINGS,
  '\0a\0',
  'a\r\n',
  '\uFFFD',
  'e\u0301',
  { length: 200 },
  // Characters of 1 to 4 bytes, 11 bytes in all: one of them lies across the border of any block.
  { length: BEYOND.spread, pattern: 'a\u00E9\u20AC\u{1F426}b' },
  // Every character of one byte, the other line breaks, and the last characters before a gap or the end.
  `${String.fromCharCode(...Array(256).keys())}\u2028\u2029\uD7FF\uFFFE\uFFFF\u{10FFFF}`,
  '\uFEFF\uFEFF',
  '\u20AC'.repeat(100),
];

const LONG = textOf({ length: 1_100 });

const SERIES: readonly (readonly State[])[] = [
  // The number that says the length takes every value of a byte, and passes every round number.
  [...Array(260).keys(), 999, 1_000, 1_024, 4_096, 8_192, 9_999, 10_000, 16_384].map((length) => ({
    length,
  })),
  // A cache with an incomplete key confuses these.
  ['ann', 'ben', 'Ann', 'nna', 'ann'],
  ['ann', 'ben'].map((name) => LONG + name + LONG),
];

const tripText = (state: State, form?: ByteForm): string =>
  `unseal(seal(${shown(textOf(state))}))${form ? `, where unseal gets ${BYTE_FORMS[form]}` : ''}`;

const roundText = ({ states, form }: RoundTrips): string =>
  states.length <= 3
    ? states.map((state) => tripText(state, form)).join(', then\n')
    : `${states.length} strings, one after the other, from ${tripText(states[0]!)} to ${tripText(states.at(-1)!)}`;

/** What is special about an input. Plainer inputs come first, so these have passed. */
const causeOf = (
  { states, form }: RoundTrips,
  { index, differsAt, byteOffset }: Round,
): Pick<Finding, 'because' | 'place'> => {
  const state = states[index]!;
  if (index > 0)
    return {
      because: 'alone, the last string comes back: seal or unseal remembers an earlier call',
    };
  const place = { file: 'bytes.ts', symbol: 'unseal' };
  if (form)
    return {
      place,
      because: 'the bytes begin at their `byteOffset` in a `buffer` that has other bytes too',
    };
  if (textOf(state).startsWith('\uFEFF')) {
    return {
      place,
      because:
        'the string begins with a byte order mark, which TextDecoder drops unless it has ignoreBOM: true',
    };
  }
  if (byteOffset !== undefined) {
    return {
      place,
      because: `the bytes of seal have the whole string in UTF-8; the first character that comes back wrong begins at offset ${byteOffset} of them`,
    };
  }
  const what =
    differsAt === undefined
      ? 'seal has made these bytes'
      : `the strings differ from character ${differsAt + 1} on`;
  const text = textOf(state);
  const bytes = Buffer.byteLength(text);
  const size =
    bytes === text.length && typeof state === 'string'
      ? ''
      : `; the string has the length ${text.length}, and ${bytes} bytes in UTF-8`;
  return { because: `${what}${size}: look at both functions` };
};

/** A string, from shortly before its first wrong character if that lies far behind its beginning. */
const shownAround = (text: string, differsAt = 0): string =>
  differsAt < 20
    ? shown(text)
    : `from character ${differsAt - 1} of ${text.length} on: ${shown(text.slice(differsAt - 2, differsAt + 6))}`;

/** Fewer strings, or a shorter one. */
const smaller = ({ states, form }: RoundTrips): readonly RoundTrips[] => {
  if (form) return [];
  if (states.length === 1) return shorter(states[0]!).map((state) => ({ states: [state] }));
  const half = states.length >> 1;
  const parts = [states.slice(0, half), states.slice(half), states.slice(0, half + (half >> 1))];
  return parts.map((part) => ({ states: part }));
};

const observe = (parts: Parts, { states, form }: RoundTrips): Round | null => {
  const { seal, unseal } = functionsOf(parts);
  const kept: (readonly [Uint8Array, Buffer])[] = [];
  for (const [index, text] of states.map(textOf).entries()) {
    const sealed = named('seal', () => seal(text));
    if (!(sealed instanceof Uint8Array)) return { index, sealed: wordsOf(sealed) };
    const copy = Buffer.from(sealed);
    kept.push([sealed, copy]);
    const open = (bytes: Uint8Array) => ({
      came: named('unseal', () => unseal(bytes)),
      isKept: copy.equals(bytes),
    });
    const { came, isKept } = form ? handOver(sealed, form, open) : open(sealed);
    if (!isKept) return { index, changedBy: 'unseal' };
    if (came === text) continue;
    if (typeof came !== 'string') return { index, came: wordsOf(came) };
    let differsAt = 0;
    while (text[differsAt] === came[differsAt]) differsAt += 1;
    const start = copy.indexOf(text);
    const isInMiddle =
      start >= 0 && differsAt > 0 && came.endsWith(text.slice(-20)) && differsAt < text.length - 20;
    return {
      index,
      came: shownAround(came, differsAt),
      differsAt,
      ...(isInMiddle && { byteOffset: start + Buffer.byteLength(text.slice(0, differsAt)) }),
    };
  }
  quietly(() => seal('x'.repeat(Math.min(textOf(states[0]!).length, 100))));
  const index = kept.findIndex(([sealed, copy]) => !copy.equals(sealed));
  return index < 0 ? null : { index, changedBy: 'seal' };
};

const judge = (trips: RoundTrips, round: Round | null): Finding | undefined => {
  if (!round) return undefined;
  const { index, sealed, changedBy, came, differsAt } = round;
  const state = trips.states[index]!;
  const input = roundText(
    changedBy ? trips : { ...trips, states: trips.states.slice(0, index + 1) },
  );
  if (came !== undefined) {
    return {
      diagnosis: 'loses-the-text',
      headline: differsAt === undefined ? 'unseal gives no string' : 'unseal gives another string',
      input,
      saw: came,
      expected: shownAround(textOf(state), differsAt),
      ...causeOf(trips, round),
      call: 'unseal',
    };
  }
  const symbol = changedBy ?? 'seal';
  return {
    diagnosis: changedBy ? 'one-buffer-for-all' : 'seals-no-bytes',
    headline: changedBy
      ? `A later call of ${changedBy} has changed the bytes that seal returned`
      : 'seal must return bytes',
    input,
    saw: sealed ?? `the bytes of ${shown(textOf(state))} are other ones afterwards`,
    expected: 'a Uint8Array of its own, which stays as it is',
    because: `the caller keeps the bytes, and can use them again${trips.form === 'buffer' ? '; a `slice` of a Buffer is no copy' : ''}`,
    place: { file: 'bytes.ts', symbol },
    call: symbol,
  };
};

export const roundCheck: Check = check({
  id: '10.1',
  law: 'unseal returns the string given to seal',
  points: 10,
  place: { file: 'bytes.ts', symbol: 'seal' },
  inputs: ({ random }): readonly RoundTrips[] => [
    ...[
      drawState(random, 2),
      ...ODD,
      ...Array.from({ length: 10 }, (_, count) => drawState(random, 1 + count * count)),
      ...AWKWARD,
    ].map((state) => ({ states: [state] })),
    { states: ['ann'], form: 'view' },
    { states: ['ann'], form: 'buffer' },
    ...SERIES.map((states) => ({ states })),
  ],
  observe,
  judge,
  smaller,
  inputText: roundText,
  proves: (_count, _seen, inputs) =>
    `${inputs.flatMap(({ states }) => states).length} strings of 0 to ${BEYOND.spread} characters`,
});
