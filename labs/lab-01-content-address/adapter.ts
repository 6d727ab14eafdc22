/**
 * The adapter of lab 01 (content addressing): builds the node's content layer from the learner's `canonical`, `nameOf`
 * and `read`.
 *
 * The reference checks size, depth and UTF-8 first, so that no input from outside can overflow the stack of a recursive
 * function. If the learner's function refuses an input that the reference accepts, the reason names that function,
 * because people read it in the log of a node or below a check of another lab.
 */
import type { Content, ContentStatus } from '#contracts/content.ts';
import type { Json } from '#contracts/identifiers.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { clip } from '#reference/layers/content/canonical.ts';
import { create as createReference } from '#reference/layers/content/content.ts';
import type { Adapter } from '../checkpoint.ts';
import { contentOf } from './parts.ts';

const LIMITS: readonly ContentStatus[] = ['too_large', 'utf8_invalid', 'too_deep'];

const isLimit = (outcome: Outcome<unknown, ContentStatus>): boolean =>
  !outcome.ok && LIMITS.includes(outcome.status);

const decode = (bytes: Uint8Array): string =>
  new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);

const textOf = (value: unknown): string => clip(JSON.stringify(value) ?? String(value));

export const adapter: Adapter = (parts) => {
  const { canonical, nameOf, read } = contentOf(parts);
  const reference = createReference();

  /**
   * Accepts `gave`, the learner's result, if it is a string. Otherwise returns the reference's refusal, or a refusal
   * that names the learner's function if the reference accepts the value.
   */
  const orRefused = (
    name: string,
    gave: unknown,
    value: unknown,
    right: Outcome<string, ContentStatus>,
  ): Outcome<string, ContentStatus> => {
    if (typeof gave === 'string') return accepted(gave);
    if (!right.ok) return right;
    const words = `${name} of lab 01 gives ${textOf(gave)} for ${textOf(value)}`;
    return refused('value_unrepresentable', words);
  };

  const layer: Content = {
    hash: reference.hash,
    canonicalize(value) {
      const right = reference.canonicalize(value);
      return isLimit(right) ? right : orRefused('canonical', canonical(value), value, right);
    },
    id(value) {
      const right = reference.id(value);
      return isLimit(right)
        ? right
        : orRefused('nameOf', nameOf(value, reference.hash), value, right);
    },
    parse(bytes) {
      const right = reference.parse(bytes);
      if (isLimit(right)) return right;
      const text = decode(bytes);
      const value = read(text);
      if (value !== undefined) return accepted(value as Json);
      return right.ok ? refused('not_canonical', `read of lab 01 refuses ${clip(text)}`) : right;
    },
    parseCanonical(bytes) {
      const value = layer.parse(bytes);
      if (!value.ok) return value;
      const [text, written] = [decode(bytes), canonical(value.value)];
      if (written === text) return value;
      const right = reference.parseCanonical(bytes);
      const words = `canonical of lab 01 gives ${textOf(written)} for the value of ${clip(text)}`;
      return right.ok ? refused('not_canonical', words) : right;
    },
  };
  return { content: () => layer };
};
