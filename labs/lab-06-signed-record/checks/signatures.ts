/** 06.3: a signature is valid for one message of one author. */
import { check, type Check, type Finding } from '#checkpoint';
import { AWKWARD_STRINGS, BEYOND } from '#labs/harness/checks/awkward.ts';
import type { Signer } from '#contracts/records.ts';
import { encodeSignature } from '#reference/layers/records/signature.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { didOf } from '../reference/did.ts';
import { drawPeople, signed } from '../people.ts';
import { FIRST_CALL, judgeRepeated, repeat } from './repeating.ts';
import { linesOf, quoted, refusal, watch, type Call } from './watched.ts';

interface Signed {
  readonly author: string;
  readonly text: string;
  readonly signature: string;
}

interface Case extends Signed {
  /** Who is named as the author, and what has happened. */
  readonly story: string;
  /** Of a forgery: why it must be refused, and what it was made of. */
  readonly forged?: { readonly because: string; readonly genuine: Signed };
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
  story: `test ${index + 2} of RFC 8032, with the message ${message} in hex`,
}));

/** Changes of white space only. */
const SPACES: readonly (readonly [action: string, change: (text: string) => string])[] = [
  ['a space behind it', (text) => `${text} `],
  ['a second space behind "ann"', (text) => text.replace(' ', '  ')],
  ['a space in front of it', (text) => ` ${text}`],
  ['a line break behind it', (text) => `${text}\n`],
];

/** The genuine signature of ann for a message, and a function that makes forgeries of it. */
const signedBy = (ann: Signer, text: string) => {
  const genuine = { author: ann.did, text, signature: signed(ann, text) };
  const story = `ann signed ${quoted(text)}`;
  const forge = (deed: string, because: string, change: Partial<Signed>): Case => ({
    ...genuine,
    ...change,
    story: `${story}, and ${deed}`,
    forged: { because, genuine },
  });
  return { honest: { ...genuine, story }, forge };
};

const ONE_MESSAGE =
  'a signature is valid for the signed message, character by character, and for no other';
const ONE_SIGNATURE = 'this is not the signature that ann has made';
const NO_DID = 'this author is no DID, so there is no key';

/** Messages with awkward characters or of great length, and forgeries that differ very little. */
const awkwardOf = (ann: Signer): readonly Case[] => {
  const { honest, forge } = signedBy(ann, 'ann owes ben 5 hours');
  const { author, text, signature } = honest;
  const long = signedBy(ann, `${text.padEnd(BEYOND.bits16, '.')}5`);
  return [
    signedBy(ann, ` Ann ${AWKWARD_STRINGS.join('')} owes e\u0301\n`).honest,
    long.honest,
    long.forge('the last character was changed', ONE_MESSAGE, {
      text: `${long.honest.text.slice(0, -1)}9`,
    }),
    forge('the message is now in capitals', ONE_MESSAGE, { text: text.toUpperCase() }),
    forge('the message is now ""', ONE_MESSAGE, { text: '' }),
    forge('the first character of the signature was moved to the end of the message', ONE_MESSAGE, {
      text: text + signature[0]!,
      signature: signature.slice(1),
    }),
    ...[' ', '=='].map((end) =>
      forge(`"${end}" was put behind the signature`, ONE_SIGNATURE, { signature: signature + end }),
    ),
    forge('her DID is given with did:web in place of did:key', NO_DID, {
      author: author.replace('key', 'web'),
    }),
    forge('her DID is given with a space behind it', NO_DID, { author: `${author} ` }),
    ...['', 'constructor'].map((name) =>
      forge(`the author is given as "${name}"`, NO_DID, { author: name }),
    ),
    forge('the first character of the message was moved to the end of the DID', NO_DID, {
      author: author + text[0]!,
      text: text.slice(1),
    }),
    forge('the signature is now in small letters', ONE_SIGNATURE, {
      signature: signature.toLowerCase(),
    }),
    forge('the last character of the signature is missing', ONE_SIGNATURE, {
      signature: signature.slice(0, -1),
    }),
    forge('the words of the message are in another order', ONE_MESSAGE, {
      text: 'ben owes ann 5 hours',
    }),
  ];
};

export const signatureCheck: Check = check({
  id: '06.3',
  law: 'A signature is valid for one message of one author',
  points: 10,
  place: { file: 'record.ts', symbol: 'isSignedBy' },
  after: ['06.2'],
  inputs({ random }): readonly Case[] {
    const drawn = SPACES.map(([space, withSpace]): readonly Case[] => {
      const { ann, ben } = drawPeople(random);
      const { honest, forge } = signedBy(ann, `ann owes ben ${2 + random.integer(8)} hours`);
      const { text, signature } = honest;
      const at = random.integer(85);
      const changed =
        signature.slice(0, at) + (signature[at] === 'A' ? 'B' : 'A') + signature.slice(at + 1);
      return [
        honest,
        forge(`the message is now "${text}0"`, ONE_MESSAGE, { text: `${text}0` }),
        forge(`somebody has put ${space}`, ONE_MESSAGE, { text: withSpace(text) }),
        forge('ben is given as the author', 'the signature is valid only with the key of ann', {
          author: ben.did,
        }),
        forge('one character of the signature was changed', ONE_SIGNATURE, { signature: changed }),
        forge('the author is given as "ann"', NO_DID, { author: 'ann' }),
        forge('the signature is now ""', ONE_SIGNATURE, { signature: '' }),
      ];
    });
    return [
      ...drawn[0]!,
      ...RFC_8032,
      ...drawn.slice(1).flat(),
      ...awkwardOf(drawPeople(random).ann),
    ];
  },
  observe(parts, given: Case, _, load) {
    const { isSignedBy } = functionsOf(load?.() ?? parts);
    const { tools, calls } = watch();
    let firstCalls: readonly Call[] | undefined;
    const ask = ({ author, text, signature }: Signed): string => {
      const answer = wordsOf(isSignedBy(tools, author, text, signature));
      firstCalls ??= [...calls];
      return answer;
    };
    return { ...repeat(ask, given, given.forged?.genuine), calls: firstCalls! };
  },
  judge(given, observed): Finding | undefined {
    const { story, forged } = given;
    const { first, calls } = observed;
    const said = { input: story, saw: first, expected: String(!forged), call: FIRST_CALL };
    if (first === said.expected) {
      const terms = { symbol: 'isSignedBy', diagnosis: 'remembers-a-signature', accepted: 'true' };
      return judgeRepeated(observed, { ...terms, story, isSame: Object.is });
    }
    if (!forged) return { ...said, ...refusal(given, calls) };
    return {
      ...said,
      diagnosis: 'takes-another-signature',
      headline:
        first === 'true'
          ? 'isSignedBy accepts something that the author did not sign'
          : 'isSignedBy must return true or false',
      because: forged.because,
      trace: linesOf(calls, given).slice(-4),
    };
  },
  inputText: ({ story }) => story,
  describe: (given, { calls, first }) => [
    ...linesOf(calls, given),
    { text: `isSignedBy returns ${first}` },
  ],
  proves: (count) => `${count} signatures, 2 of them from RFC 8032, genuine and forged`,
});
