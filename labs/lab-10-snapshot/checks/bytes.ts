/** 10.1 and 10.2: a text becomes bytes, and damaged bytes become no text. */
import { check, type Check, type Finding } from '#checkpoint';
import { functionsOf, wordsOf } from '../parts.ts';
import { drawState, inAscii, shown } from './states.ts';

// --- 10.1 -------------------------------------------------------------------------------------------

/** What came of a text. */
interface Round {
  /** What `seal` gave, if that are no bytes. */
  readonly sealed?: string;
  readonly text?: string;
  /** What `unseal` gave, if that is no text. */
  readonly other?: string;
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

/** Where two texts begin to differ. */
const difference = (text: string, came: string): string => {
  let place = 0;
  while (place < text.length && text[place] === came[place]) place += 1;
  return `the texts differ from letter ${place + 1} on`;
};

const roundCheck = check({
  id: '10.1',
  law: 'unseal returns the string given to seal',
  points: 10,
  place: { file: 'bytes.ts', symbol: 'seal' },
  inputs: ({ random }): readonly string[] => [
    drawState(random, 2),
    ...ODD,
    ...Array.from({ length: 10 }, (_, count) => drawState(random, 1 + count * count)),
  ],
  observe(parts, text): Round {
    const { seal, unseal } = functionsOf(parts);
    const sealed = seal(text);
    if (!(sealed instanceof Uint8Array)) return { sealed: wordsOf(sealed) };
    const came = unseal(sealed);
    return typeof came === 'string' ? { text: came } : { other: wordsOf(came) };
  },
  judge(text, { sealed, text: came, other }): Finding | undefined {
    if (came === text) return undefined;
    const input = `seal(${shown(text)})`;
    if (sealed !== undefined) {
      return {
        diagnosis: 'seals-no-bytes',
        headline: 'seal must return bytes',
        input,
        saw: sealed,
        expected: 'a Uint8Array',
        because: 'a file contains bytes',
      };
    }
    return {
      diagnosis: 'loses-the-text',
      headline: came === undefined ? 'unseal gives no text' : 'unseal gives another text',
      input,
      saw: came === undefined ? other! : shown(came),
      expected: shown(text),
      because:
        came === undefined
          ? 'seal has made these bytes, and unseal does not read them: look at both functions'
          : `${difference(text, came)}; look at both functions`,
    };
  },
  inputText: shown,
  proves: (count) => `${count} texts, one of them empty`,
});

// --- 10.2 -------------------------------------------------------------------------------------------

/** How bytes came to harm, and what they are now. */
interface Damage {
  readonly kind: keyof typeof BECAUSE;
  readonly words: string;
  readonly bytes: Uint8Array;
}

const BECAUSE = {
  none: 'the bytes are as seal has made them',
  cut: 'a power cut can leave the beginning of a file only',
  zeros: 'a power cut can leave a file with the right length and without its content',
  torn: 'a power cut can leave the beginning of a new state in front of the end of an old one',
  bit: 'a disk can return another bit than the one that was written',
  longer: 'what follows was in the file before',
} as const;

function* damagesOf(sealed: Uint8Array, older: Uint8Array): Generator<Damage> {
  const { length } = sealed;
  yield { kind: 'none', words: 'nothing is changed', bytes: new Uint8Array(sealed) };
  for (let left = length - 1; left >= 0; left--) {
    const words = `only the first ${left} of ${length} bytes are there`;
    yield { kind: 'cut', words, bytes: sealed.slice(0, left) };
    const zeros = new Uint8Array(length);
    zeros.set(sealed.subarray(0, left));
    yield {
      kind: 'zeros',
      words: `from byte ${left + 1} of ${length} on, there are zeros`,
      bytes: zeros,
    };
    const torn = new Uint8Array(older);
    torn.set(sealed.subarray(0, left));
    yield { kind: 'torn', words: `the first ${left} bytes are new, the others old`, bytes: torn };
  }
  for (let place = length - 1; place >= 0; place--) {
    const bytes = new Uint8Array(sealed);
    bytes[place]! ^= 1 << ((place + length) & 7);
    yield {
      kind: 'bit',
      words: `one bit of byte ${place + 1} of ${length} is changed`,
      bytes,
    };
  }
  const longer = new Uint8Array(length + 20).fill(120);
  longer.set(sealed);
  yield { kind: 'longer', words: 'other bytes follow', bytes: longer };
}

interface Texts {
  readonly text: string;
  /** What was in the file before. */
  readonly older: string;
}

/** What came of the first damage that was not noticed. */
interface Unnoticed {
  readonly kind: keyof typeof BECAUSE;
  readonly words: string;
  readonly came: string;
  readonly threw?: boolean;
}

const damageCheck = check({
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
    // Half of the one and half of the other have the letters of the first, in another order.
    { text: 'ann 5, ben 12', older: 'ann 4, ben 21' },
  ],
  observe(parts, { text, older }): { readonly tried: number; readonly unnoticed?: Unnoticed } {
    const { seal, unseal } = functionsOf(parts);
    const [sealed, before] = [seal(text), seal(older)];
    let tried = 0;
    if (!(sealed instanceof Uint8Array && before instanceof Uint8Array)) {
      return { tried, unnoticed: { kind: 'none', words: 'seal gives no bytes', came: '' } };
    }
    for (const { kind, words, bytes } of damagesOf(sealed, before)) {
      tried += 1;
      let came: unknown;
      try {
        came = unseal(bytes);
      } catch (error) {
        const { name, message } = error as Error;
        if (name === 'Unfinished' || name === 'Forbidden') throw error;
        return { tried, unnoticed: { kind, words, came: `${name}: ${message}`, threw: true } };
      }
      // A text that is not there is no damage to it.
      const isRight = came === text || came === older || (came === undefined && kind !== 'none');
      if (!isRight) return { tried, unnoticed: { kind, words, came: inAscii(wordsOf(came)) } };
    }
    return { tried };
  },
  judge({ text }, { unnoticed }): Finding | undefined {
    if (!unnoticed) return undefined;
    const { kind, words, came, threw } = unnoticed;
    const common = { input: `${shown(text)}, sealed; ${words}`, saw: came, because: BECAUSE[kind] };
    if (kind === 'none') {
      return {
        ...common,
        diagnosis: 'refuses-whole-bytes',
        headline: 'unseal refuses bytes that are not damaged',
        expected: shown(text),
      };
    }
    return {
      ...common,
      diagnosis: threw ? 'throws-on-damage' : `believes-${kind}`,
      headline: threw
        ? 'unseal throws if bytes are damaged'
        : 'unseal makes a text of damaged bytes',
      expected: 'undefined',
    };
  },
  inputText: ({ text }) => `damaged bytes of ${shown(text)}`,
  proves: (_, seen) =>
    `${seen.reduce((sum, { tried }) => sum + tried, 0)} files: cut anywhere, with zeros, with one wrong bit`,
});

export const byteChecks: readonly Check[] = [roundCheck, damageCheck];
