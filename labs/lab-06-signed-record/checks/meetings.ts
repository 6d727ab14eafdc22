/**
 * Generates the attacks for check 06.7 of lab 06 (signed record). An attack is two handshakes (`Meeting`): ann signs a
 * Hello in one, and cleo presents that signature to ben in the other.
 *
 * ben is convinced if the message that he builds for his handshake is the message that ann has signed. Judging an
 * attack therefore needs neither keys nor signatures.
 */
import { encodeDid } from '#reference/layers/records/did.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Facts } from '../given.ts';
import { drawHex } from '../people.ts';

export interface Meeting {
  readonly signer: Facts;
  readonly peer: Facts;
  readonly binding: string;
}

export interface Attack {
  readonly story: string;
  /** The handshake in which ann signs. */
  readonly signed: Meeting;
  /** The handshake in which ben verifies her signature. */
  readonly checked: Meeting;
  /**
   * Whether the learner's message must stop this attack. The other attacks work only if something else is broken too.
   */
  readonly isRequired: boolean;
  /** How the peer's two nonces, or the two bindings, differ. */
  readonly difference: string;
  /** The short names that feedback shows in place of long values. */
  readonly names: { readonly [value: string]: string };
}

const drawDid = (random: Random): string => encodeDid(random.bytes(32));

const drawNonce = (random: Random): string => Buffer.from(random.bytes(16)).toString('base64url');

/** Another value of the same form, which differs in one character, and not only in its case. */
const nearTo = (value: string, at: number, [one, other]: readonly [string, string]): string =>
  value.slice(0, at) + (value[at]!.toUpperCase() === one ? other : one) + value.slice(at + 1);

/** Two nonces of ben or two bindings, and how they differ. */
interface Pair {
  readonly values: readonly [string, string];
  readonly words: string;
}

const pairOf = (first: string, second: string, words: string): Pair => ({
  values: [`${first}${'m'.repeat(18)}A`, `${second}${'m'.repeat(18)}A`],
  words,
});

/**
 * Pairs that look equal to code that simplifies, sorts or sums their characters. Each value has the form of a nonce.
 */
const CLOSE_PAIRS: readonly Pair[] = [
  pairOf('abc', 'aBc', 'differ only in the case of a letter'),
  pairOf('abc', 'acb', 'have the same characters in another order'),
  pairOf('a-c', 'a_c', 'differ only in - and _'),
];

/** Pairs that give the same message if it contains only the lower or only the higher of the two sides' nonces. */
const SORTED_PAIRS: readonly Pair[] = [
  pairOf('--1', '--2', "both sort before ann's nonce"),
  pairOf('zz1', 'zz2', "both sort after ann's nonce"),
];

/**
 * Generates all attacks, with new random DIDs, nonces and bindings.
 *
 * @param place The position at which ben's two nonces differ, and the two bindings, from 0 (start) to 1 (end).
 */
export const drawAttacks = (random: Random, place: number): readonly Attack[] => {
  const [ann, ben, cleo] = [drawDid(random), drawDid(random), drawDid(random)];
  const [network, otherNetwork] = [drawHex(random), drawHex(random)];
  const [nonceOfAnn, nonce, link] = [
    `M${drawNonce(random).slice(1)}`,
    drawNonce(random),
    drawHex(random),
  ];
  const otherNonce = nearTo(nonce, Math.floor(place * (nonce.length - 1)), ['A', 'Q']);
  const otherLink = nearTo(link, Math.floor(place * (link.length - 1)), ['0', '1']);
  const protocol = 'icn/gossip/1';
  const names = {
    [ann]: 'ann',
    [ben]: 'ben',
    [cleo]: 'cleo',
    [network]: 'coop-1',
    [otherNetwork]: 'coop-2',
    [nonceOfAnn]: 'nonce-a',
    [nonce]: 'nonce-1',
    [otherNonce]: 'nonce-2',
    [link]: 'binding-1',
    [otherLink]: 'binding-2',
  };

  /** Builds a handshake of ann with a peer. */
  const meeting = (
    did: string,
    peerNonce: string,
    binding: string,
    more: Partial<Facts> = {},
  ): Meeting => {
    const common = { network, protocol, ...more };
    return {
      signer: { did: ann, ...common, nonce: nonceOfAnn },
      peer: { did, ...common, nonce: peerNonce },
      binding,
    };
  };
  const attack = (story: string, signed: Meeting, checked: Meeting, isRequired = true): Attack => ({
    story,
    signed,
    checked,
    isRequired,
    names,
    difference: 'differ in one character',
  });
  const older = { protocol: 'icn/gossip/0' };
  const elsewhere = { network: otherNetwork };
  return [
    attack(
      'yesterday ann connected to cleo; today cleo shows this signature to ben',
      meeting(cleo, nonce, link),
      meeting(ben, otherNonce, otherLink),
    ),
    attack(
      'yesterday ann connected to ben, and cleo found the signature in a log; today cleo shows it to ben',
      meeting(ben, nonce, link),
      meeting(ben, otherNonce, link),
    ),
    attack(
      'ann connects to cleo; at the same moment cleo connects to ben, and forwards to each what the other one sends',
      meeting(cleo, nonce, link),
      meeting(ben, nonce, otherLink),
    ),
    attack(
      'ann wants to connect to ben, but cleo is in the middle and passes everything on, also the DID of ben',
      meeting(ben, nonce, link),
      meeting(ben, nonce, otherLink),
    ),
    // From here on, a connection has no binding, or ben uses a nonce twice.
    attack(
      'if connections had no binding, cleo could show ben a signature that ann made for cleo',
      meeting(cleo, nonce, ''),
      meeting(ben, nonce, ''),
      false,
    ),
    attack(
      'if connections had no binding, a signature from another cooperative would convince ben',
      meeting(ben, nonce, '', elsewhere),
      meeting(ben, nonce, ''),
      false,
    ),
    attack(
      'if connections had no binding, a signature from an older protocol would convince ben',
      meeting(ben, nonce, '', older),
      meeting(ben, nonce, ''),
      false,
    ),
    attack(
      'if ben used a nonce twice, a signature from another cooperative would convince him',
      meeting(ben, nonce, link, elsewhere),
      meeting(ben, nonce, link),
      false,
    ),
    attack(
      'if ben used a nonce twice, a signature from an older protocol would convince him',
      meeting(ben, nonce, link, older),
      meeting(ben, nonce, link),
      false,
    ),
  ];
};

