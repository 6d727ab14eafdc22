/**
 * Set reconciliation with a Merkle tree, as in Dynamo and Cassandra. A range is all ids with one hex prefix, and
 * _claims_ are the requester's description of some of its ranges.
 *
 * The requester sends hashes of its sixteen largest ranges, and the responder answers which of them differ. Those are
 * split into sixteen again, until the ranges are small enough to list their ids, as short hashes of three bytes. The
 * responder then sends the records that were not listed, parents first:
 *
 *   requester   branches '': 16 hashes               responder   differing: 3, a
 *   requester   branches 3, a: 16 hashes each        responder   differing: 3c, a0
 *   requester   leaves 3c, a0: 3 bytes for each id   responder   the records that are not among them
 *
 * The number of rounds grows with the logarithm of the set's size, and the number of bytes with the difference. Neither
 * side keeps state between two rounds. All hashes are salted, so a collision in one search most likely does not happen
 * in the next.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { PREFIXES_MAX, type RangeClaims } from '#contracts/messages.ts';
import { DIGITS } from './id-tree.ts';
import { keyOf, SALT_CHARACTERS, saltedHash, type Key } from './salted.ts';
import { byCausalOrder, positionIn, type CausalPosition } from './serving.ts';

export type Index = NonNullable<Knowledge['index']>;

/** The intended number of ids in a leaf. With smaller leaves, the extra prefixes would cost more than the ids saved. */
const LEAF_IDS = 64;
/** The most ranges that one round splits. If more differ, listing their ids costs no more than another round. */
const BRANCHES_MAX = 1_024;
/** The most ids that one pull lists, which is 384 KiB of short hashes. The next search finds the rest. */
const LISTED_IDS_MAX = 131_072;
/** The deepest level at which a search begins, however large the claimed difference is. */
const START_LEVEL_MAX = 2;
const BRANCH_BYTES = 4 * DIGITS.length;
const SHORT_ID_BYTES = 3;

/** The length of prefix that splits `count` ids into ranges that are small enough to be listed. */
const levelOf = (count: number): number =>
  count <= LEAF_IDS ? 0 : Math.ceil(Math.log2(count / LEAF_IDS) / 4);

/** A hash of four bytes over the ids with this prefix, or 0 if there are none. */
const hashAt = (index: Index, key: Key, prefix: string): number => {
  const fingerprint = index.fingerprint(prefix);
  return fingerprint === '' ? 0 : saltedHash(key, fingerprint)[0] || 1;
};

const shortIdOf = (key: Key, id: RecordId): number => saltedHash(key, id)[0] >>> 8;

const branchAt = (index: Index, key: Key, prefix: string): string => {
  const bytes = Buffer.alloc(BRANCH_BYTES);
  DIGITS.forEach((digit, offset) =>
    bytes.writeUInt32BE(hashAt(index, key, prefix + digit), 4 * offset),
  );
  return bytes.toString('base64url');
};

const leafOf = (key: Key, ids: readonly RecordId[]): string => {
  const bytes = Buffer.alloc(SHORT_ID_BYTES * ids.length);
  ids.forEach((id, offset) =>
    bytes.writeUIntBE(shortIdOf(key, id), SHORT_ID_BYTES * offset, SHORT_ID_BYTES),
  );
  return bytes.toString('base64url');
};

/** All prefixes with `level` hex digits. */
const prefixesAt = (level: number): string[] =>
  level === 0
    ? ['']
    : prefixesAt(level - 1).flatMap((prefix) => DIGITS.map((digit) => prefix + digit));

/** Lists our ids with these prefixes. With `after`, it lists only those after that position. */
export const leafClaims = (
  knowledge: Pick<Knowledge, 'depth'>,
  index: Index,
  prefixes: readonly string[],
  salt: string,
  after?: CausalPosition,
): RangeClaims => {
  const key = keyOf(salt);
  const positionOf = positionIn(knowledge);
  const leaves: Record<string, string> = {};
  let listed = 0;
  for (const prefix of prefixes) {
    const ids = index
      .ids(prefix)
      .filter((id) => !after || byCausalOrder(positionOf(id), after) > 0);
    if (listed > 0 && listed + ids.length > LISTED_IDS_MAX) break;
    listed += ids.length;
    leaves[prefix] = leafOf(key, ids);
  }
  return { salt, branches: {}, leaves };
};

/**
 * Describes the ranges with these prefixes, by the hashes of their subranges or by their ids. The caller must pass
 * prefixes of equal length.
 */
