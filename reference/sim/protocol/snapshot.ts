/**
 * Takes snapshots of a node's data for `explore`, the simulator for any protocol, and checks that the data is JSON.
 *
 * A snapshot keeps names and values in lists, which is about twice as fast as a check and `JSON.stringify`, or a deep
 * copy. Objects are built again only where they are needed: a disk, for example, is read only after a crash.
 */

const DEPTH_MAX = 100;
const OWN_FIELD = { enumerable: true, writable: true, configurable: true };

/** A value that JSON would not bring back as it is. `JSON.stringify` would silently write `{}` for a `Set`. */
export class NoJson extends Error {
  readonly path: (string | number)[] = [];

  /** The problem in words, such as `votes is an instance of Set`. */
  get reason(): string {
    if (this.path.length > DEPTH_MAX) return `it has a cycle, or more than ${DEPTH_MAX} levels`;
    return `${this.path.join('.') || 'it'} is ${this.message}`;
  }
}

type Leaf = string | number | boolean | null;

/** An object, or a list if it has no names. */
interface Branch {
  readonly names: readonly string[] | undefined;
  /** Only a field of an object may be undefined. */
  readonly parts: readonly (Snapshot | undefined)[];
  /** The result of `frozenValueOf`, once it has been asked for. */
  frozen: object | undefined;
}

/** JSON as it was at one moment. */
export type Snapshot = Leaf | Branch;

const isLeaf = (value: unknown): value is Leaf =>
  typeof value === 'string' ||
  typeof value === 'boolean' ||
  value === null ||
  (typeof value === 'number' && Number.isFinite(value));

const isBranch = (snapshot: Snapshot | undefined): snapshot is Branch =>
  typeof snapshot === 'object' && snapshot !== null;

const fieldNamesOf = (record: object): string[] => {
  // A sandbox has an `Object.prototype` of its own.
  const prototype = Object.getPrototypeOf(record) as object | null;
  if (prototype !== Object.prototype && prototype && Object.getPrototypeOf(prototype))
    throw new NoJson(`an instance of ${record.constructor.name}`);
  return Object.keys(record);
};

const branchOf = (value: unknown, depth: number): Branch => {
  if (typeof value === 'number' || value === undefined) throw new NoJson(String(value));
  if (typeof value !== 'object' || depth > DEPTH_MAX) throw new NoJson(`a ${typeof value}`);
  const names = Array.isArray(value) ? undefined : fieldNamesOf(value!);
  const parts: unknown[] = names ? Object.values(value!) : (value as unknown[]).slice();
  for (let at = 0; at < parts.length; at++) {
    const part = parts[at];
    if (isLeaf(part) || (names && part === undefined)) continue;
    try {
      parts[at] = branchOf(part, depth + 1);
    } catch (error) {
      if (error instanceof NoJson) error.path.unshift(names?.[at] ?? at);
      throw error;
    }
  }
  return { names, parts: parts as Branch['parts'], frozen: undefined };
};

/** Throws `NoJson`. */
export const snapshotOf = (value: unknown): Snapshot =>
  isLeaf(value) ? value : branchOf(value, 0);

/** Builds the list or the object of a branch. As in JSON, it has no undefined field. */
const assembled = (
  { names, parts }: Branch,
  valueOfPart: (part: Snapshot | undefined) => unknown,
): object => {
  if (!names) return parts.map((part) => valueOfPart(part));
  const record: Record<string, unknown> = {};
  for (let at = 0; at < names.length; at++) {
    const [name, value] = [names[at]!, valueOfPart(parts[at])];
    if (value === undefined) continue;
    // Assignments are faster than `Object.fromEntries`, but with this name one would set the prototype.
    if (name === '__proto__') Object.defineProperty(record, name, { ...OWN_FIELD, value });
    else record[name] = value;
  }
  return record;
};

/** A new copy of the value of a snapshot. As in JSON, it has no negative zero. */
export const restored = (snapshot: Snapshot | undefined): unknown => {
  if (isBranch(snapshot)) return assembled(snapshot, restored);
  return snapshot === 0 ? 0 : snapshot;
};

/**
 * Like `restored`, but deeply frozen, and made only once. It reuses the equal parts of the value of an `earlier`
 * snapshot (_structural sharing_), because a turn changes little.
 */
export const frozenValueOf = (snapshot: Snapshot | undefined, earlier?: Snapshot): unknown => {
  if (!isBranch(snapshot)) return restored(snapshot);
  if (!snapshot.frozen && isBranch(earlier)) {
    const { names, parts } = snapshot;
    let isEqual = parts.length === earlier.parts.length && !names === !earlier.names;
    for (let at = 0; at < Math.min(parts.length, earlier.parts.length); at++) {
      const value = frozenValueOf(parts[at], earlier.parts[at]);
      isEqual &&= value === frozenValueOf(earlier.parts[at]) && names?.[at] === earlier.names?.[at];
    }
    if (isEqual) snapshot.frozen = earlier.frozen;
  }
  return (snapshot.frozen ??= Object.freeze(assembled(snapshot, frozenValueOf)));
};
