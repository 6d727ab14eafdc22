/** The functions of lab 01 (content addressing), implemented with the reference node's content layer. */
import type { Json } from '#contracts/identifiers.ts';
import type { Outcome } from '#contracts/outcome.ts';
import { create } from '#reference/layers/content/content.ts';
import { isWholeText } from './given.ts';

const content = create();

const valueOf = <Value>(outcome: Outcome<Value, string>): Value | undefined =>
  outcome.ok ? outcome.value : undefined;

export const canonical = (value: unknown): string | undefined =>
  valueOf(content.canonicalize(value));

/** Takes no `sha256` argument, because the content layer hashes with SHA-256 itself. */
export const nameOf = (record: { readonly [key: string]: unknown }): string | undefined =>
  valueOf(content.id(record));

/** The content layer parses bytes, so a string with a lone surrogate is refused here: it has no UTF-8 encoding. */
export const read = (text: string): Json | undefined =>
  isWholeText(text) ? valueOf(content.parse(new TextEncoder().encode(text))) : undefined;
