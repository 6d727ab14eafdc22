/** The reference's content layer behind the learner's interface. */
import type { Json } from '#contracts/identifiers.ts';
import type { Outcome } from '#contracts/outcome.ts';
import { create } from '#reference/layers/content/content.ts';
import { isWholeText } from './given.ts';

const content = create();

const valueOf = <Value>(outcome: Outcome<Value, string>): Value | undefined =>
  outcome.ok ? outcome.value : undefined;

export const canonical = (value: unknown): string | undefined =>
  valueOf(content.canonicalize(value));

/** It hashes with SHA-256 itself. */
export const nameOf = (record: { readonly [key: string]: unknown }): string | undefined =>
  valueOf(content.id(record));

/** The node reads bytes, and a string with a lone surrogate has none. */
export const read = (text: string): Json | undefined =>
  isWholeText(text) ? valueOf(content.parse(new TextEncoder().encode(text))) : undefined;
