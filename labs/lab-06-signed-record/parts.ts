/** The functions that a learner writes in this lab, as checks and the adapter call them. Anything may come back. */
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

/** Each is looked up when it is called: a check needs only the functions that it is about. */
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

/** What came back, in words. */
export const wordsOf = (value: unknown): string =>
  value instanceof Uint8Array ? `${value.length} bytes` : literalOf(value, 200);
