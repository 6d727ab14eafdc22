/**
 * Check 06.3 of lab 06 (signed record): `isSignedBy` must accept a signature only for the signed message and its
 * author.
 */
import { check, type Check, type Finding } from '#checkpoint';
import { AWKWARD_STRINGS } from '#labs/harness/checks/awkward.ts';
import type { Signer } from '#contracts/records.ts';
import { encodeSignature } from '#reference/layers/records/signature.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { didOf, keyOf } from '../reference/did.ts';
import { drawPeople, signed } from '../people.ts';
import { DID_OF, KEY_OF } from './earlier.ts';
import { FIRST_CALL, judgeRepeated, repeat, type Repeated } from './repeating.ts';
import { briefly, headlineFor, linesOf, quoted, refusal, watch, type Call } from './watched.ts';

interface Signed {
  readonly author: string;
  readonly text: string;
  readonly signature: string;
}

interface Case extends Signed {
  /** Who is named as the author, and what has happened. */
  readonly story: string;
  /** The reason why a forgery must be refused, and the genuine input from which it was made. */
  readonly forged?: { readonly because: string; readonly genuine: Signed };
}

interface Observed extends Repeated {
  /** The calls of the tools during the first call of `isSignedBy`. */
  readonly calls: readonly Call[];
}

/** Test vector 3 from section 7.1 of RFC 8032. */
const RFC_8032: Case = {
  author: didOf(
    Uint8Array.fromHex('fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025'),
  ),
  text: '\u00AF\u0082',
  signature: encodeSignature(
    Uint8Array.fromHex(
      '6291d657deec24024827e69c3abe01a30ce548a284743a445e3680d7db5ac3ac18ff9b538d16f290ae67f760984dc6594a7c15e9716ed28dc027beceea1ec40a',
    ),
  ),
  story: 'test 3 of RFC 8032, with the message af82 in hex',
};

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
const NO_DID = 'this author is not a DID, so there is no key';

/** A genuine signature, and forgeries that a peer can send. */
const drawCases = (random: Random, text: string): readonly Case[] => {
  const { ann, ben } = drawPeople(random);
  const { honest, forge } = signedBy(ann, text);
  const { author, signature } = honest;
  const at = random.integer(85);
  const changed =
    signature.slice(0, at) + (signature[at] === 'A' ? 'B' : 'A') + signature.slice(at + 1);
  return [
    honest,
    forge('a 0 was put behind the message', ONE_MESSAGE, { text: `${text}0` }),
    forge('its last character was changed', ONE_MESSAGE, { text: `${text.slice(0, -1)}9` }),
    forge('the message is now in capitals', ONE_MESSAGE, { text: text.toUpperCase() }),
    forge('its words are now in another order', ONE_MESSAGE, {
      text: text.split(' ').reverse().join(' '),
    }),
    forge('ben is given as the author', 'the signature is valid only with the key of ann', {
      author: ben.did,
    }),
    forge('one character of the signature was changed', ONE_SIGNATURE, { signature: changed }),
    // Such an author can reach `isSignedBy`, because the node checks only the pattern of the DID in a Hello.
    forge('the last character of her DID is missing', NO_DID, { author: author.slice(0, -1) }),
  ];
};

/** A message with capitals, and as long as that of a Hello. */
const LONG = `${'Ann owes Ben'.padEnd(400, '.')}5`;

const fixed = (text = 'ann owes 5') => signedBy(drawPeople(createRandom('06.3')).ann, text);

/** Messages that cannot occur in the node, which builds each message itself, from an id or as canonical JSON. */
const oddMessages = (): readonly Case[] => {
  const { forge } = fixed();
  return [
    ...['ann owes 5 ', 'ann  owes 5', ' ann owes 5', 'ann owes 5\n', ''].map((text) =>
      forge(`the message is now ${quoted(text)}`, ONE_MESSAGE, { text }),
    ),
    RFC_8032,
    fixed(` Ann ${AWKWARD_STRINGS.join('')} owes e\u0301\n`).honest,
  ];
};

/** The node refuses authors and signatures of these forms before it asks the code of this lab. */
const malformed = (): readonly Case[] => {
  const { honest, forge } = fixed();
  const { author: did, text, signature: own } = honest;
  return [
    ...['', `${own} `, `${own}==`, own.slice(0, -1), own.toLowerCase()].map((signature) =>
      forge(`the signature is now ${quoted(signature)}`, ONE_SIGNATURE, { signature }),
    ),
    ...['ann', '', 'constructor', did.replace('key', 'web'), `${did} `].map((author) =>
      forge(`the author is given as ${quoted(author)}`, NO_DID, { author }),
    ),
    forge('the first character of the signature was moved to the end of the message', ONE_MESSAGE, {
      text: text + own[0]!,
      signature: own.slice(1),
    }),
    forge('the first character of the message was moved to the end of the DID', NO_DID, {
      author: did + text[0]!,
      text: text.slice(1),
    }),
  ];
};

export const signatureCheck: Check = check({
  id: '06.3',
  law: 'A signature is valid for one message of one author',
  points: 10,
  place: { file: 'record.ts', symbol: 'isSignedBy' },
  after: ['06.2'],
  uses: [DID_OF, KEY_OF],
  inputs: ({ random }): readonly Case[] =>
    ['ann owes ben 5 hours', `ann owes cleo ${2 + random.integer(8)} hours`, LONG].flatMap((text) =>
      drawCases(random, text),
    ),
  probes: [
    {
      name: 'odd-message',
      inputs: oddMessages,
      text: ({ text }) => `isSignedBy fails for the message ${briefly(text)}`,
    },
    {
      name: 'malformed-argument',
      inputs: malformed,
      text: ({ author, signature }) =>
        `isSignedBy fails for the ${keyOf(author) ? `signature ${briefly(signature)}` : `author ${briefly(author)}`}`,
    },
  ],
  observe(parts, given: Case, _, load): Observed {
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
      return judgeRepeated(observed, { ...terms, story });
    }
    if (!forged) return { ...said, ...refusal(given, first, calls) };
    return {
      ...said,
      diagnosis: 'takes-another-signature',
      headline: headlineFor(first, 'isSignedBy accepts something that the author did not sign'),
      because: forged.because,
      trace: linesOf(calls, given).slice(-4),
    };
  },
  inputText: ({ story }) => story,
  describe: (given, seen) => [
    ...linesOf(seen.calls, given),
    { text: `isSignedBy returns ${seen.first}` },
  ],
  proves: (count) => `${count} signatures, genuine and forged`,
});
