/** The entries that scripts use: right ones, ones that can never enter, and forged copies of both. */
import type { SignedRecord } from '#contracts/records.ts';
import { inventedId, type Author } from '#labs/harness/gossip-world/entries.ts';
import type { Entry } from '#labs/harness/gossip-world/run.ts';
import type { World } from '#labs/harness/gossip-world/world.ts';
import { altered } from '../scenes/peers.ts';

interface Role {
  /** By default the entry of its author with the number before. */
  readonly previous?: Entry;
  readonly parents?: readonly Entry[];
  readonly topic?: 'ledger:euros';
  /** Why it can never enter, as what follows its name in a sentence. */
  readonly flaw?: string;
}

/** The name of an id that no entry has. */
export const INVENTED = 'an invented id';

const CAST: { readonly [entry: Entry]: Role } = {
  'ann#1': {},
  'ann#2': {},
  'ben#1': {},
  'cleo#1': {},
  'dora#1': {},
  'ann#3': { parents: ['cleo#1'] },
  'ann#4': {},
  'cleo#2': { parents: ['ann#2', 'dora#1'] },
  'dora#2': {},
  'dora#2b': { parents: ['ann#1'] },
  'outlaw#1': { flaw: 'is by an author who may not publish' },
  'cleo#3': { parents: ['outlaw#1'], flaw: 'has a parent whose author may not publish' },
  'mallory#1': { topic: 'ledger:euros', flaw: 'belongs to another topic' },
  'dora#3': { parents: ['mallory#1'], flaw: 'has a parent of another topic' },
  'mallory#2': { previous: 'ann#1', flaw: 'follows ann#1, so it does not fit' },
  'mallory#3': { flaw: 'follows mallory#2, which does not fit' },
  'mallory#4': { flaw: 'depends on mallory#2, which does not fit' },
  'mallory#6': { previous: INVENTED, flaw: `follows ${INVENTED}` },
};

export const isFlawed = (entry: Entry): boolean => CAST[entry]!.flaw !== undefined;

/** `ann#2` as `['ann', 2]`. */
export const partsOf = (entry: Entry): readonly [author: Author, sequence: number] => {
  const [author, number] = entry.split('#');
  return [author as Author, Number.parseInt(number!, 10)];
};

/** Signs all entries, parents first. */
export const signCast = (world: World): ReadonlyMap<Entry, SignedRecord> => {
  const records = new Map<Entry, SignedRecord>();
  const idOf = (entry: Entry) => records.get(entry)?.id ?? inventedId(entry);
  for (const [entry, role] of Object.entries(CAST)) {
    const [author, sequence] = partsOf(entry);
    const { previous = `${author}#${sequence - 1}`, parents = [], topic } = role;
    const draft = {
      sequence,
      previous: sequence === 1 ? null : idOf(previous),
      parents: parents.map(idOf),
      memo: 'cast',
      ...(topic && { topic }),
    };
    records.set(entry, world.note(author, draft, isFlawed(entry)));
  }
  return records;
};

/** A record as a script names it: `ann#1`, `altered ann#1`, `wrongly signed ann#1` or `null`. */
export type Item = string;

const entryIn = (item: Item): Entry => item.split(' ').at(-1)!;

export const recordOf = (
  cast: ReadonlyMap<Entry, SignedRecord>,
  item: Item,
): SignedRecord | null => {
  const record = cast.get(entryIn(item));
  if (!record) return null;
  if (item.startsWith('altered')) return altered(record);
  const signature = cast.get(entryIn(item) === 'ann#1' ? 'ann#2' : 'ann#1')!.signature;
  return item.startsWith('wrongly signed') ? { ...record, signature } : record;
};

/** What a reader cannot tell from the names of these records. */
export const legendOf = (items: readonly Item[]): readonly string[] =>
  [...new Set(items.map(entryIn))].flatMap((entry) => {
    const { flaw, parents } = CAST[entry] ?? {};
    if (flaw !== undefined) return `${entry} ${flaw}`;
    return parents ? `${entry} also references ${parents.join(' and ')}` : [];
  });
