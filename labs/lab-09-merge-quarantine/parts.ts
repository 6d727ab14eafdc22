/**
 * Wrappers through which the checks call the learner's functions of lab 09 (merge and quarantine). The wrappers do not
 * check the results, which may be of any type.
 */
import type { Parts } from '#checkpoint';
import { literalOf } from '../harness/world/value-text.ts';
import type { CreateInbox, Entry, Rule } from './given.ts';

interface Functions {
  readonly forksIn: (entries: readonly Entry[]) => unknown;
  readonly standing: (entries: readonly Entry[]) => unknown;
  readonly merge: (held: readonly Entry[], batch: readonly Entry[], standing: Rule) => unknown;
  readonly createInbox: CreateInbox;
}

/**
 * Wraps the learner's functions. Each is looked up when it is called, so a check needs only the functions that it
 * tests.
 */
export const functionsOf = (parts: Parts): Functions => {
  const { forks, merge, inbox } = parts as unknown as { [file: string]: Functions };
  return {
    forksIn: (entries) => forks!.forksIn(entries),
    standing: (entries) => forks!.standing(entries),
    merge: (...given) => merge!.merge(...given),
    createInbox: (...given) => inbox!.createInbox(...given),
  };
};

/**
 * Converts a list or a set of ids to a list, and returns undefined for a value that is no iterable object. An item that
 * is no string is written as a literal.
 */
export const idsIn = (value: unknown): readonly string[] | undefined =>
  typeof value === 'object' && value !== null && Symbol.iterator in value
    ? [...(value as Iterable<unknown>)].map((id) => (typeof id === 'string' ? id : literalOf(id)))
    : undefined;
