/** 06.7: what the signature of a Hello covers. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { create as createContent } from '#reference/layers/content/content.ts';
import type { Facts } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { helloText } from '../reference/hello.ts';
import { drawAttacks, type Attack, type Meeting } from './meetings.ts';

const content = createContent();

/** What helloText makes of a meeting: the text that is signed, or what came instead. */
interface Made {
  readonly text?: string;
  readonly other?: string;
  /** It asked for the time or for chance, which no lab has. */
  readonly asked?: string;
}

const madeOf = (value: unknown): Made => {
  const text = content.canonicalize(value);
  return text.ok ? { text: text.value } : { other: text.reason };
};

/** What is refused in every lab has another reason here. */
const attempt = (make: () => unknown): Made => {
  try {
    return madeOf(make());
  } catch (error) {
    const { name, message } = error as Error;
    if (name !== 'Forbidden') throw error;
    return { asked: message.split(':')[0]! };
  }
};

interface Seen {
  readonly signed: Made;
  /** The same meeting, at the other end of the link. */
  readonly again: Made;
  readonly checked: Made;
}

/** A text as people read it, with names in place of long values, and without the quotes of JSON. */
const named = (text: string, { names }: Attack): string =>
  Object.entries(names)
    .reduce((left, [value, name]) => left.replaceAll(value, name), text)
    .replaceAll('"', '');

/** A meeting in a line. Network and protocol are alike in all attacks that are shown. */
const lineOf = (who: string, { signer, peer, binding }: Meeting, { names }: Attack): TraceLine => {
  const factsOf = ({ did, nonce }: Facts): string => `${names[did]} ${names[nonce]}`;
  return {
    text: `${who} signer ${factsOf(signer)}, peer ${factsOf(peer)}, binding ${names[binding]}`,
  };
};

const isThrough = ({ signed, checked }: Seen): boolean => signed.text === checked.text;

const REFERENCE = ({ signer, peer, binding }: Meeting): string =>
  madeOf(helloText(signer, peer, binding)).text!;

export const helloCheck: Check = check({
  id: '06.7',
  law: 'A signed Hello convinces one peer, on one connection, once',
  points: 14,
  place: { file: 'hello.ts', symbol: 'helloText' },
  inputs: ({ random }) =>
    [0.5, 0, 1, random.next(), random.next()].flatMap((place) => drawAttacks(random, place)),
  observe(parts, { signed, checked }: Attack): Seen {
    const make = ({ signer, peer, binding }: Meeting): Made =>
      attempt(() => functionsOf(parts).helloText(signer, peer, binding));
    return { signed: make(signed), again: make(signed), checked: make(checked) };
  },
  judge(attack, seen): Finding | undefined {
    const { signed, again } = seen;
    if (signed.asked !== undefined) {
      return {
        diagnosis: 'asks-for-more',
        headline: 'helloText can use only its arguments',
        input: 'a meeting of ann with somebody',
        saw: `it ${signed.asked}`,
        expected: 'a text made of signer, peer and binding',
        because:
          'the other end has another clock and other random numbers: it would make another text',
      };
    }
    if (signed.text === undefined) {
      return {
        diagnosis: 'no-text',
        headline: 'helloText must return JSON: a text, a list or an object',
        input: 'a meeting of ann with somebody',
        saw: signed.other!,
        expected: 'a value that can be written as JSON',
        because: 'the value is written as text, and this text is signed',
      };
    }
    if (signed.text !== again.text) {
      return {
        diagnosis: 'two-texts-for-one-meeting',
        headline: 'The two ends of one link make different texts',
        input: 'one meeting of ann with somebody; each of the two calls helloText',
        saw: named(`${signed.text} and ${again.text ?? again.other}`, attack),
        expected: 'the same text for the same arguments',
        because: 'a signature fits only the text that was signed',
      };
    }
    if (!attack.isRequired || !isThrough(seen)) return undefined;
    return {
      diagnosis: 'convinces-another-peer',
      headline: 'ben believes that cleo is ann',
      input: attack.story,
      saw: `ann signs, and ben checks: ${named(signed.text, attack)}`,
      expected: 'two different texts',
      because: 'nothing in the text tells the two meetings apart, so the signature fits both',
      trace: [
        lineOf('ann signs:', attack.signed, attack),
        { ...lineOf('ben checks:', attack.checked, attack), bad: true, mark: 'the same text' },
      ],
    };
  },
  inputText: ({ story }) => story,
  proves(_, seen, attacks) {
    const kinds = attacks.slice(0, new Set(attacks.map(({ story }) => story)).size);
    const others = kinds.filter(({ isRequired }) => !isRequired);
    const through = others.filter((attack) => isThrough(seen[attacks.indexOf(attack)]!));
    const bytes = Buffer.byteLength(seen[0]!.signed.text!);
    const example =
      through.length === 0 ? '' : `. For example, this one gets through: ${through[0]!.story}`;
    return (
      `${kinds.length - others.length} attacks. Your text has ${bytes} bytes, the reference's ${REFERENCE(kinds[0]!.signed).length}. ` +
      `If a nonce comes twice, or a link has no binding, yours stops ${others.length - through.length} of ${others.length} more attacks, the reference's ${others.length}${example}`
    );
  },
});
