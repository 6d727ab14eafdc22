/**
 * Detects typing mistakes in DIDs. A DID has no checksum, so one wrong character may spell a key that nobody has. A
 * payment to such a key is lost.
 *
 * These checks are for typed DIDs only. Records and founding documents may hold every DID that `isDid` accepts, or
 * nodes of different versions would disagree about them.
 */
import { Point } from '@noble/ed25519';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { decodeDid } from '#reference/layers/records/did.ts';
import { distance } from '#reference/terminal/words.ts';
import { membersOf } from './people.ts';

/** The members, and everybody in the ledgers. */
export const accountsOf = (node: Node): ReadonlySet<Did> =>
  new Set([
    ...membersOf(node),
    ...node.network.genesis.currencies.flatMap(({ name }) => [
      ...node.balances(ledgerTopic(name)).keys(),
    ]),
  ]);

/** The DIDs that a typed DID is compared with. Connected peers are included, because tables show them too. */
export const knownTo = (node: Node, accounts = accountsOf(node)): ReadonlySet<Did> =>
  new Set([node.did, ...accounts, ...node.peers().map(({ did }) => did)]);

/** Whether somebody can have the key that a DID spells. Of 32 random bytes, one in 16 is such a key. */
export const isPossibleKey = (did: string): boolean => {
  const key = decodeDid(did);
  if (!key.ok) return false;
  try {
    const point = Point.fromBytes(key.value);
    return !point.isSmallOrder() && point.isTorsionFree();
  } catch {
    return false;
  }
};

/** The length of the prefix that all DIDs share: `did:key:z6Mk`. */
export const COMMON_LENGTH = 12;
/** In a similar DID, at most this many characters are wrong, missing, doubled or swapped. */
const MISTAKES_MAX = 2;
/** A DID is cut into this many parts. Two mistakes change at most four of five, so a similar DID has an equal part. */
const PARTS = 5;

/** The account that was probably meant: it differs from a typed DID in a character or two. */
export const similarTo = (typed: string, accounts: Iterable<Did>): Did | undefined => {
  const own = typed.slice(COMMON_LENGTH);
  const size = Math.ceil(own.length / PARTS);
  const parts = Array.from({ length: PARTS }, (_, part) => own.slice(part * size).slice(0, size));
  for (const account of accounts) {
    if (Math.abs(account.length - typed.length) > MISTAKES_MAX) continue;
    // The edit distance is slow to compute, so a fast search for an equal part comes first.
    const isNear = parts.some((part) => account.includes(part));
    if (isNear && account !== typed && distance(typed, account) <= MISTAKES_MAX) return account;
  }
  return undefined;
};
