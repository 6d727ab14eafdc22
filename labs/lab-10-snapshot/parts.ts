/** Gives the checks and the adapter of lab 10 (snapshot) typed access to the learner's functions. */
import type { Parts } from '#checkpoint';
import { calling } from '../harness/checks/calling.ts';
import { literalOf } from '../harness/world/value-text.ts';
import type { Disk } from './given.ts';

export interface Functions {
  readonly seal: (text: string) => Uint8Array;
  readonly unseal: (bytes: Uint8Array) => unknown;
  readonly save: (disk: Disk, text: string) => unknown;
  readonly load: (disk: Disk) => unknown;
}

/**
 * Returns the learner's functions. Each is looked up only when it is called, so a check needs only those that it tests.
 */
export const functionsOf = (parts: Parts): Functions => {
  const { bytes, store } = parts as unknown as { [file: string]: Functions };
  return {
    seal: calling(parts, ['bytes', 'seal'], (value) => value instanceof Uint8Array, 'a Uint8Array'),
    unseal: (given) => bytes!.unseal(given),
    save: (disk, text) => store!.save(disk, text),
    load: (disk) => store!.load(disk),
  };
};

/** Formats a return value for a message. */
export const wordsOf = (value: unknown): string =>
 value instanceof Uint8Array ? `${value.length} bytes` : literalOf(value, 200);
