/** Gives the checks and the adapter of lab 10 (snapshot) typed access to the learner's functions. */
import type { Parts } from '#checkpoint';
import { calling } from '../harness/checks/calling.ts';
import { allowElements } from '../harness/checks/step-counter.ts';
import { literalOf } from '../harness/world/value-text.ts';
import type { Disk } from './given.ts';

export interface Functions {
  readonly seal: (text: string) => Uint8Array;
  readonly unseal: (bytes: Uint8Array) => unknown;
  readonly save: (disk: Disk, text: string) => unknown;
  readonly load: (disk: Disk) => unknown;
}

/** Raises the budget of the current input, so that it fits this text or these bytes. */
const budgeted = <Data extends string | Uint8Array>(data: Data): Data => {
  allowElements(data.length);
  return data;
};

/**
 * Returns the learner's functions. Each is looked up only when it is called, so a check needs only those that it tests.
 */
export const functionsOf = (parts: Parts): Functions => {
  const { bytes, store } = parts as unknown as { [file: string]: Functions };
  const isBytes = (value: unknown): boolean => value instanceof Uint8Array;
  const seal: Functions['seal'] = calling(parts, ['bytes', 'seal'], isBytes, 'a Uint8Array');
  return {
    seal: (text) => seal(budgeted(text)),
    unseal: (given) => bytes!.unseal(budgeted(given)),
    save: (disk, text) => store!.save(disk, budgeted(text)),
    load: (disk) => store!.load(disk),
  };
};

/** Formats a return value for a message. */
export const wordsOf = (value: unknown): string =>
 value instanceof Uint8Array ? `${value.length} bytes` : literalOf(value, 200);
