/** The cursor of the change feed: how far a reader has come, as a text that the reader stores. */
import type { Did } from '#contracts/identifiers.ts';

/** A part of an author's chain that is reported again, on all its branches. */
export interface ChainRange {
  readonly author: Did;
  /** The first and the last sequence. After a fork, `to` is Infinity. */
  readonly from: number;
  readonly to: number;
}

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

/** Gives 16 hex digits that depend on this text, and on the records that the store has at the position. */
export type Seal = (text: string, position: Position) => string;

/** Version 1: the fields of the position in their order, and the seal. A range without an end has 0 for it. */
const CURSOR =
  /^1\.(\d{1,15})\.(\d{1,15})\.(\d{1,20})\.(\d{1,15})\.(\d{1,15})(?:\.(did:key:\w+)\.(\d{1,15})\.(\d{1,15}))?\.[0-9a-f]{16}$/;

export const encodeCursor = (position: Position, seal: Seal): string => {
  const { arrivals, summed, sum, certificate, heads, range } = position;
  const rest = range ? [range.author, range.from, range.to === Infinity ? 0 : range.to] : [];
  const text = [1, arrivals, summed, sum, certificate, heads, ...rest].join('.');
  return `${text}.${seal(text, position)}`;
};

/** The result is undefined if the text is not a cursor, or if its seal does not fit. */
export const decodeCursor = (cursor: string, seal: Seal): Position | undefined => {
  const [, arrivals, summed, sum, certificate, heads, author, from, to] = CURSOR.exec(cursor) ?? [];
  if (sum === undefined) return undefined;
  const position: Position = {
    arrivals: Number(arrivals),
    summed: Number(summed),
    sum: BigInt(sum),
    certificate: Number(certificate),
    heads: Number(heads),
    range: author
      ? { author: author as Did, from: Number(from), to: Number(to) || Infinity }
      : undefined,
  };
  return encodeCursor(position, seal) === cursor ? position : undefined;
};
