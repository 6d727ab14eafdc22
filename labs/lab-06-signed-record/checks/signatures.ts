/** 06.3: a signature fits one text of one author. */
import { check, type Check, type Finding, TOP } from '#checkpoint';
import { encodeSignature } from '#reference/layers/records/signature.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { didOf } from '../reference/did.ts';
import { drawPeople, signed } from './people.ts';
import { linesOf, watch } from './watched.ts';

interface Case {
  readonly author: string;
  readonly text: string;
  readonly signature: string;
  /** Who is named as the author, and what has happened. */
  readonly story: string;
  readonly isRight: boolean;
  readonly because: string;
}

const fromHex = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, 'hex'));

/** RFC 8032, 7.1, tests 2 and 3. */
const RFC_8032 = [
  {
    key: '3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c',
    message: '72',
    signature:
      '92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00',
  },
  {
    key: 'fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025',
    message: 'af82',
    signature:
      '6291d657deec24024827e69c3abe01a30ce548a284743a445e3680d7db5ac3ac18ff9b538d16f290ae67f760984dc6594a7c15e9716ed28dc027beceea1ec40a',
  },
].map(({ key, message, signature }, index): Case => ({
  author: didOf(fromHex(key)),
  text: Buffer.from(message, 'hex').toString('latin1'),
  signature: encodeSignature(fromHex(signature)),
  story: `test ${index + 2} of RFC 8032, a text of ${message.length / 2} bytes`,
  isRight: true,
  because: 'this is an honest signature, and the text is the one that was signed',
}));

/** Changes of white space only. */
const SPACES: readonly (readonly [action: string, change: (text: string) => string])[] = [
  ['a space behind it', (text) => `${text} `],
  ['a second space behind "ann"', (text) => text.replace(' ', '  ')],
  ['a space in front of it', (text) => ` ${text}`],
  ['a line break behind it', (text) => `${text}\n`],
];

export const signatureCheck: Check = check({
  id: '06.3',
  law: 'A signature is valid for one message of one author',
  points: 10,
  place: { file: 'record.ts', symbol: 'isSignedBy' },
  after: ['06.2'],
  inputs({ random }): readonly Case[] {
    const drawn = Array.from({ length: 6 }, (_, index): readonly Case[] => {
      const { ann, ben } = drawPeople(random);
      const hours = 2 + random.integer(8);
      const text = `ann owes ben ${hours} hours`;
      const signature = signed(ann, text);
      const at = random.integer(85);
      const letter = signature[at] === 'A' ? 'B' : 'A';
      const [space, withSpace] = SPACES[index % SPACES.length]!;
      const honest = { author: ann.did, text, signature };
      const wrong = (story: string, because: string, change: Partial<Case>): Case => ({
        ...honest,
        story,
        because,
        isRight: false,
        ...change,
      });
      return [
        {
          ...honest,
          story: `ann signed "${text}"`,
          isRight: true,
          because: 'the signature fits her key and this text',
        },
        wrong(
          `ann signed "${text}", and the text is now "${text}0"`,
          'a signature is made for one text, and fits no other',
          { text: `${text}0` },
        ),
        wrong(
          `ann signed "${text}", and somebody has put ${space}`,
          'a space is a letter like all others: this is another text',
          { text: withSpace(text) },
        ),
        wrong(`ann signed "${text}", and ben is named as the author`, 'only the key of ann fits', {
          author: ben.did,
        }),
        wrong(
          `ann signed "${text}", and one letter of the signature was changed`,
          'the signature does not fit any more',
          { signature: signature.slice(0, at) + letter + signature.slice(at + 1) },
        ),
        wrong(`ann signed "${text}", and the author is given as "ann"`, 'a name has no key', {
          author: 'ann',
        }),
        wrong('the signature is an empty text', 'nobody has signed anything', { signature: '' }),
      ];
    });
    return [...drawn[0]!, ...RFC_8032, ...drawn.slice(1).flat()];
  },
  observe(parts, { author, text, signature }) {
    const { tools, calls } = watch();
    const ask = () => wordsOf(functionsOf(parts).isSignedBy(tools, author, text, signature));
    const saw = ask();
    return { saw, calls: [...calls], again: ask() };
  },
  judge({ story, isRight, because }, { saw, again }): Finding | undefined {
    if (saw === String(isRight)) {
      if (again === saw) return undefined;
      return {
        diagnosis: 'remembers-a-signature',
        headline: 'isSignedBy gives another answer to the same question',
        input: `${story}; isSignedBy is called twice`,
        saw: `${saw}, then ${again}`,
        expected: `${saw} both times`,
        because: 'a node gets the same record from several peers, and it is as genuine each time',
        place: { file: 'record.ts', symbol: TOP },
      };
    }
    return {
      diagnosis: isRight ? 'refuses-a-signature' : 'takes-another-signature',
      headline: isRight
        ? 'isSignedBy refuses a signature of the author'
        : 'isSignedBy accepts something that the author did not sign',
      input: story,
      saw,
      expected: String(isRight),
      because,
    };
  },
  inputText: ({ story }) => story,
  describe: (given, { calls, saw }) => [
    ...linesOf(calls, given),
    { text: `isSignedBy returns ${saw}` },
  ],
  proves: (count) => `${count} signatures, 2 of them from RFC 8032, honest and changed`,
});
