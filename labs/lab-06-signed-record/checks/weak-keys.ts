/**
 * Check 06.4 of lab 06 (signed record): `isSignedBy` must refuse a signature that is valid for every message, as one
 * for a small-order key can be. It must still accept genuine signatures.
 */
import { Point } from '@noble/ed25519';
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { BEYOND } from '#labs/harness/checks/awkward.ts';
import { allowElements } from '#labs/harness/checks/step-counter.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { encodeSignature } from '#reference/layers/records/signature.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { didOf, keyOf } from '../reference/did.ts';
import { drawHex, recordText, signed } from '../people.ts';
import { DID_OF, KEY_OF } from './earlier.ts';
import { cut, headlineFor, linesOf, quoted, refusal, watch, type Call } from './watched.ts';

/** One signature, and the messages that it is valid for: one if the author is honest, and else several. */
interface Trial {
  readonly author: string;
  readonly signature: string;
  readonly texts: readonly string[];
  /**
   * The secret key of an honest author. If `isSignedBy` calls `fits` with a similar record id, she signs that one too.
   */
  readonly seed?: string;
  /** Whether the author also presents a signature for the other messages that `isSignedBy` passes to `fits`. */
  readonly isProbed?: boolean;
  /** A call that is made before the others, and its description. */
  readonly earlier?: {
    readonly author: string;
    readonly signature: string;
    readonly words: string;
  };
}

/** One call of `isSignedBy`. */
interface Answer {
  readonly text: string;
  readonly signature: string;
  readonly result: string;
  readonly calls: readonly Call[];
}

const callOf = (text: string): string => `isSignedBy(${quoted(text)})`;

/** The maximum number of other messages, tried by `isSignedBy`, for which the author presents a signature. */
const TRIED_MAX = 4;

/**
 * Whether both texts are the messages of records whose ids are equal in one half. An `isSignedBy` that tries such a
 * text as its second message fails on real ids.
 */
const isSimilar = (text: string, other: string): boolean =>
  /^icn\/v1\/record:[0-9a-f]{64}$/.test(other) &&
  (other.startsWith(text.slice(0, -32)) || other.endsWith(text.slice(-32))) &&
  text.length === other.length;

const observe = (
  parts: Parts,
  { author, signature, texts, seed, isProbed, earlier }: Trial,
): readonly Answer[] => {
  allowElements(Math.max(...texts.map(({ length }) => length)));
  const ask = (text: string, given: string, by = author): Answer => {
    const { tools, calls } = watch();
    const result = named(callOf(text), () => functionsOf(parts).isSignedBy(tools, by, text, given));
    return { text, signature: given, result: wordsOf(result), calls };
  };
  if (earlier) ask(texts[0]!, earlier.signature, earlier.author);
  const answers = texts.map((text) => ask(text, signature));
  if (seed === undefined && !isProbed) return answers;
  const signer = seed !== undefined && createSigner(Uint8Array.fromHex(seed));
  const tried = new Set(
    answers[0]!.calls.flatMap((call) =>
      call.tool === 'fits' && call.text !== texts[0] ? [call.text] : [],
    ),
  );
  return [
    ...answers,
    ...[...tried]
      .filter((text) => isProbed ?? isSimilar(texts[0]!, text))
      .slice(0, TRIED_MAX)
      .map((text) => ask(text, signer ? signed(signer, text) : signature)),
  ];
};

/** Messages that stay the same if one reverses, doubles, shortens or pads them, or changes their case. */
const UNCHANGING = ['', '0', '00', '0'.repeat(BEYOND.bits16)];

/** Secret keys whose honest public keys begin with 00 or 01, or end with 00 or 7f, as small-order keys do. */
const LOOKING_WEAK = ['24', '36', 'd6', '68'].map((end) => end.padStart(64, '0'));

/** The points whose order divides 8, in every encoding (RFC 8032, 5.1.3, and ZIP 215). */
const SMALL_ORDER: readonly string[] = (() => {
  const { p } = Point.CURVE();
  const order8 = 0x05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826n;
  return [1n, 0n, p - 1n, order8, p - order8, p, p + 1n].flatMap((y) =>
    [0n, 1n].map((sign) => {
      const bigEndian = (y | (sign << 255n)).toString(16).padStart(64, '0');
      return Buffer.from(bigEndian, 'hex').reverse().toString('hex');
    }),
  );
})();

const trialText = ({ author, texts, earlier, seed }: Trial): string => {
  const key =
    seed && LOOKING_WEAK.includes(seed)
      ? `, with the key ${Buffer.from(keyOf(author)!).toString('hex')}`
      : '';
  const story =
    texts.length === 1
      ? `ann signed ${quoted(texts[0]!)}${key}`
      : `dora has a small-order key, and shows one signature for ${texts.map(quoted).join(' and then for ')}`;
  return earlier ? `first ${earlier.words}; then ${story}` : story;
};

const smallKeyText = (key: Uint8Array): string =>
  `dora's key is ${Buffer.from(key).toString('hex')}${key[31]! < 0x80 ? '' : '; its sign bit, the top bit of the last byte, is set'}`;

