/**
 * The types of the functions that a learner writes in lab 01 (content addressing), as the checks and the adapter call
 * them, and a description of their results.
 */
import type { Parts } from '#checkpoint';
import { literalOf } from '#labs/harness/world/value-text.ts';

/** The learner's functions. Their results are `unknown`, because nothing has validated them. */
export type Content = {
  readonly canonical: (value: unknown) => unknown;
  readonly nameOf: (record: object, sha256: (text: string) => string) => unknown;
  readonly read: (text: string) => unknown;
};

export const contentOf = ({ content }: Parts): Content => content as unknown as Content;

/** The result of a function, in a form that can be sent to another process. */
export interface Given {
  readonly kind: string;
  /** The result, if it is a string. */
  readonly text?: string;
  /** The result as a literal, if it is neither a string nor `undefined`. */
  readonly literal?: string;
}

export const given = (value: unknown): Given => {
  if (typeof value === 'string') return { kind: 'string', text: value };
  if (value === undefined) return { kind: 'undefined' };
  return { kind: value === null ? 'null' : typeof value, literal: literalOf(value) };
};

