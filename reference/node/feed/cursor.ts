/** The cursor of the change feed: how far a reader has come, as a text that the reader stores. */
import type { Did } from '#contracts/identifiers.ts';

const VERSION = 1;
const CURSOR = /^(?:\d{1,20}\.){8}(?:did:key:\w+\.\d+\.\d+\.)?[0-9a-f]{16}$/;

/** A part of an author's chain that is reported again, on all its branches. */
export interface ChainRange {
  readonly author: Did;
  /** The first and the last sequence. After a fork, `to` is Infinity. */
  readonly from: number;
  readonly to: number;
}

/** How far a reader has come in the arrivals and in the certificates. */
export interface Position {
  /** How many arrivals are read. */
  readonly arrivals: number;
  /** The checksum of the first `summed` arrivals: the low bits of the sum in the store's tally. */
  readonly summed: number;
  readonly sum: bigint;
  /** The number of the last certificate that is begun, and how many of its heads are read. */
  readonly certificate: number;
  readonly heads: number;
  /** What is left to report of the last arrival or head. */
  readonly range: ChainRange | undefined;
}

/** A position, and how many arrivals and certificates the node had. The items so far show the state after these. */
export interface Cursor {
  readonly position: Position;
  readonly seen: { readonly arrivals: number; readonly certificates: number };
}

/** Gives 16 hex digits that depend on this text, and on the records that the store has at the places of the cursor. */
export type Seal = (text: string, cursor: Cursor) => string;

/** The version, the fields of `seen` and of `position` in their order, and the seal. A range without an end has 0 for it. */
export const encodeCursor = (cursor: Cursor, seal: Seal): string => {
  const { seen, position } = cursor;
  const { arrivals, summed, sum, certificate, heads, range } = position;
  const rest = range ? [range.author, range.from, range.to === Infinity ? 0 : range.to] : [];
  const fields = [seen.arrivals, seen.certificates, arrivals, summed, sum, certificate, heads];
  const text = [VERSION, ...fields, ...rest].join('.');
  return `${text}.${seal(text, cursor)}`;
};

/** The result is undefined if the text is not a cursor, or if its seal does not fit. */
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
