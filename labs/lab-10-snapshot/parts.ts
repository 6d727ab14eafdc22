/** The functions that a learner writes in this lab, as checks and the adapter call them. */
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

/** Each is looked up when it is called: a check needs only the functions that it is about. */
export const functionsOf = (parts: Parts): Functions => {
  const { bytes, store } = parts as unknown as { [file: string]: Functions };
  return {
    seal: calling(parts, ['bytes', 'seal'], (value) => value instanceof Uint8Array, 'a Uint8Array'),
    unseal: (given) => bytes!.unseal(given),
    save: (disk, text) => store!.save(disk, text),
    load: (disk) => store!.load(disk),
  };
};

/** What came back, in words. */
export const wordsOf = (value: unknown): string =>
 value instanceof Uint8Array ? `${value.length} bytes` : literalOf(value, 200);
