/**
 * Columnar storage for the data that a layer keeps about each record: numbers in typed arrays. A record is a row.
 *
 * An object for each record costs a header, and eight bytes for every field and every pointer. The garbage collector
 * also has to visit it. A column costs four or eight bytes a row, and its bytes can be stored and read back as they
 * are.
 */

type Numbers = Int32Array | Float64Array;

const ROOM_MIN = 8;

/** A growing array with one number for each row. */
export class Column<Values extends Numbers> {
  length = 0;
  private values: Values;
  private readonly Type: new (length: number) => Values;

  constructor(Type: new (length: number) => Values, first: ArrayLike<number> = []) {
    this.Type = Type;
    this.values = new Type(ROOM_MIN);
    this.append(first);
  }

  at(row: number): number {
    return this.values[row]!;
  }

  set(row: number, value: number): void {
    this.values[row] = value;
  }

  push(value: number): void {
    this.reserve(1);
    this.values[this.length++] = value;
  }

  append(values: ArrayLike<number>): void {
    this.reserve(values.length);
    this.values.set(values, this.length);
    this.length += values.length;
  }

  /** The rows from `from` (inclusive) to `to` (exclusive). The result is a view of the column's memory, not a copy. */
  view(from: number, to: number): Values {
    return this.values.subarray(from, to) as Values;
  }

  /** The bytes of these rows, in base64. */
  pack(from: number, to: number): string {
    return bytesOf(this.view(from, to)).toString('base64');
  }

  /** Appends the rows that `pack` has serialized. */
  unpack(text: string): void {
    const count = Buffer.byteLength(text, 'base64') / this.values.BYTES_PER_ELEMENT;
    this.reserve(count);
    bytesOf(this.view(this.length, this.length + count)).write(text, 'base64');
    this.length += count;
  }

  private reserve(count: number): void {
    if (this.length + count <= this.values.length) return;
    const larger = new this.Type(Math.max(this.length + count, 2 * this.length));
    larger.set(this.view(0, this.length));
    this.values = larger;
  }
}

const bytesOf = ({ buffer, byteOffset, byteLength }: Numbers): Buffer =>
  Buffer.from(buffer, byteOffset, byteLength);

/** Some rows of `Lists`, as text. */
export type PackedLists = { readonly ends: string; readonly items: string };

/** A list of whole numbers for each row. All lists are stored in one column, one after the other. */
export class Lists {
  readonly items = new Column(Int32Array);
  /** Where the list of each row begins, and where the last one ends. */
  private readonly starts = new Column(Int32Array, [0]);

  /** The index in `items` at which the list of a row begins. The list ends where that of the next row begins. */
  start(row: number): number {
    return this.starts.at(row);
  }

  /** The list of a row. The result is a view of the column's memory, not a copy. */
  at(row: number): Int32Array {
    return this.items.view(this.start(row), this.start(row + 1));
  }

  push(list: ArrayLike<number>): void {
    this.items.append(list);
    this.starts.push(this.items.length);
  }

  pack(from: number, to: number): PackedLists {
    const ends = this.starts.pack(from + 1, to + 1);
    return { ends, items: this.items.pack(this.start(from), this.start(to)) };
  }

  /** Appends the rows that `pack` has serialized. The caller must have added all earlier rows, and no others. */
  unpack({ ends, items }: PackedLists): void {
    this.starts.unpack(ends);
    this.items.unpack(items);
  }
}
