/**
 * Encodes and decodes the cursor of the change feed (`feed.ts`): a string that the reader stores to mark its position.
 */
import type { Did } from '#contracts/identifiers.ts';

const VERSION = 1;
const CURSOR = /^(?:\d{1,20}\.){8}(?:did:key:\w+\.\d+\.\d+\.)?[0-9a-f]{16}$/;

/** A part of an author's chain that is reported again, on all its branches. */
export interface ChainRange {
  readonly author: Did;
  /** The first sequence number of the range. `to` is the last one, or Infinity after a fork. */
  readonly from: number;
  readonly to: number;
}

/** A reader's position in the feed's two lists: the records in order of arrival, and the certificates. */
export interface Position {
  /** The number of arrivals that have been read. */
  readonly arrivals: number;
  /**
   * The number of arrivals that `sum` covers. `sum` is their checksum: the low bits of the sum in the store's tally.
   */
  readonly summed: number;
  readonly sum: bigint;
  /**
   * The number of the last certificate that the reader has reached. If it is a checkpoint, `heads` is how many of its
   * heads have been read.
   */
  readonly certificate: number;
  readonly heads: number;
  /** The entries that still have to be reported for the last arrival or head. */
  readonly range: ChainRange | undefined;
}

/**
 * A position, and the numbers of arrivals and certificates that the node had when it made the cursor. The state shown
 * in the items so far may depend on any of those arrivals and certificates.
 */
export interface Cursor {
  readonly position: Position;
  readonly seen: { readonly arrivals: number; readonly certificates: number };
}

/**
 * Computes the checksum of a cursor: 16 hex digits that depend on `text`, and on the records that the store has at the
 * cursor's positions.
 */
export type Seal = (text: string, cursor: Cursor) => string;

/**
 * Joins the version, the fields of `seen` and of `position` in their order, and the checksum. An endless range has 0 as
 * its end.
 */
export const encodeCursor = (cursor: Cursor, seal: Seal): string => {
  const { seen, position } = cursor;
  const { arrivals, summed, sum, certificate, heads, range } = position;
  const rest = range ? [range.author, range.from, range.to === Infinity ? 0 : range.to] : [];
  const fields = [seen.arrivals, seen.certificates, arrivals, summed, sum, certificate, heads];
  const text = [VERSION, ...fields, ...rest].join('.');
  return `${text}.${seal(text, cursor)}`;
};

/** Returns undefined if the text is not a cursor, or if its checksum is wrong. */
export const decodeCursor = (text: string, seal: Seal): Cursor | undefined => {
  if (!CURSOR.test(text)) return undefined;
  const fields = text.split('.').slice(1, -1);
  const at = (index: number): number => Number(fields[index]);
  const author = fields[7] as Did | undefined;
  const cursor: Cursor = {
    seen: { arrivals: at(0), certificates: at(1) },
    position: {
      arrivals: at(2),
      summed: at(3),
      sum: BigInt(fields[4]!),
      certificate: at(5),
      heads: at(6),
      range: author && { author, from: at(8), to: at(9) || Infinity },
    },
  };
  return encodeCursor(cursor, seal) === text ? cursor : undefined;
};
