/**
 * Gives the kit typed access to the learner's functions of lab 11 (discovery). A call fails with an explanation if the
 * function does not return a table.
 */
import type { Parts } from '#checkpoint';
import { calling } from '../harness/checks/calling.ts';
import type { Claim, Sighting, Table } from './given.ts';

export interface Functions {
  readonly current: (table: Table, now: number) => Table;
  readonly places: (known: Table, fresh: Claim) => Table;
  readonly take: (table: Table, now: number, sighting: Sighting) => Table;
}

const isClaim = (value: unknown): boolean => {
  const { did, address, untilMs } = (value ?? {}) as { readonly [name: string]: unknown };
  return typeof did === 'string' && typeof address === 'string' && typeof untilMs === 'number';
};

export const functionsOf = (parts: Parts): Functions => {
  const isTable = (value: unknown): boolean => Array.isArray(value) && value.every(isClaim);
  const callingTable = <Given extends readonly unknown[]>(name: keyof Functions) =>
    calling<Given, Table>(parts, ['table', name], isTable, 'a list of { did, address, untilMs }');
  return {
    current: callingTable('current'),
    places: callingTable('places'),
    take: callingTable('take'),
  };
};
