/**
 * Check 10.1 of lab 10 (snapshots): `seal` turns a string into the bytes of a file, and `unseal` must return the same
 * string from those bytes.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import {
  AWKWARD_STRINGS,
  BEYOND,
  BYTE_FORMS,
  handOver,
  type ByteForm,
} from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { copyOf, isUnsealedAgain } from './round-trips.ts';
import {
  brief,
  drawState,
  NODE_STATE,
  shorter,
  shown,
  textOf,
  UNUSUAL_STATES,
  type State,
} from './states.ts';

/** Strings that are sealed one after the other, and the form in which `unseal` gets their bytes. */
interface RoundTrips {
  readonly states: readonly State[];
  readonly form?: ByteForm;
}

/** The first string that did not come back. */
interface Loss {
  readonly index: number;
  /** What `unseal` gave. */
  readonly came: string;
  /** If `unseal` returned a string, the index of its first wrong character. */
  readonly differsAt?: number;
  /** The string comes back if no other string was sealed before it. */
  readonly isRightAlone: boolean;
}

interface Seen {
  readonly loss?: Loss;
  /** The function that changed the bytes after `seal` had returned them. */
  readonly changedBy?: 'seal' | 'unseal' | undefined;
}

const UNUSUAL: readonly State[] = [
  '\u00D6',
  ...new Set([...AWKWARD_STRINGS, ...UNUSUAL_STATES]),
  '\n\n',
  '\uFEFF\uFEFF',
  'e\u0301',
  '\u20AC'.repeat(100),
  // This string has all characters up to U+00FF, and the last ones before a gap in Unicode or its end.
  `${String.fromCharCode(...Array(256).keys())}\uD7FF\uFFFE\uFFFF\u{10FFFF}`,
  // The pattern has characters of 1 to 4 bytes, and 11 bytes in all, so code that works in blocks of a usual size
  // splits some character.
  { length: BEYOND.bits16, pattern: 'a\u00E9\u20AC\u{1F426}b' },
];

const LONG = textOf({ length: 1_100 });

