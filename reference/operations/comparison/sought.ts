/** Part of `network.compare`: parses the entry that the user has typed, and looks for it on this node. */
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { QuarantineRecord } from '#contracts/quarantine.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Replica } from '#contracts/replicas.ts';
import { onlyOne } from '../shared/entries.ts';
import { who } from '../shared/method.ts';
import { sequenceOf } from './stuck.ts';

/** The beginning of an id, or the place of a record in its author's chain. */
export type Sought =
  { readonly prefix: string } | { readonly author: Did; readonly sequence: number };

/** A shorter prefix could match another record if the intended one is not on this node. */
const ID = /^[0-9a-f]{6,64}$/i;
const NUMBERED = /^(.+)#([1-9]\d{0,14})$/;

export const isEntry = (typed: string): boolean => ID.test(typed) || NUMBERED.test(typed);

export const readSought = (node: Node, typed: string): Outcome<Sought, string> => {
  if (ID.test(typed)) return accepted({ prefix: typed.toLowerCase() });
  const [, name, sequence] = NUMBERED.exec(typed) ?? [];
  if (name === undefined) {
    const expected = 'at least 6 digits of an id, or an author and a number such as "ann#3"';
    return refused('params_invalid', `entry: expected ${expected}`);
  }
  const author = who(node, name);
  return author.ok ? accepted({ author: author.value, sequence: Number(sequence) }) : author;
};

/** Where a record is on this node. */
export type Found =
  | { readonly is: 'held' | 'waiting'; readonly replica: Replica; readonly record: SignedRecord }
  | { readonly is: 'refused'; readonly item: QuarantineRecord }
  | { readonly is: 'absent' };

const fits = (sought: Sought, id: RecordId, author: Did, sequence: number): boolean =>
  'prefix' in sought
    ? id.startsWith(sought.prefix)
    : author === sought.author && sequence === sought.sequence;

const heldIds = ({ knowledge }: Replica, sought: Sought): readonly RecordId[] =>
  'prefix' in sought
    ? [...knowledge.clock().keys()].flatMap((author) =>
        knowledge.run(author, 1, Infinity).filter((id) => id.startsWith(sought.prefix)),
      )
    : knowledge.run(sought.author, sought.sequence, sought.sequence);

/** Searches one topic, or all. An item in quarantine counts only if no record matches, because it may be forged. */
export const find = (
  node: Node,
  sought: Sought,
  topic: Topic | undefined,
): Outcome<Found, 'entry_unknown' | 'entry_ambiguous'> => {
  const isMeant = (name: Topic): boolean => name === (topic ?? name);
  const records = node
    .replicas()
    .filter(({ name }) => isMeant(name))
    .flatMap((replica) => [
      ...heldIds(replica, sought).map(
        (id) => ({ is: 'held', replica, record: replica.read(id) }) as const,
      ),
      ...replica
        .waiting()
        .filter(({ id, author, sequence }) => fits(sought, id, author, sequence))
        .map((record) => ({ is: 'waiting', replica, record }) as const),
    ]);
  if (records.length > 0) {
    const statuses = { unknown: 'entry_unknown', ambiguous: 'entry_ambiguous' } as const;
    return onlyOne(records, { what: 'the entry', ...statuses }, ({ record }) => record.id);
  }
  const items = node.quarantine
    .list()
    .filter((each) => isMeant(each.topic) && fits(sought, each.id, each.author, sequenceOf(each)));
  const item = items.find(({ proven }) => proven) ?? items[0];
  return accepted(item ? { is: 'refused', item } : { is: 'absent' });
};
