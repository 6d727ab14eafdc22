/**
 * Typed wrappers through which the kit calls the learner's functions of lab 08 (pull protocol). A wrapper throws a
 * TypeError if its function returns a value of the wrong type.
 */
import type { Parts } from '#checkpoint';
import { calling, type Returns } from '../harness/checks/calling.ts';
import type { Clock, Entry, Filter, Run, Shape } from './given.ts';

const isFields = (value: unknown): value is { readonly [name: string]: unknown } =>
  typeof value === 'object' && value !== null;
const listOf =
  (isItem: Returns): Returns =>
  (value) =>
    Array.isArray(value) && value.every(isItem);

/** -0 is refused here, because the grader would show it as 0. No entry has the number 0 or -0. */
const isWhole: Returns = (value) => Number.isInteger(value) && !Object.is(value, -0);
const isRun: Returns = (value) =>
  isFields(value) &&
  typeof value['author'] === 'string' &&
  isWhole(value['from']) &&
  isWhole(value['to']);
const isShape: Returns = (value) =>
  isFields(value) && typeof value['bits'] === 'number' && typeof value['hashes'] === 'number';
const isFilter: Returns = (value) =>
  isShape(value) &&
  isFields(value) &&
  typeof value['salt'] === 'string' &&
  value['data'] instanceof Uint8Array;
const isEntry: Returns = (value) => isFields(value) && typeof value['id'] === 'string';

/**
 * Wraps the learner's functions. Each is looked up when it is called, so a check needs only the functions that it
 * tests.
 */
export const functionsOf = (parts: Parts) => {
  const runs = 'a list of { author, from, to }, with whole numbers from 1';
  const filter = '{ salt, bits, hashes, data }, with a Uint8Array as data';
  const entries = 'a list of entries';
  return {
    lacking: calling<[held: Clock, claimed: Clock], readonly Run[]>(
      parts,
      ['clocks', 'lacking'],
      listOf(isRun),
      runs,
    ),
    shape: calling<[count: number], Shape>(
      parts,
      ['filter', 'shape'],
      isShape,
      '{ bits, hashes }',
    ),
    fill: calling<[ids: readonly string[], salt: string], Filter>(
      parts,
      ['filter', 'fill'],
      isFilter,
      filter,
    ),
    has: calling<[filter: Filter, id: string], boolean>(
      parts,
      ['filter', 'has'],
      (value) => typeof value === 'boolean',
      'true or false',
    ),
    unseen: calling<[log: readonly Entry[], filter: Filter], readonly Entry[]>(
      parts,
      ['pull', 'unseen'],
      listOf(isEntry),
      entries,
    ),
    portion: calling<[entries: readonly Entry[], bytesMax: number], readonly Entry[]>(
      parts,
      ['pull', 'portion'],
      listOf(isEntry),
      entries,
    ),
  };
};
export type Functions = ReturnType<typeof functionsOf>;