/** Bindings of other forms than the kit's. */
const BINDINGS: readonly Pair[] = [
  { values: ['a', 'b'], words: 'have one character each' },
  { values: ['ab', 'ab0'], words: 'differ in a 0 at the end' },
  { values: ['01', '1'], words: 'differ in a 0 at the beginning' },
  { values: ['ab', 'ab='], words: 'differ in a = at the end' },
  { values: ['ab', 'ab '], words: 'differ in a space at the end' },
  { values: ['a:b|c', 'a|b:c'], words: 'differ only in : and |' },
  ...['|', ':', ',', ' '].map((sign): Pair => ({
    values: [`a${sign}b`, 'a_b'],
    words: `differ in '${sign}' and '_'`,
  })),
  { values: ['a\u0161', 'a\u0261'], words: 'differ in a character above U+00FF' },
  { values: ['e\u0301', '\u00E9'], words: 'are two ways to write one letter' },
  {
    values: [`${'a'.repeat(1_100)}0`, `${'a'.repeat(1_100)}1`],
    words: 'have 1101 characters, and differ in the last one',
  },
];

/** A replay for each pair of nonces, and a man in the middle for each pair of bindings. */
const attacksWith = (
  random: Random,
  nonces: readonly Pair[],
  bindings: readonly Pair[],
): readonly Attack[] => {
  const [, replay, , middle] = drawAttacks(random, 0) as [Attack, Attack, Attack, Attack];
  const { peer } = replay.signed;
  const replays = nonces.map(({ values: [one, other], words }) => ({
    ...replay,
    signed: { ...replay.signed, peer: { ...peer, nonce: one } },
    checked: { ...replay.signed, peer: { ...peer, nonce: other } },
    names: { ...replay.names, [one]: 'nonce-1', [other]: 'nonce-2' },
    difference: words,
  }));
  const middles = bindings.map(({ values: [one, other], words }) => ({
    ...middle,
    signed: { ...middle.signed, binding: one },
    checked: { ...middle.signed, binding: other },
    names: {
      ...middle.names,
      ...(one.length > 20 && { [one]: 'binding-1', [other]: 'binding-2' }),
    },
    difference: words,
  }));
  return [...replays, ...middles];
};

const pairsOf = (value: string, letters: readonly [string, string]): readonly Pair[] =>
  Array.from(value, (_, at) => ({
    values: [value, nearTo(value, at, letters)],
    words: `differ in character ${at + 1} of ${value.length}`,
  }));

/** Attacks with two values that differ at each position in turn, and with nonces on each side of ann's. */
export const drawCloseAttacks = (random: Random): readonly Attack[] =>
  attacksWith(
    random,
    [...SORTED_PAIRS, ...pairsOf(drawNonce(random), ['A', 'Q'])],
    pairsOf(drawHex(random), ['0', '1']),
  );

/** Attacks that cannot happen in the node: ben draws his nonce at random, and a binding is a hash in hex. */
export const drawOddAttacks = (random: Random): readonly Attack[] =>
  attacksWith(random, CLOSE_PAIRS, [...CLOSE_PAIRS, ...BINDINGS]);