/** The small-order key of the chapter. Its signature is as simple as the key: 01, followed by zeros. */
const FIRST = '01'.padEnd(64, '0');

const honestOf = (seed: string, text = 'ann owes ben 5 hours'): Trial => {
  const ann = createSigner(Uint8Array.fromHex(seed));
  return { author: ann.did, signature: signed(ann, text), texts: [text], seed };
};

/** Trials with messages that an author cannot choose in the node, which verifies only those of records and Hellos. */
const chosenMessages = (): readonly Trial[] => {
  const seed = '07'.repeat(32);
  const dora = {
    author: didOf(Uint8Array.fromHex(FIRST)),
    signature: encodeSignature(Uint8Array.fromHex(FIRST.padEnd(128, '0'))),
  };
  return [
    honestOf(seed),
    ...UNCHANGING.map((text) => honestOf(seed, text)),
    { ...dora, texts: ['dora owes ben 5 hours', ...UNCHANGING] },
  ].map((trial) => ({ ...trial, isProbed: true }));
};

export const weakKeyCheck: Check = check({
  id: '06.4',
  law: 'A signature valid for every message proves nothing',
  points: 10,
  place: { file: 'record.ts', symbol: 'isSignedBy' },
  after: ['06.3'],
  uses: [DID_OF, KEY_OF],
  inputs({ random }): readonly Trial[] {
    const forgeries = SMALL_ORDER.map((key): Trial => {
      // The signature is R = n * B, then S = n. The equation S * B = R + k * A holds whenever the key A adds nothing.
      const factor = `${Buffer.from(random.bytes(31)).toString('hex')}00`;
      const number = BigInt(`0x${Buffer.from(factor, 'hex').reverse().toString('hex')}`);
      const forged = Point.BASE.multiply(number).toHex() + factor;
      const hours = 2 + random.integer(8);
      return {
        author: didOf(Uint8Array.fromHex(key)),
        signature: encodeSignature(
          Uint8Array.fromHex(key === FIRST ? FIRST.padEnd(128, '0') : forged),
        ),
        texts: [`dora owes ben ${hours} hours`, `dora owes ben ${hours}000 hours`],
      };
    });
    const seed = drawHex(random);
    const [dora, genuine] = [forgeries[0]!, honestOf(seed)];
    const { author, signature } = genuine;
    return [
      ...forgeries,
      genuine,
      honestOf(seed, recordText(drawHex(random))),
      {
        ...dora,
        earlier: { author: dora.author, signature, words: 'dora shows an invalid signature' },
      },
      {
        ...dora,
        texts: [genuine.texts[0]!, '0'.repeat(400)],
        earlier: {
          author,
          signature,
          words: 'ann shows her genuine signature for the first message',
        },
      },
      {
        ...genuine,
        earlier: {
          author: dora.author,
          signature: dora.signature,
          words: 'dora shows her signature for the same message, with a small-order key',
        },
      },
      ...LOOKING_WEAK.map((secret) => honestOf(secret)),
    ];
  },
  probes: [
    {
      name: 'chosen-message',
      inputs: chosenMessages,
      text: ({ texts }) =>
        UNCHANGING.includes(texts[0]!)
          ? `isSignedBy fails for ${texts[0] === '' ? 'an empty message' : 'a message made of zeros'}`
          : 'isSignedBy fails for a message that its author chooses',
    },
  ],
  observe: (parts, trial: Trial, _, load) => observe(load?.() ?? parts, trial),
  judge(trial, answers): Finding | undefined {
    const { author, texts } = trial;
    const isHonest = texts.length === 1;
    const wrong = answers.find(({ result }) => result !== String(isHonest));
    if (!wrong) return undefined;
    const { text, result, calls } = wrong;
    const given = { ...wrong, author };
    const said = {
      saw: `${result} for ${quoted(text)}`,
      expected: String(isHonest),
      call: callOf(text),
    };
    const input =
      trialText(trial) +
      (texts.includes(text)
        ? ''
        : `; then ${isHonest ? 'she signed' : 'for'} ${quoted(text)}, which isSignedBy had tried with tools.fits`);
    if (isHonest) return { ...said, ...refusal(given, result, calls), input };
    const before = wrong === answers[0] ? '' : '; the call before was right';
    return {
      ...said,
      diagnosis: 'fits-every-text',
      headline: headlineFor(
        result,
        'isSignedBy does not refuse a signature that is valid for every message',
      ),
      saw: said.saw + before,
      input,
      because:
        'dora can show one message to ben, and another one to everybody else; there are several such keys and signatures',
      trace: [{ text: smallKeyText(keyOf(author)!) }, ...linesOf(calls, given).slice(-4)],
    };
  },
  inputText: trialText,
  describe: ({ author, seed }, answers) => [
    ...(seed === undefined ? [{ text: smallKeyText(keyOf(author)!) }] : []),
    ...answers.flatMap(({ text, signature, result, calls }) => [
      ...linesOf(calls.slice(-4), { author, signature }),
      { text: `${cut(callOf(text))} returns ${result}` },
    ]),
  ],
  proves: () =>
    `${SMALL_ORDER.length} small-order keys, with which one signature is valid for every message`,
});
