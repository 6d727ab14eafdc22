/**
 * Ids: the row of each record id, and the id of each row. Rows count from 1, so that 0 can mean none.
 *
 * It answers as a Map does. An id is kept as its 32 bytes in a column, and found by an open hash table.
 * With strings in a Map, a start with 100 000 records took 0.70 s instead of 0.34 s.
 */
import { Column } from './columns.ts';

const WORDS = 8;
const DIGITS = 8 * WORDS;
const FREE = 0;

/** The value of each lower-case hex digit by its character code; -1 for every other character. */
const NIBBLES = Int8Array.from({ length: 128 }, (_, code) =>
  '0123456789abcdef'.indexOf(String.fromCharCode(code)),
);

/** The id that is looked for, as words. */
const wanted = new Int32Array(WORDS);
const wantedBytes = Buffer.from(wanted.buffer);

/** Reads an id into `wanted`. False if it is not 64 lower-case hex digits. */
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
  /** Rows, or FREE. At most half of the slots are used. */
  private slots = new Int32Array(16);
  /** The first row without a slot. Rows get theirs at the next search, so a start fills the table once. */
  private unindexed = 1;
  private readonly removed = new Set<number>();
  /** Ids that are no hashes, as labs and tests have them. */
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

  /** False for a row whose id was removed. */
  isHeld(row: number): boolean {
    return !this.removed.has(row);
  }

  /** The rows from this one on that have an id, ascending. */
  held(from = 1): number[] {
    const rows = Array.from({ length: this.next - from }, (_, offset) => from + offset);
    return this.removed.size === 0 ? rows : rows.filter((row) => this.isHeld(row));
  }

  /** Gives a new id the next row. */
  add(id: Id): number {
    const row = this.next;
    if (!want(id)) {
      this.oddRows.set(id, row);
      this.oddIds.set(row, id);
    }
    this.words.append(wanted);
    return row;
  }

  /** The row stays, without an id. */
  remove(row: number): void {
    this.oddRows.delete(this.at(row));
    this.removed.add(row);
  }

  /**
   * The first row and the bytes of ids whose rows follow each other. Undefined if they do not, and after any removal:
   * the rows would have other numbers when they are read back.
   */
  pack(ids: readonly Id[]): PackedIds | undefined {
    const from = ids.length === 0 ? undefined : this.rowOf(ids[0]!);
    if (from === undefined || this.removed.size > 0 || this.oddIds.size > 0) return undefined;
    if (!ids.every((id, offset) => this.rowOf(id) === from + offset)) return undefined;
    return { from, words: this.words.pack(from * WORDS, (from + ids.length) * WORDS) };
  }

  /** Adds the ids that `pack` gave. Throws unless all rows before them are here. */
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
   * The first free slot for an id that begins with these words. A search ends sooner, at the slot of the wanted id.
   *
   * Three words choose the order of the slots, so nobody can sign many records that share one order. The step is odd and
   * grows by a multiple of 4, so every slot comes once.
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
