/** The functions that a learner writes in this lab, as the checks call them. Anything may come back. */
import type { Parts } from '#checkpoint';
import { literalOf } from '../harness/world/value-text.ts';
import type { CreateInbox, Entry, Rule } from './given.ts';

interface Functions {
  readonly forksIn: (entries: readonly Entry[]) => unknown;
  readonly standing: (entries: readonly Entry[]) => unknown;
  readonly merge: (held: readonly Entry[], batch: readonly Entry[], standing: Rule) => unknown;
  readonly createInbox: CreateInbox;
}

/** Each is looked up when it is called: a check needs only the functions that it is about. */
export const functionsOf = (parts: Parts): Functions => {
  const { forks, merge, inbox } = parts as unknown as { [file: string]: Functions };
  return {
    forksIn: (entries) => forks!.forksIn(entries),
    standing: (entries) => forks!.standing(entries),
    merge: (...given) => merge!.merge(...given),
    createInbox: (...given) => inbox!.createInbox(...given),
  };
};

/** A list or a set of ids, as a list; undefined for anything else. An item that is no string becomes a literal. */
export const idsIn = (value: unknown): readonly string[] | undefined =>
  typeof value === 'object' && value !== null && Symbol.iterator in value
    ? [...(value as Iterable<unknown>)].map((id) => (typeof id === 'string' ? id : literalOf(id)))
    : undefined;
