/** Short names in a recorded simulation: `n1` for the first node, `n1#3` for its third entry. */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Entry } from '#reference/picture/recording.ts';

/** The name of the member with this index, counted from 0. Honest nodes come first, then Byzantine ones (`liar1`). */
export const placeName = (index: number, nodes: number): string =>
  index < nodes ? `n${index + 1}` : `liar${index - nodes + 1}`;

export interface Names {
  /** The name of a member, or `stranger` for any other DID. */
  member(did: Did): string;
  /**
   * The name of an entry that was noted. Any other entry, which no node ever stored, is named by the beginning of its
   * id.
   */
  entry(id: RecordId): Entry;
  /** Gives an entry its name. A second entry with the same author and sequence number gets a letter: `n1#3b`. */
  note(record: Pick<SignedRecord, 'id' | 'author' | 'sequence'>): Entry;
  /** Replaces the ids and DIDs in a text by their short names. */
  inText(text: string): string;
}

export const createNames = (dids: readonly Did[], nodes: number): Names => {
  const members = new Map(dids.map((did, index) => [did, placeName(index, nodes)]));
  const entries = new Map<RecordId, Entry>();
  /** The number of entries for each author and sequence number. */
  const alike = new Map<Entry, number>();
  const member = (did: Did): string => members.get(did) ?? 'stranger';

  return {
    member,
    entry: (id) => entries.get(id) ?? `entry ${id.slice(0, 10)}`,
    note({ id, author, sequence }) {
      const known = entries.get(id);
      if (known !== undefined) return known;
      const first = `${member(author)}#${sequence}`;
      const before = alike.get(first) ?? 0;
      alike.set(first, before + 1);
      const entry = before === 0 ? first : `${first}${(before + 10).toString(36)}`;
      entries.set(id, entry);
      return entry;
    },
    inText(text) {
      let named = text.replaceAll(/\bnode[- ](\d+)\b/g, 'n$1');
      for (const [key, name] of [...members, ...entries]) named = named.replaceAll(key, name);
      return named;
    },
  };
};
