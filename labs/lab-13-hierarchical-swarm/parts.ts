/**
 * The functions that a learner writes in this lab, as the kit calls them. If one returns something else, it says so.
 */
import type { Parts } from '#checkpoint';
import { calling } from '../harness/checks/calling.ts';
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
const isLevels = (value: unknown): boolean => isListOf(value, isLevel) && (value as unknown[]).length > 0;
const isDesign = (value: unknown): boolean => {
  const { size, ambassadors } = (value ?? {}) as Partial<Design>;
  return isCount(size) && isCount(ambassadors);
};

/** Each is looked up when it is called: a check needs only the functions that it is about. */
export const functionsOf = (parts: Parts): Functions => ({
  groups: calling(parts, ['overlay', 'groups'], isLevel, 'a list of groups'),
  ambassadors: calling(parts, ['overlay', 'ambassadors'], isGroup, 'a list of agents'),
  levels: calling(parts, ['overlay', 'levels'], isLevels, 'a list of levels, each a list of groups'),
  design: calling(parts, ['overlay', 'design'], isDesign, '{ size, ambassadors }, whole numbers from 1'),
});
