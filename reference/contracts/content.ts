/**
 * Layer 1, content addressing: each value has one canonical text, and the hash of that text is its id.
 *
 * Two nodes that have the same value must hash the same bytes. Every value therefore has exactly one canonical form,
 * that of RFC 8785 (JCS). The layer refuses any input that two JSON parsers could read differently.
 */
import type { Json } from './identifiers.ts';
import type { Outcome } from './outcome.ts';

/**
 * Why content is refused, in order of precedence: first faults of the bytes, then of the text, then of the value. The
 * depth is checked before parsing, so the parser never gets a text of unbounded depth.
 */
export const CONTENT_STATUSES = [
  'too_large',
  'utf8_invalid',
  'too_deep',
  'json_malformed',
  'key_duplicate',
  'number_unsafe',
  'surrogate_lone',
  'value_unrepresentable',
  'not_canonical',
] as const;
/** One of `CONTENT_STATUSES`. */
export type ContentStatus = (typeof CONTENT_STATUSES)[number];

/** Maximum nesting depth of arrays and objects. RFC 8259 leaves this limit open, and a recursive parser needs one. */
export const DEPTH_MAX = 32;
/** Maximum size of the canonical text of one value, in bytes of UTF-8. */
export const CONTENT_BYTES_MAX = 1_048_576;

/** Layer 1: canonical text, strict parsing and hashes. All functions are pure. */
export interface Content {
  /**
   * The canonical text of a value (RFC 8785). Keys are sorted by UTF-16 code units, and there is no white space.
   * Numbers and strings are written as ECMAScript prints them, and -0 is written as 0.
   *
   * Refusals:
   *
   * - `number_unsafe`: a number is not finite, or prints as an integer beyond `2^53 - 1`, which a parser would round.
   * - `surrogate_lone`: a string has half of a surrogate pair.
   * - `value_unrepresentable`: the value contains undefined, a bigint, a function or an instance of a class.
   * - `too_deep`, `too_large`: the value exceeds `DEPTH_MAX` or `CONTENT_BYTES_MAX`.
   */
  canonicalize(value: unknown): Outcome<string, ContentStatus>;

  /**
   * Parses JSON strictly. Refuses invalid UTF-8, duplicate keys, integer literals beyond `2^53 - 1`, lone surrogates,
   * and nesting deeper than `DEPTH_MAX`. Allows white space and any order of keys.
   */
  parse(bytes: Uint8Array): Outcome<Json, ContentStatus>;

  /** Like `parse`, but refuses bytes that are not canonical with `not_canonical`. Use it for network and disk data. */
  parseCanonical(bytes: Uint8Array): Outcome<Json, ContentStatus>;

  /** SHA-256 of the UTF-8 bytes of a text, 64 lower-case hex digits (FIPS 180-4). */
  hash(text: string): string;

  /** The id of a value: the hash of its canonical text, without the top-level keys `id` and `signature`. */
  id(value: { readonly [key: string]: unknown }): Outcome<string, ContentStatus>;
}

/** Makes layer 1. */
export type CreateContent = () => Content;
