/** 06.4: a signature that fits every text, and an honest one beside it. */
import { Point } from '@noble/ed25519';
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { encodeSignature } from '#reference/layers/records/signature.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import type { Tools } from '../given.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { didOf } from '../reference/did.ts';
import { tools } from '../tools.ts';
import { signed } from './people.ts';

const fromHex = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, 'hex'));

/** One signature, and the texts that it fits. */
interface Trial {
  readonly author: string;
  readonly signature: string;
  readonly texts: readonly string[];
  /** The secret of an honest author. */
  readonly seed?: string;
}

interface Answers {
  readonly answers: readonly string[];
  /** A genuine signature that was refused: its text. */
  readonly refused?: string;
}

/**
 * The texts about which the learner's function asks. If it asks about the same one each time, it refuses an author who
 * signs this text.
 */
const refusedBy = (parts: Parts, { author, signature, texts, seed }: Trial): string | undefined => {
  if (seed === undefined) return undefined;
  const asked = new Set<string>();
  const fits: Tools['fits'] = (key, text, given) => {
    asked.add(text);
    return tools.fits(key, text, given);
  };
  functionsOf(parts).isSignedBy({ ...tools, fits }, author, texts[0]!, signature);
  const signer = createSigner(fromHex(seed));
  return [...asked].find(
    (text) => functionsOf(parts).isSignedBy(tools, author, text, signed(signer, text)) !== true,
  );
};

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

const trialText = ({ texts }: Trial): string =>
  `one signature for ${texts.map((text) => JSON.stringify(text)).join(' and for ')}`;

/** The key of chapter 07, whose signature is as plain as the key. */
const FIRST = '01'.padEnd(64, '0');

export const weakKeyCheck: Check = check({
  id: '06.4',
  law: 'A signature valid for every message proves nothing',
  points: 10,
  place: { file: 'record.ts', symbol: 'isSignedBy' },
  after: ['06.3'],
  inputs({ random }): readonly Trial[] {
    const forgeries = SMALL_ORDER.map((key): Trial => {
      // n * B in front, and n behind: the equation holds wherever the key adds nothing.
      const factor = `${Buffer.from(random.bytes(31)).toString('hex')}00`;
      const number = BigInt(`0x${Buffer.from(factor, 'hex').reverse().toString('hex')}`);
      const forged = Point.BASE.multiply(number).toHex() + factor;
      const hours = 2 + random.integer(8);
      return {
        author: didOf(fromHex(key)),
        signature: encodeSignature(fromHex(key === FIRST ? FIRST.padEnd(128, '0') : forged)),
        texts: [`dora owes ben ${hours} hours`, `dora owes ben ${hours}000 hours`],
      };
    });
    const seed = random.bytes(32);
    const ann = createSigner(seed);
    const text = 'ann owes ben 5 hours';
    const honest = { author: ann.did, signature: signed(ann, text), texts: [text] };
    return [
      ...forgeries,
      { ...honest, seed: Buffer.from(seed).toString('hex') },
      { author: ann.did, signature: signed(ann, ''), texts: [''] },
    ];
  },
  observe(parts, trial: Trial): Answers {
    const { author, signature, texts } = trial;
    const answers = texts.map((text) =>
      wordsOf(functionsOf(parts).isSignedBy(tools, author, text, signature)),
    );
    const refused = refusedBy(parts, trial);
    return { answers, ...(refused !== undefined && { refused }) };
  },
  judge(trial, { answers, refused }): Finding | undefined {
    const isHonest = trial.texts.length === 1;
    if (refused === undefined && answers.every((each) => each === String(isHonest)))
      return undefined;
    if (isHonest) {
      return {
        diagnosis: 'refuses-a-signature',
        headline: 'isSignedBy refuses a signature that fits one text only',
        input: trialText(refused === undefined ? trial : { ...trial, texts: [refused] }),
        saw: refused === undefined ? answers[0]! : 'false',
        expected: 'true',
        because: 'if you try another text, it must differ from the one that was signed',
      };
    }
    return {
      diagnosis: 'fits-every-text',
      headline: 'One signature fits two texts of dora',
      input: trialText(trial),
      saw: answers.join(' and '),
      expected: 'false and false',
      because: 'dora can show one text to ben, and another one to everybody else',
    };
  },
  inputText: trialText,
  proves: (count) => `${count - 2} keys with which one signature fits every text`,
});
