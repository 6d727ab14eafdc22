/**
 * The functions that a learner writes in this lab, as the kit calls them. If one returns something else, it says so.
 */
import { inspect } from 'node:util';
import type { Parts } from '#checkpoint';
import type { Design, Group, Rank } from './given.ts';

export interface Functions {
  readonly groups: (members: Group, size: number) => readonly Group[];
  readonly ambassadors: (group: Group, count: number, rank: Rank) => Group;
  readonly levels: (agents: number, design: Design, rank: Rank) => readonly (readonly Group[])[];
  readonly design: () => Design;
}

/** `every` passes over the holes of a list, and `findIndex` does not. */
const isListOf = (value: unknown, isRight: (item: unknown) => boolean): boolean => {
  if (!Array.isArray(value)) return false;
  return value.findIndex((item) => !isRight(item)) < 0;
};
/** It sees millions of agents, and a plain loop is the fastest. */
const isGroup = (value: unknown): boolean => {
  if (!Array.isArray(value)) return false;
  for (let index = 0; index < value.length; index++) {
    if (!Number.isSafeInteger(value[index]) || value[index] < 0) return false;
  }
  return true;
};
const isLevel = (value: unknown): boolean => isListOf(value, isGroup);
const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) > 0;

const WORDS_MAX = 80;

/** As `console.log` shows it: holes and `NaN` have no JSON. */
const wordsOf = (value: unknown): string => {
  if (value instanceof Promise) return 'a promise';
  const words = inspect(value, { customInspect: false, breakLength: Infinity, compact: true });
  return words.length > WORDS_MAX ? `${words.slice(0, WORDS_MAX)}...` : words;
};

const right = <Value>(
  name: keyof Functions,
  value: Value,
  isRight: boolean,
  expected: string,
): Value => {
  if (isRight) return value;
  throw new TypeError(`${name} must return ${expected}, and returned ${wordsOf(value)}`);
};

/** Each is looked up when it is called: a check needs only the functions that it is about. */
export const functionsOf = (parts: Parts): Functions => {
  const written = parts['overlay'] as unknown as Functions;
  return {
    groups(members, size) {
      const found = written.groups(members, size);
      return right('groups', found, isLevel(found), 'a list of groups');
    },
    ambassadors(group, count, rank) {
      const found = written.ambassadors(group, count, rank);
      return right('ambassadors', found, isGroup(found), 'a list of agents');
    },
    levels(agents, design, rank) {
      const found = written.levels(agents, design, rank);
      const isRight = isListOf(found, isLevel) && found.length > 0;
      return right('levels', found, isRight, 'a list of levels, each a list of groups');
    },
    design() {
      const found = written.design();
      const isRight = isCount(found?.size) && isCount(found.ambassadors);
      return right('design', found, isRight, '{ size, ambassadors }, whole numbers from 1');
    },
  };
};
