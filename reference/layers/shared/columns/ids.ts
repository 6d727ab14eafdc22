/**
 * A compact two-way map between record ids and row numbers. Rows count from 1, so that 0 can mean none.
 *
 * An id is kept as its 32 bytes in a column, and found through a hash table with open addressing. Lookups give the same
 * results as a Map would. With strings in a Map, starting a node with 100 000 records took 0.70 s instead of 0.34 s.
 */
import { Column } from './columns.ts';

const WORDS = 8;
const DIGITS = 8 * WORDS;
const FREE = 0;

/** The value of each lower-case hex digit by its character code; -1 for every other character. */
const NIBBLES = Int8Array.from({ length: 128 }, (_, code) =>
  '0123456789abcdef'.indexOf(String.fromCharCode(code)),
);

/** A shared buffer for the id that is being looked up, added or read, as words of 32 bits. */
const wanted = new Int32Array(WORDS);
const wantedBytes = Buffer.from(wanted.buffer);

/** Parses an id into `wanted`. Returns false if the id is not 64 lower-case hex digits. */
const want = (id: string): boolean => {
  if (id.length !== DIGITS) return false;
  let all = 0;
  for (let index = 0; index < DIGITS; index += 2) {
    const byte =
      ((NIBBLES[id.charCodeAt(index)] ?? -1) << 4) | (NIBBLES[id.charCodeAt(index + 1)] ?? -1);
    wantedBytes[index >> 1] = byte;
    all |= byte;
  }
  return all >= 0;
};

export class Ids<Id extends string> {
  private readonly words = new Column(Int32Array, new Int32Array(WORDS));
  /** The hash table. Each slot holds a row number or `FREE`, and at most half of the slots are used. */
  private slots = new Int32Array(16);
  /**
   * The first row that has no slot yet. Rows get their slots at the next search, so a node that starts fills the table
   * only once.
   */
  private unindexed = 1;
  private readonly removed = new Set<number>();
  /** The rows of ids that are not hashes. Labs and tests use such ids. */
  private readonly oddRows = new Map<Id, number>();
  private readonly oddIds = new Map<number, Id>();

  /** The row that the next id gets. */
  get next(): number {
    return this.words.length / WORDS;
  }

  /** How many ids there are. */
  get size(): number {
    return this.next - 1 - this.removed.size;
  }

  has(id: Id): boolean {
    return this.rowOf(id) !== undefined;
  }

  rowOf(id: Id): number | undefined {
    if (!want(id)) return this.oddRows.get(id);
    if (this.unindexed < this.next) this.index();
    const row = this.slots[this.slotOf(wanted[0]!, wanted[1]!, wanted[2]!, true)]!;
    return row === FREE ? undefined : row;
  }

  at(row: number): Id {
    const odd = this.oddIds.get(row);
    if (odd !== undefined) return odd;
    for (let word = 0; word < WORDS; word++) wanted[word] = this.words.at(row * WORDS + word);
    return wantedBytes.toString('hex') as Id;
  }

  /** Whether the id of this row has not been removed. */
  isHeld(row: number): boolean {
    return !this.removed.has(row);
  }

  /** The rows from `from` on whose ids have not been removed, in ascending order. */
  held(from = 1): number[] {
    const rows = Array.from({ length: this.next - from }, (_, offset) => from + offset);
    return this.removed.size === 0 ? rows : rows.filter((row) => this.isHeld(row));
  }

  /** The rows whose ids begin with `prefix`, in ascending order. Of most ids, it compares only the first word. */
  startingWith(prefix: string): number[] {
    // Two digits make a byte. The mask selects the bytes of the first word that the prefix has in full.
    const digits = prefix.slice(0, Math.min(8, prefix.length - (prefix.length % 2)));
    const firstWordOf = (start: string): number =>
      want(start.padEnd(DIGITS, '0')) ? wanted[0]! : 0;
    const [word, mask] = [firstWordOf(digits), firstWordOf('f'.repeat(digits.length))];
    const rows: number[] = [];
    for (let row = 1, { next } = this; row < next; row++) {
      const mayMatch = (this.words.at(row * WORDS) & mask) === word || this.oddIds.has(row);
      if (mayMatch && this.isHeld(row) && this.at(row).startsWith(prefix)) rows.push(row);
    }
    return rows;
  }

  /** Gives an id the next row, and returns that row. The caller must not add an id that is in the map already. */
  add(id: Id): number {
    const row = this.next;
    if (!want(id)) {
      this.oddRows.set(id, row);
      this.oddIds.set(row, id);
    }
    this.words.append(wanted);
    return row;
  }

  /** Removes the id of a row. The row stays, and its number is not used again. */
  remove(row: number): void {
    this.oddRows.delete(this.at(row));
    this.removed.add(row);
  }

  /**
   * Serializes ids with consecutive rows, as their first row and their bytes. Returns undefined if the list is empty,
   * if the rows are not consecutive, or if the map has an id that is not a hash. It also returns undefined after any
   * removal, because the rows would have other numbers when they are read back.
   */
  pack(ids: readonly Id[]): PackedIds | undefined {
    const from = ids.length === 0 ? undefined : this.rowOf(ids[0]!);
    if (from === undefined || this.removed.size > 0 || this.oddIds.size > 0) return undefined;
    if (!ids.every((id, offset) => this.rowOf(id) === from + offset)) return undefined;
    return { from, words: this.words.pack(from * WORDS, (from + ids.length) * WORDS) };
  }

  /** Adds the ids that `pack` has serialized. Throws unless their first row is the next row of this map. */
  unpack({ from, words }: PackedIds): void {
    if (from !== this.next) throw new Error(`row ${from} is not the next one`);
    this.words.unpack(words);
  }

  private index(): void {
    const { next, words } = this;
    if (2 * next > this.slots.length) {
      this.slots = new Int32Array(2 ** Math.ceil(Math.log2(2 * next)));
      this.unindexed = 1;
    }
    for (let row = this.unindexed; row < next; row++) {
      if (this.oddIds.has(row)) continue;
      const at = row * WORDS;
      this.slots[this.slotOf(words.at(at), words.at(at + 1), words.at(at + 2), false)] = row;
    }
    this.unindexed = next;
  }

  /**
   * Returns the first free slot for an id that begins with these words. With `isSearch`, it stops earlier if it finds
   * the slot of the id in `wanted`.
   *
   * The probe sequence depends on three words of the id, so an attacker cannot make many records that share one
   * sequence. The step is odd and grows by a multiple of 4, so the sequence visits every slot once.
   */
  private slotOf(first: number, second: number, third: number, isSearch: boolean): number {
    const mask = this.slots.length - 1;
    let step = second | 1;
    for (let slot = first & mask; ; slot = (slot + step) & mask) {
      const row = this.slots[slot]!;
      if (row === FREE || (isSearch && this.isWanted(row))) return slot;
      step = (step + (third << 2)) & mask;
    }
  }

  private isWanted(row: number): boolean {
    for (let word = 0; word < WORDS; word++) {
      if (this.words.at(row * WORDS + word) !== wanted[word]) return false;
    }
    return this.isHeld(row);
  }
}

/** Some rows of `Ids`, as JSON. */
export type PackedIds = { readonly from: number; readonly words: string };
