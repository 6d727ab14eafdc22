/**
 * Check 06.7 of lab 06 (signed record): the message that `helloText` builds for signing in a handshake must stop replay
 * and man-in-the-middle attacks.
 */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { createRandom } from '#reference/sim/random.ts';
import type { Facts } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { helloText } from '../reference/hello.ts';
import {
  drawAttacks,
  drawCloseAttacks,
  drawOddAttacks,
  type Attack,
  type Meeting,
} from './meetings.ts';
import { briefly, quoted } from './watched.ts';

const content = createContent();

/** The result of `helloText` for one handshake: the message to sign, or the reason why there is none. */
interface Made {
  readonly text?: string;
  readonly other?: string;
  /** Set to the start of the error message if the code used the clock, randomness or another forbidden global. */
  readonly asked?: string;
}

const madeOf = (value: unknown): Made => {
  const text = content.canonicalize(value);
  return text.ok ? { text: text.value } : { other: text.reason };
};

/**
 * Calls `make`, and catches the use of a forbidden global, because this check has its own explanation for that. Any
 * other exception fails the check only in a required attack.
 */
const attempt = (isRequired: boolean, make: () => unknown): Made => {
  try {
    return madeOf(make());
  } catch (error) {
    const { name, message } = error as Error;
    if (!isRequired) return { other: message };
    if (name !== 'Forbidden') throw error;
    return { asked: message.split(':')[0]! };
  }
};

interface Seen {
  readonly signed: Made;
  /** The message for the same handshake, built once more by the same copy of the code. */
  readonly again: Made;
  /** The message that ben's copy of the code builds for his own handshake. It then builds `elsewhere` for ann's. */
  readonly checked: Made;
  readonly elsewhere: Made;
  /** Whether a call has changed one of the Hellos that it was given. */
  readonly isChanged: boolean;
}

/** A message as people read it, with names in place of long values, and without the quotes of JSON. */
const readable = (text: string, { names }: Attack): string =>
  Object.entries(names)
    .reduce((left, [value, name]) => left.replaceAll(value, name), text)
    .replaceAll('"', '');

/**
 * Describes a handshake in one line, without network and protocol, which are the same in all attacks that are shown.
 */
const lineOf = (who: string, { signer, peer, binding }: Meeting, { names }: Attack): TraceLine => {
  const factsOf = ({ did, nonce }: Facts): string => `${names[did]} ${names[nonce]}`;
  return {
    text: `${who} signer ${factsOf(signer)}, peer ${factsOf(peer)}, binding ${names[binding] ?? quoted(binding)}`,
  };
};

const CHECKS = 'ben checks';

const isThrough = ({ signed, checked }: Seen): boolean =>
  signed.text !== undefined && signed.text === checked.text;

const outcomeOf = (seen: Seen): string => {
  if (seen.signed.text === undefined || seen.checked.text === undefined) {
    return 'helloText does not return a message';
  }
  return isThrough(seen)
    ? 'the messages are equal: ben believes that cleo is ann'
    : 'the messages differ: ben refuses the signature';
};

/** Names the arguments in which the two handshakes of an attack differ. */
const differencesIn = ({ signed, checked, difference }: Attack): string => {
  const differences = [
    signed.peer.did !== checked.peer.did && 'peer.did',
    signed.peer.nonce !== checked.peer.nonce && 'peer.nonce',
    signed.binding !== checked.binding && 'binding',
  ].filter((name) => name !== false);
  const [name] = differences;
  return differences.length === 1
    ? `${name} alone (the two values ${difference})`
    : `${differences.join(' and ')} (the two bindings ${difference})`;
};

/**
 * Lists the optional attacks, which need a second fault, each once. `open` has those that the message does not stop.
 */
const secondFaultsOf = (seen: readonly Seen[], attacks: readonly Attack[]) => {
  const storiesOf = (some: readonly Attack[]) => [
    ...new Set(some.filter(({ isRequired }) => !isRequired).map(({ story }) => story)),
  ];
  return {
    all: storiesOf(attacks),
    open: storiesOf(attacks.filter((_, index) => isThrough(seen[index]!))),
  };
};

const REFERENCE = ({ signer, peer, binding }: Meeting): string =>
  madeOf(helloText(signer, peer, binding)).text!;

