/**
 * Gives the checks and the adapter access to the functions that a learner writes in lab 06 (signed record). The results
 * have the type `unknown`, because the learner's code may return anything.
 */
import type { Parts } from '#checkpoint';
import type { SignedRecord } from '#contracts/records.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Facts, Tools } from './given.ts';

export interface Functions {
  readonly didOf: (key: Uint8Array) => unknown;
  readonly keyOf: (did: string) => unknown;
  readonly isSignedBy: (tools: Tools, author: string, text: string, signature: string) => unknown;
  readonly open: (tools: Tools, record: SignedRecord) => unknown;
  readonly helloText: (signer: Facts, peer: Facts, binding: string) => unknown;
}

/** Each function is looked up only when it is called, so that a check needs only the functions that it tests. */
export const functionsOf = (parts: Parts): Functions => {
  const { did, record, hello } = parts as unknown as { [file: string]: Functions };
  return {
    didOf: (key) => did!.didOf(key),
    keyOf: (text) => did!.keyOf(text),
    isSignedBy: (...given) => record!.isSignedBy(...given),
    open: (...given) => record!.open(...given),
    helloText: (...given) => hello!.helloText(...given),
  };
};

/** Describes a returned value. */
export const wordsOf = (value: unknown): string =>
  value instanceof Uint8Array ? `${value.length} bytes` : literalOf(value, 200);
