/** Compares two JSON values, and lists the places in which they differ. */
import { isRecord, tagOf, valueText } from '../json.ts';

/** A list whose text is no longer than this is easier to read whole than item by item. */
const SHORT_LIST_LENGTH_MAX = 30;

/** The fields and indices that lead to a part of a value. */
export type Path = readonly (string | number)[];

/** One difference. `before` is undefined for a part that is new, and `after` for one that is removed. */
export interface Change {
  readonly path: Path;
  readonly before: unknown;
  readonly after: unknown;
}

/** The value of an object's own field, or undefined. */
export const fieldOf = (value: unknown, name: string): unknown =>
  isRecord(value) && Object.hasOwn(value, name) ? value[name] : undefined;

/** Deep equality, in which the order of fields does not matter. */
export const isSame = (a: unknown, b: unknown): boolean => {
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, at) => isSame(item, b[at]));
  if (!isRecord(a) || !isRecord(b)) return a === b;
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => isSame(a[name], fieldOf(b, name)))
  );
};

/** How many items at the start of two lists are equal. */
const commonLength = (a: readonly unknown[], b: readonly unknown[]): number => {
  const at = a.findIndex((item, place) => !isSame(item, b[place]));
  return at < 0 ? a.length : at;
};

/** A removed item has its old index, and any other has its new one. Items that only move are no change. */
const listDiff = (before: readonly unknown[], after: readonly unknown[], path: Path): Change[] => {
  const compared = (old: readonly unknown[], items: readonly unknown[], from: number): Change[] =>
    Array.from({ length: Math.max(old.length, items.length) }, (_, at) =>
      diff(old[at], items[at], [...path, from + at]),
    ).flat();
  // A queue loses items at its head, and gains them at its tail.
  const taken = before.findIndex((item) => isSame(item, after[0]));
  const kept = before.length - taken;
  if (taken > 0 && commonLength(before.slice(taken), after) === kept)
    return [...compared(before.slice(0, taken), [], 0), ...compared([], after.slice(kept), kept)];
  const head = commonLength(before, after);
  const tail = commonLength(before.slice(head).reverse(), after.slice(head).reverse());
  const [old, items] = [before, after].map((list) => list.slice(head, list.length - tail));
  return compared(old!, items!, head);
};

/** The smallest parts that differ. An inner object whose `type` or `kind` changes is replaced as a whole. */
export const diff = (before: unknown, after: unknown, path: Path = []): Change[] => {
  if (isSame(before, after)) return [];
  if (isRecord(before) && isRecord(after) && (path.length === 0 || tagOf(before) === tagOf(after)))
    return Object.keys({ ...after, ...before }).flatMap((name) =>
      diff(fieldOf(before, name), fieldOf(after, name), [...path, name]),
    );
  if (Array.isArray(before) && Array.isArray(after)) {
    const isAppend =
      path.length > 0 && before.length > 0 && commonLength(before, after) === before.length;
    const isLong = (list: unknown): boolean => valueText(list).length > SHORT_LIST_LENGTH_MAX;
    if (isAppend || isLong(before) || isLong(after)) return listDiff(before, after, path);
  }
  return [{ path, before, after }];
};