const SERIES: readonly (readonly State[])[] = [
  // With these lengths, a length field takes every value of a byte, and reaches round numbers in decimal and in binary.
  [...Array(260).keys(), 999, 1_000, 1_024, 4_096, 8_192, 9_999, 10_000, 16_384]
    .slice(1)
    .map((length) => ({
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

/** Explains a loss by what is special about its input. Simpler inputs are tried first, so they have passed. */
const causeOf = (
  { states, form }: RoundTrips,
  { index, differsAt, isRightAlone }: Loss,
): Pick<Finding, 'because' | 'place'> => {
  const state = states[index]!;
  if (index > 0 && isRightAlone)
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
  const what =
    differsAt === undefined
      ? 'unseal got exactly the bytes that seal returned'
      : `the strings differ from character ${differsAt + 1} on`;
  const text = textOf(state);
  const bytes = Buffer.byteLength(text);
  const size =
    bytes === text.length && typeof state === 'string'
      ? ''
      : `; the string has the length ${text.length}, and ${bytes} bytes in UTF-8`;
  return { because: `${what}${size}: look at both functions` };
};

/**
 * Formats a string. If its first wrong character is far from the beginning, only the part around that character is
 * shown.
 */
const shownAround = (text: string, differsAt = 0): string =>
  differsAt < 20
    ? shown(text)
    : `from character ${differsAt - 1} of ${text.length} on: ${shown(text.slice(differsAt - 2, differsAt + 6))}`;

/** Smaller inputs for shrinking: fewer strings, or a shorter one. */
const smaller = ({ states, form }: RoundTrips): readonly RoundTrips[] => {
  if (form) return [];
  if (states.length === 1) return shorter(states[0]!).map((state) => ({ states: [state] }));
  const half = states.length >> 1;
  const parts = [states.slice(0, half), states.slice(half), states.slice(0, half + (half >> 1))];
  return parts.map((part) => ({ states: part }));
};

const observe = (
  parts: Parts,
  { states, form }: RoundTrips,
  _?: unknown,
  start = () => parts,
): Seen => {
  const { seal, unseal } = functionsOf(parts);
  const readsPlain = isUnsealedAgain(start(), 'ann');
  let changedBy: Seen['changedBy'];
  for (const [index, text] of states.map(textOf).entries()) {
    const sealed = named('seal', () => seal(text));
    const copy = Buffer.from(sealed);
    const open = (bytes: Uint8Array): unknown => {
      const came = named('unseal', () => unseal(bytes));
      if (!copy.equals(bytes)) changedBy = 'unseal';
      return came;
    };
    const came = form ? handOver(sealed, form, open) : open(copyOf(sealed, readsPlain));
    if (came !== text) {
      const loss = { index, isRightAlone: isUnsealedAgain(start(), text) };
      if (typeof came !== 'string') return { loss: { ...loss, came: wordsOf(came) } };
      let differsAt = 0;
      while (text[differsAt] === came[differsAt]) differsAt += 1;
      return { loss: { ...loss, came: shownAround(came, differsAt), differsAt } };
    }
    if (form) quietly(() => seal('x'.repeat(text.length)));
    if (!copy.equals(sealed)) changedBy = 'seal';
  }
  return { changedBy };
};

const judge = (trips: RoundTrips, { loss }: Seen): Finding | undefined =>
  loss && {
    diagnosis: 'loses-the-text',
    headline:
      loss.differsAt === undefined ? 'unseal gives no string' : 'unseal gives another string',
    input: roundText({ ...trips, states: trips.states.slice(0, loss.index + 1) }),
    saw: loss.came,
    expected: shownAround(textOf(trips.states[loss.index]!), loss.differsAt),
    ...causeOf(trips, loss),
    call: 'unseal',
  };

const judgeChange = (trips: RoundTrips, { changedBy }: Seen): Finding | undefined =>
  changedBy && {
    diagnosis: 'one-buffer-for-all',
    headline: `A later call of ${changedBy} has changed the bytes that seal returned`,
    input: roundText(trips),
    saw: 'other bytes after this call',
    expected: 'a Uint8Array of its own, which stays as it is',
    because: 'a caller may keep the bytes, and use them again',
    place: { file: 'bytes.ts', symbol: changedBy },
    call: changedBy,
  };

export const roundCheck: Check = check<RoundTrips, Seen>({
  id: '10.1',
  law: 'unseal returns the string given to seal',
  points: 10,
  place: { file: 'bytes.ts', symbol: 'seal' },
  inputs: ({ random }): readonly RoundTrips[] => [
    ...[
      drawState(random, 2),
      'two\nlines',
      NODE_STATE,
      ...Array.from({ length: 10 }, (_, count) => drawState(random, 1 + count * count)),
      { length: BEYOND.spread },
    ].map((state) => ({ states: [state] })),
    ...SERIES.map((states) => ({ states })),
  ],
  observe,
  judge,
  probes: [
    {
      name: 'unusual-string',
      inputs: () => UNUSUAL.map((state) => ({ states: [state] })),
      text: ({ states }) => `unseal(seal(${brief(states[0]!)})) fails`,
    },
    {
      name: 'shared-memory',
      inputs: () =>
        (['plain', 'view', 'buffer'] as const).map((form) => ({ states: ['ann'], form })),
      text: ({ form }) =>
        form === 'plain'
          ? 'seal or unseal changes the bytes of seal("ann") later'
          : `unseal misreads or changes a ${form === 'view' ? 'view' : 'Buffer'} with a byteOffset`,
      judge: (trips, seen) => judge(trips, seen) ?? judgeChange(trips, seen),
    },
  ],
  smaller,
  inputText: roundText,
  proves: (_count, _seen, inputs) =>
    `${inputs.flatMap(({ states }) => states).length} strings of 1 to ${BEYOND.spread} characters`,
});
