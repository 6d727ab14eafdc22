/**
 * Gives the kit typed access to the learner's functions of lab 13 (hierarchical swarm). A call throws a TypeError if
 * the function returns a value of the wrong type.
 */
import type { Parts } from '#checkpoint';
import { calling } from '../harness/checks/calling.ts';
import { allowElements } from '../harness/checks/step-counter.ts';
import type { Design, Group, Rank } from './given.ts';

export interface Functions {
  readonly groups: (members: Group, size: number) => readonly Group[];
  readonly ambassadors: (group: Group, count: number, rank: Rank) => Group;
  readonly levels: (agents: number, design: Design, rank: Rank) => readonly (readonly Group[])[];
  readonly design: () => Design;
}

/** Uses `findIndex`, because `every` skips the holes of a sparse array. */
const isListOf = (value: unknown, isRight: (item: unknown) => boolean): boolean => {
  if (!Array.isArray(value)) return false;
  return value.findIndex((item) => !isRight(item)) < 0;
};
/** Uses a plain loop, which is fastest, because it tests millions of agents. */
const isGroup = (value: unknown): boolean => {
  if (!Array.isArray(value)) return false;
  for (let index = 0; index < value.length; index++) {
    if (!Number.isSafeInteger(value[index]) || value[index] < 0) return false;
  }
  return true;
};
const isLevel = (value: unknown): boolean => isListOf(value, isGroup);
const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) > 0;
const isLevels = (value: unknown): boolean => isListOf(value, isLevel) && (value as unknown[]).length > 0;
const isDesign = (value: unknown): boolean => {
  const { size, ambassadors } = (value ?? {}) as Partial<Design>;
  return isCount(size) && isCount(ambassadors);
};

/** Gives a function a budget that fits its first argument, which is a list of agents or their number. */
const budgeted =
  <Given extends readonly [Group | number, ...unknown[]], Result>(call: (...given: Given) => Result) =>
  (...given: Given): Result => {
    const [agents] = given;
    allowElements(typeof agents === 'number' ? agents : agents.length);
    return call(...given);
  };

/**
 * Returns the learner's functions. Each is looked up only when it is called, so a check needs only those that it tests.
 */
export const functionsOf = (parts: Parts): Functions => ({
  groups: budgeted(calling(parts, ['overlay', 'groups'], isLevel, 'a list of groups')),
  ambassadors: budgeted(calling(parts, ['overlay', 'ambassadors'], isGroup, 'a list of agents')),
  levels: budgeted(calling(parts, ['overlay', 'levels'], isLevels, 'a list of levels, each a list of groups')),
  design: calling(parts, ['overlay', 'design'], isDesign, '{ size, ambassadors }, whole numbers from 1'),
});
