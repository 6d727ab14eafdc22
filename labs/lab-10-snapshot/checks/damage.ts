/**
 * Check 10.2 of lab 10 (snapshots): for a damaged file, `unseal` must return undefined or a string that was really
 * sealed. The file is cut short, filled with zeros, torn, or has a flipped bit.
 */
import { check, type Check, type Finding } from '#checkpoint';
import { BEYOND } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { isOurs } from './cuts.ts';
import { isUnsealedAgain } from './round-trips.ts';
import { AWKWARD_STATE, brief, drawState, shown, textOf, type State } from './states.ts';

/** A kind of damage, and the damaged bytes. */
interface Damage {
  readonly kind: keyof typeof BECAUSE;
  readonly words: string;
  readonly bytes: Uint8Array;
}

const BECAUSE = {
  none: 'the bytes are those of seal, in a plain Uint8Array as the disk gives it',
  cut: 'a power cut can leave the beginning of a file only',
  zeros: 'a power cut can leave a file with the right length and without its content',
  torn: 'a power cut can leave the beginning of a new state in front of the end of an old one',
  bit: 'a disk can return another bit than the one that was written',
} as const;

/** The largest file that is damaged at every offset. A larger one is damaged only at some offsets. */
const ALL_OFFSETS_MAX = 1_000;

/** The offsets at which a file is damaged, from its end to its beginning. */
const offsetsIn = (length: number): readonly number[] =>
  length <= ALL_OFFSETS_MAX
    ? Array.from({ length }, (_, index) => length - 1 - index)
    : [length - 2, length - 100, length >> 1];

function* damagesOf(sealed: Uint8Array, older: Uint8Array, isEveryBit = false): Generator<Damage> {
  const { length } = sealed;
  yield { kind: 'none', words: 'nothing is changed', bytes: new Uint8Array(sealed) };
  for (const left of offsetsIn(length)) {
    const beginning = sealed.subarray(0, left);
    yield {
      kind: 'cut',
      words: `only the first ${left} of ${length} bytes are there`,
      bytes: new Uint8Array(beginning),
    };
    const zeros = new Uint8Array(length);
    zeros.set(beginning);
    yield {
      kind: 'zeros',
      words: `from byte ${left + 1} of ${length} on, there are zeros`,
      bytes: zeros,
    };
    const torn = new Uint8Array(Buffer.concat([beginning, older.subarray(left)]));
    yield { kind: 'torn', words: `the first ${left} bytes are new, the others old`, bytes: torn };
  }
  for (const offset of offsetsIn(length)) {
    for (const bit of isEveryBit ? [0, 1, 2, 3, 4, 5, 6, 7] : [(offset + length) & 7]) {
      const bytes = new Uint8Array(sealed);
      bytes[offset]! ^= 1 << bit;
      yield { kind: 'bit', words: `one bit of byte ${offset + 1} of ${length} is flipped`, bytes };
    }
  }
  const longer = new Uint8Array(length + 20).fill(120);
  longer.set(sealed);
  yield { kind: 'torn', words: 'other bytes follow', bytes: longer };
}

interface Texts {
  readonly text: State;
  /** What was in the file before. */
  readonly older: string;
  /** Only this damage is tried. */
  readonly only?: Damage['kind'];
  /** Each bit of a byte is flipped, and not only one. */
  readonly isEveryBit?: true;
  /** The string that is sealed contains the sealed bytes of `text`, so a part of its file looks like a whole one. */
  readonly isNested?: true;
  /** Whether all files of the right length are passed in the same array, as by a reader that reuses its buffer. */
  readonly isOneArray?: true;
  /**
   * Whether a probe (a test without points) skips this input if such a string does not come back even from intact
   * bytes.
   */
  readonly isUnusual?: true;
}

/** What `unseal` did with one file. */
interface Unsealed {
  readonly kind: keyof typeof BECAUSE;
  readonly words: string;
  readonly came: string;
  readonly isString?: boolean;
  readonly threw?: boolean;
}

interface Seen {
  readonly tried: number;
  /** The first correct result for each kind of damage. */
  readonly examples?: readonly Unsealed[];
  /** The first wrong result. */
  readonly unnoticed?: Unsealed;
}

const sealText = ({ text, isNested }: Texts): string => {
  const call = `seal(${shown(textOf(text))})`;
  return isNested ? `seal(inner + "b"), where inner is ${call} as a string` : call;
};