export const claimsAt = (
  knowledge: Pick<Knowledge, 'depth'>,
  index: Index,
  prefixes: readonly string[],
  salt: string,
): RangeClaims => {
  const level = prefixes[0]?.length ?? 0;
  if (level >= levelOf(index.count('')) || prefixes.length > BRANCHES_MAX) {
    return leafClaims(knowledge, index, prefixes, salt);
  }
  const key = keyOf(salt);
  const branches = prefixes.map((prefix) => [prefix, branchAt(index, key, prefix)]);
  return { salt, branches: Object.fromEntries(branches), leaves: {} };
};

/** The first claims of a search. The search starts deeper if the counts show a large difference. */
export const firstClaims = (
  knowledge: Pick<Knowledge, 'depth'>,
  index: Index,
  claimedCount: number,
  salt: string,
): RangeClaims => {
  const count = index.count('');
  const difference = Math.max(1, Math.abs(claimedCount - count));
  const level = Math.min(START_LEVEL_MAX, levelOf(count), Math.floor(Math.log2(difference) / 4));
  return claimsAt(knowledge, index, prefixesAt(level), salt);
};

/** Returns why these claims are malformed, or undefined if they are well formed. */
export const refusalOf = ({ salt, branches, leaves }: RangeClaims): string | undefined => {
  if (salt.length !== SALT_CHARACTERS) return 'expected a salt of 8 bytes';
  const prefixes = [...Object.keys(branches), ...Object.keys(leaves)];
  if (prefixes.length > PREFIXES_MAX) return `expected at most ${PREFIXES_MAX} prefixes`;
  // Prefixes of different lengths could be nested, and the same ids would then be read many times.
  const level = prefixes[0]?.length ?? 0;
  if (prefixes.some((prefix) => prefix.length !== level)) {
    return 'expected prefixes of one length';
  }
  const bytesOf = (text: string): number => Math.floor((text.length * 3) / 4);
  const isBranch = (text: string): boolean => bytesOf(text) === BRANCH_BYTES;
  if (!Object.values(branches).every(isBranch)) return `expected ${BRANCH_BYTES} bytes a branch`;
  const isLeaf = (text: string): boolean => bytesOf(text) % SHORT_ID_BYTES === 0;
  return Object.values(leaves).every(isLeaf) ? undefined : `expected ${SHORT_ID_BYTES} bytes an id`;
};

/**
 * The prefixes under which we hold ids, and whose hash differs from the sender's. The caller must have checked the
 * claims with `refusalOf`.
 */
export const differingIn = (index: Index, { salt, branches }: RangeClaims): string[] => {
  const key = keyOf(salt);
  const differing: string[] = [];
  for (const [prefix, text] of Object.entries(branches)) {
    const bytes = Buffer.from(text, 'base64url');
    DIGITS.forEach((digit, offset) => {
      const ours = hashAt(index, key, prefix + digit);
      if (ours !== 0 && ours !== bytes.readUInt32BE(4 * offset)) differing.push(prefix + digit);
    });
  }
  return differing.slice(0, PREFIXES_MAX);
};

/** Yields the ids under a prefix that are greater than `after`, sorted. It reads the index lazily. */
function* idsAfter(index: Index, prefix: string, after: string): Generator<RecordId> {
  if (prefix < after.slice(0, prefix.length)) return;
  if (index.count(prefix) > LEAF_IDS) {
    for (const digit of DIGITS) yield* idsAfter(index, prefix + digit, after);
    return;
  }
  for (const id of index.ids(prefix)) if (id > after) yield id;
}

/**
 * Yields our ids that belong to the sender's leaves and that the sender did not list, sorted. With `after`, it yields
 * only the ids after that one. The cost of an answer in pages then depends on the size of the answer, and the whole set
 * is not read again for each page.
 */
export function* unlistedIn(
  index: Index,
  { salt, leaves }: RangeClaims,
  after = '',
): Generator<RecordId> {
  const key = keyOf(salt);
  for (const prefix of Object.keys(leaves).sort()) {
    const bytes = Buffer.from(leaves[prefix]!, 'base64url');
    const listed = new Set<number>();
    for (let offset = 0; offset + SHORT_ID_BYTES <= bytes.length; offset += SHORT_ID_BYTES) {
      listed.add(bytes.readUIntBE(offset, SHORT_ID_BYTES));
    }
    for (const id of idsAfter(index, prefix, after)) if (!listed.has(shortIdOf(key, id))) yield id;
  }
}
