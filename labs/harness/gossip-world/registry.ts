/** Registers every entry of a simulated gossip run under a readable name, such as `ann#2`. */
import type { RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { content, nameOf, TOPIC, write, type Author, type EntryDraft } from './entries.ts';
import type { Entry, Written } from './run.ts';

export interface Registry {
  readonly written: { readonly [entry: Entry]: Written };
  /** The name of each id, in the order of registration. */
  readonly names: ReadonlyMap<RecordId, Entry>;
  /** Returns the name of an id. An unregistered id is shown as `unknown` and its first letters. */
  entryOf(id: unknown): Entry;
  /**
   * Returns the name of a record. If it differs from the registered one with its id, the name begins with `altered`.
   */
  recordOf(record: SignedRecord): Entry;
  /** A text with the names of nodes and entries in place of DIDs and ids. */
  named(text: string): string;
  /** Signs an entry and registers it, once. `bad` marks an entry that no node may store. */
  note(author: Author, draft: EntryDraft, bad?: boolean): SignedRecord;
}

const REMEMBERED_MAX = 4_096;
const LETTERS = 'bcdefghijklmnop'.split('');

/** Returns the canonical form of a record, or the reason why it has none. */
const textOf = (record: SignedRecord): string => {
  const text = content.canonicalize(record);
  return text.ok ? text.value : text.reason;
};

/** A signed entry, and its canonical form. */
interface Signed {
  readonly record: SignedRecord;
  readonly text: string;
  /** Strings of `JSON.stringify` that are known to be this entry. They are quicker to compute than `text`. */
  readonly spellings: Set<string>;
}

const isSame = ({ text, spellings }: Signed, record: SignedRecord): boolean => {
  const json = JSON.stringify(record);
  if (!spellings.has(json) && textOf(record) === text) spellings.add(json);
  return spellings.has(json);
};

const signed = new Map<string, Signed>();

/** Most runs have the same entries, so each is signed and verified once, unless some code has changed it. */
const sign = (author: Author, draft: EntryDraft): Signed => {
  const key = JSON.stringify([author, draft]);
  const known = signed.get(key);
  if (known && isSame(known, known.record)) return known;
  const record = write(author, draft);
  const made = { record, text: textOf(record), spellings: new Set([JSON.stringify(record)]) };
  if (signed.size >= REMEMBERED_MAX) signed.clear();
  signed.set(key, made);
  return made;
};

/** Returns why no node may store an entry although its signature is valid, or undefined. */
const whyBad = (author: Author, { topic = TOPIC }: EntryDraft): string | undefined => {
  if (author === 'outlaw') return 'whose author may not publish here';
  return topic === TOPIC ? undefined : 'which belongs to another topic';
};

export const createRegistry = (): Registry => {
  const names = new Map<RecordId, Entry>();
  const originals = new Map<RecordId, Signed>();
  const written: { [entry: Entry]: Written } = {};
  const isTaken = (entry: Entry): boolean => Object.hasOwn(written, entry);

  const entryOf = (id: unknown): Entry =>
    names.get(id as RecordId) ?? `unknown ${String(id).slice(0, 6)}`;

  return {
    written,
    names,
    entryOf,
    named: (text) =>
      text
        .replaceAll(/did:key:z\w+/g, nameOf)
        .replaceAll(/\b[0-9a-f]{64}\b/g, (id) => names.get(id as RecordId) ?? id),
    recordOf(record) {
      const genuine = originals.get(record.id);
      const same = genuine === undefined || isSame(genuine, record);
      return same ? entryOf(record.id) : `altered ${entryOf(record.id)}`;
    },
    note(author, draft, bad = false) {
      const original = sign(author, draft);
      const { record } = original;
      if (names.has(record.id)) return record;
      const { sequence, previous, parents = [] } = draft;
      const plain = `${author === 'outlaw' ? 'unauthorized' : author}#${sequence}`;
      // The second child of a fork is called ann#2b.
      const letter = isTaken(plain) ? LETTERS.find((each) => !isTaken(plain + each)) : '';
      const entry = `${plain}${letter}`;
      const links = [previous, ...parents].filter((id) => id !== null).map(entryOf);
      names.set(record.id, entry);
      originals.set(record.id, original);
      const why = whyBad(author, draft);
      written[entry] = { author, sequence, links, bad, ...(why !== undefined && { why }) };
      return record;
    },
  };
};
