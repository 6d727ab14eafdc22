/**
 * Meetings in which ann signs a Hello, and others in which cleo shows this signature to ben.
 *
 * ben is convinced if the text that he makes of his meeting is the text that ann has signed. Nothing else is needed to
 * judge an attack: neither keys nor signatures.
 */
import { encodeDid } from '#reference/layers/records/did.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Facts } from '../given.ts';
import { drawHex } from './people.ts';

export interface Meeting {
  readonly signer: Facts;
  readonly peer: Facts;
  readonly binding: string;
}

export interface Attack {
  readonly story: string;
  /** ann signs here. */
  readonly signed: Meeting;
  /** ben checks here. */
  readonly checked: Meeting;
  /** A text must stop these attacks. The others work only if something else is broken too. */
  readonly isRequired: boolean;
  /** Values, and how people read them. */
  readonly names: { readonly [value: string]: string };
}

const drawDid = (random: Random): string => encodeDid(random.bytes(32));

const drawNonce = (random: Random): string => Buffer.from(random.bytes(16)).toString('base64url');

/** Another value of the same form, which differs in one place: each letter counts. */
const nearTo = (value: string, at: number, [one, other]: readonly [string, string]): string =>
  value.slice(0, at) + (value[at] === one ? other : one) + value.slice(at + 1);

/**
 * All attacks, with facts of their own.
 *
 * @param place From 0 to 1: where two nonces differ, and two bindings.
 */
export const drawAttacks = (random: Random, place: number): readonly Attack[] => {
  const [ann, ben, cleo] = [drawDid(random), drawDid(random), drawDid(random)];
  const [network, otherNetwork] = [drawHex(random), drawHex(random)];
  const [nonceOfAnn, nonce, link] = [drawNonce(random), drawNonce(random), drawHex(random)];
  const placeIn = (value: string): number => Math.floor(place * (value.length - 1));
  const otherNonce = nearTo(nonce, placeIn(nonce), ['A', 'Q']);
  const otherLink = nearTo(link, placeIn(link), ['0', '1']);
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
    [link]: 'link-1',
    [otherLink]: 'link-2',
  };

  /** A meeting of ann with somebody. */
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
  });
  const older = { protocol: 'icn/gossip/0' };
  const elsewhere = { network: otherNetwork };
  return [
    attack(
      'yesterday ann greeted cleo; today cleo shows this signature to ben',
      meeting(cleo, nonce, link),
      meeting(ben, otherNonce, otherLink),
    ),
    attack(
      'yesterday ann greeted ben, and cleo found the signature in a log; today cleo shows it to ben',
      meeting(ben, nonce, link),
      meeting(ben, otherNonce, link),
    ),
    attack(
      'ann greets cleo; at the same moment cleo greets ben, and passes on to each what the other one says',
      meeting(cleo, nonce, link),
      meeting(ben, nonce, otherLink),
    ),
    attack(
      'ann wants to greet ben, but cleo is in the middle and passes everything on, also the name of ben',
      meeting(ben, nonce, link),
      meeting(ben, nonce, otherLink),
    ),
    // From here on, a link has no binding, or ben uses a nonce twice.
    attack(
      'no binding, cleo in the middle',
      meeting(cleo, nonce, ''),
      meeting(ben, nonce, ''),
      false,
    ),
    attack(
      'no binding, another network',
      meeting(ben, nonce, '', elsewhere),
      meeting(ben, nonce, ''),
      false,
    ),
    attack(
      'no binding, an older protocol',
      meeting(ben, nonce, '', older),
      meeting(ben, nonce, ''),
      false,
    ),
    attack(
      'a nonce twice, another network',
      meeting(ben, nonce, link, elsewhere),
      meeting(ben, nonce, link),
      false,
    ),
    attack(
      'a nonce twice, an older protocol',
      meeting(ben, nonce, link, older),
      meeting(ben, nonce, link),
      false,
    ),
  ];
};