export const helloCheck: Check = check({
  id: '06.7',
  law: 'A signed Hello convinces one peer, on one connection, once',
  points: 14,
  place: { file: 'hello.ts', symbol: 'helloText' },
  inputs: ({ random }) => [
    ...[0.5, 0, 1, random.next(), random.next()].flatMap((place) => drawAttacks(random, place)),
    ...drawCloseAttacks(random),
  ],
  observe(parts, { signed, checked, isRequired }: Attack, _, load): Seen {
    const [ofAnn, ofBen] = [functionsOf(load?.() ?? parts), functionsOf(load?.() ?? parts)];
    let isChanged = false;
    const make = (call: string, program: typeof ofAnn, meeting: Meeting): Made => {
      const copy = structuredClone(meeting);
      const made = attempt(isRequired, () =>
        named(call, () => program.helloText(copy.signer, copy.peer, copy.binding)),
      );
      isChanged ||= JSON.stringify(copy) !== JSON.stringify(meeting);
      return made;
    };
    return {
      signed: make('ann signs', ofAnn, signed),
      again: make('the same again', ofAnn, signed),
      checked: make(CHECKS, ofBen, checked),
      elsewhere: make('the other end', ofBen, signed),
      isChanged,
    };
  },
  judge(attack, seen): Finding | undefined {
    if (!attack.isRequired) return undefined;
    const { signed, again, elsewhere } = seen;
    if (signed.asked !== undefined) {
      return {
        diagnosis: 'asks-for-more',
        headline: 'helloText can use only its arguments',
        input: 'a handshake of ann with a peer',
        saw: `it ${signed.asked}`,
        expected: 'a message made of signer, peer and binding',
        because:
          'the other end has another clock and other random numbers: it would build another message',
      };
    }
    if (signed.text === undefined) {
      return {
        diagnosis: 'no-text',
        headline: 'helloText must return JSON: a string, a list or an object',
        input: 'a handshake of ann with a peer',
        saw: signed.other!,
        expected: 'a value that can be written as JSON',
        because: 'the canonical form of the value is signed',
      };
    }
    const other = [again, elsewhere].find(({ text }) => text !== signed.text);
    if (other) {
      return {
        diagnosis: 'two-texts-for-one-meeting',
        headline: 'The two ends of one connection build different messages',
        input: `two calls of helloText with the same arguments${other === again ? '' : '; before the second, this node had another handshake'}`,
        saw: readable(`${signed.text} and ${other.text ?? other.other}`, attack),
        expected: 'the same message for the same arguments',
        because:
          'a signature is valid only for the signed message, so the message must not depend on earlier calls',
      };
    }
    if (!isThrough(seen)) return undefined;
    return {
      diagnosis: 'convinces-another-peer',
      headline: 'ben believes that cleo is ann',
      input: attack.story,
      saw: `the same message for ann and ben: ${readable(signed.text, attack)}`,
      expected: 'two different messages',
      because: `the two handshakes differ in ${differencesIn(attack)}, and the message does not, so the signature is valid for both`,
      call: CHECKS,
      trace: [
        lineOf('ann signs:', attack.signed, attack),
        { ...lineOf('ben checks:', attack.checked, attack), bad: true, mark: 'the same message' },
      ],
    };
  },
  probes: [
    {
      name: 'similar-values',
      inputs: () => drawOddAttacks(createRandom('06.7')),
      text: ({ signed, checked }) =>
        signed.binding === checked.binding
          ? `helloText confuses the nonces ${signed.peer.nonce.slice(0, 4)}... and ${checked.peer.nonce.slice(0, 4)}...`
          : `helloText fails for the binding ${briefly(checked.binding)}`,
    },
    {
      name: 'changed-hello',
      inputs: () => drawAttacks(createRandom('06.7'), 0).slice(0, 1),
      text: () => 'helloText changes a Hello that it gets',
      judge: (_, { isChanged }) =>
        isChanged
          ? {
              diagnosis: 'changes-an-argument',
              headline: 'helloText changes a Hello that it was given',
              input: 'a handshake of ann with a peer',
              saw: 'other fields in signer or peer after the call',
              expected: 'the same Hellos as before the call',
              because: 'the node uses both Hellos again, for the signature of the other direction',
            }
          : undefined,
    },
  ],
  inputText: ({ story }) => story,
  describe: (attack, seen) => [
    lineOf('ann signs:', attack.signed, attack),
    lineOf('ben checks:', attack.checked, attack),
    { text: outcomeOf(seen) },
  ],
  proves(_, seen, attacks) {
    const required = new Set(
      attacks.filter(({ isRequired }) => isRequired).map(({ story }) => story),
    );
    const [yours, reference] = [seen[0]!.signed.text!, REFERENCE(attacks[0]!.signed)].map((text) =>
      Buffer.byteLength(text),
    );
    return `${required.size} replay and man-in-the-middle attacks are stopped. Your signed message has ${yours} bytes; the reference's has ${reference}`;
  },
  figure(seen, attacks) {
    const { all, open } = secondFaultsOf(seen, attacks);
    return {
      value: all.length - open.length,
      reference: all.length,
      unit: `of ${all.length} optional attacks stopped`,
      better: 'more',
    };
  },
  goal(seen, attacks) {
    const { all, open } = secondFaultsOf(seen, attacks);
    const example = open.length === 0 ? '' : `. One that is left: ${open[0]}`;
    return {
      isMet: open.length === 0,
      text: `also stop the ${all.length} attacks that work only without a binding or with a repeated nonce; your message stops ${all.length - open.length}${example}`,
    };
  },
});