export const damageCheck: Check = check<Texts, Seen>({
  id: '10.2',
  law: 'Damaged bytes never become another string',
  points: 14,
  place: { file: 'bytes.ts', symbol: 'unseal' },
  after: ['10.1'],
  inputs: ({ random }): readonly Texts[] => [
    ...[1, 2, 3].map((count) => ({
      text: drawState(random, count),
      older: drawState(random, count + 1),
    })),
    // A torn mix of these two strings can have the characters of the first one in another order.
    { text: 'ann 5, ben 12', older: 'ann 4, ben 21' },
    // A flipped bit changes the case of a letter.
    { text: 'ann', older: 'ben', only: 'bit', isEveryBit: true },
    { text: { length: BEYOND.bits16 + 200 }, older: 'ben', only: 'bit' },
    // This string is long too, but is still tested if a length field of 16 bits cannot hold the string above.
    { text: { length: 5_000 }, older: 'ben', only: 'bit' },
  ],
  probes: [
    {
      name: 'unusual-damage',
      inputs: (): readonly Texts[] => [
        // A flipped bit changes the kind of white space, or the upper byte of a character.
        { text: 'a\u0101\t', older: 'ben', only: 'bit', isEveryBit: true, isUnusual: true },
        { text: '', older: 'ann', isUnusual: true },
        { text: 'a', older: 'ben', only: 'cut', isNested: true, isUnusual: true },
        { text: 'ann', older: 'ben', only: 'bit', isOneArray: true },
      ],
      text: ({ text, isNested, isOneArray }: Texts) =>
        isOneArray
          ? 'unseal misses damage in an array that it has seen before'
          : `unseal fails for damaged ${isNested ? 'seal(seal("a") + "b")' : `seal(${brief(text)})`}`,
    },
  ],
  observe(parts, { text: state, older, only, isEveryBit, isNested, isOneArray, isUnusual }): Seen {
    const { seal, unseal } = functionsOf(parts);
    const inner = isNested && quietly(() => seal(textOf(state)));
    const text = inner ? `${Buffer.from(inner).toString()}b` : textOf(state);
    let tried = 0;
    if (isUnusual && !isUnsealedAgain(parts, isNested ? AWKWARD_STATE : text)) return { tried };
    const [sealed, before] = quietly(
      () => [new Uint8Array(seal(text)), new Uint8Array(seal(older))] as const,
    );
    const examples: Unsealed[] = [];
    const reused = new Uint8Array(sealed.length);
    for (const { kind, words, bytes } of damagesOf(sealed, before, isEveryBit)) {
      if (only && kind !== only && kind !== 'none') continue;
      tried += 1;
      const isReused = isOneArray && bytes.length === reused.length;
      if (isReused) reused.set(bytes);
      let came: unknown;
      try {
        came = named(`unseal ${tried}`, () => unseal(isReused ? reused : bytes));
      } catch (error) {
        if (isOurs(error)) throw error;
        return { tried, examples, unnoticed: { kind, words, came: String(error), threw: true } };
      }
      const isRight =
        came === text ||
        (came === older && kind === 'torn') ||
        (came === undefined && kind !== 'none');
      if (isRight && examples.some((each) => each.kind === kind)) continue;
      const result = { kind, words, came: typeof came === 'string' ? shown(came) : wordsOf(came) };
      if (!isRight)
        return { tried, examples, unnoticed: { ...result, isString: typeof came === 'string' } };
      examples.push(result);
    }
    return { tried, examples };
  },
  judge(texts, { tried, unnoticed }): Finding | undefined {
    if (!unnoticed) return undefined;
    const { kind, words, came, isString, threw } = unnoticed;
    const common = {
      input: `${sealText(texts)}; ${words}`,
      saw: came,
      because: BECAUSE[kind],
      call: `unseal ${tried}`,
    };
    if (kind === 'none') {
      return {
        ...common,
        diagnosis: 'refuses-whole-bytes',
        headline: 'unseal refuses bytes that are not damaged',
        expected: 'the string given to seal',
      };
    }
    return {
      ...common,
      diagnosis: threw
        ? 'throws-on-damage'
        : kind === 'cut'
          ? 'believes-cut'
          : kind === 'zeros'
            ? 'believes-zeros'
            : kind === 'torn'
              ? 'believes-torn'
              : 'believes-bit',
      headline: threw
        ? 'unseal throws if bytes are damaged'
        : `unseal ${isString ? 'returns a string' : 'does not return undefined'} for damaged bytes`,
      expected: kind === 'torn' ? 'undefined, or a string that was really sealed' : 'undefined',
    };
  },
  // Short strings come first. If only a long one is lost without any damage, its length is the cause.
  causes: ({ input, observation }) =>
    typeof input.text !== 'string' && (!observation || observation.unnoticed?.kind === 'none')
      ? [{ check: '10.1', control: { ...input, text: 'ann' } }]
      : [],
  inputText: (texts) => `damaged bytes of ${sealText(texts)}`,
  describe: (texts, { examples = [], unnoticed }) => [
    { text: sealText(texts) },
    ...examples.concat(unnoticed ?? []).map(({ words, came, threw }) => ({
      text: `${words}: unseal ${threw ? 'throws' : 'gives'} ${came}`,
    })),
  ],
  proves: (_, seen) =>
    `${seen.reduce((sum, { tried }) => sum + tried, 0)} files: cut anywhere, with zeros, with a flipped bit`,
});
