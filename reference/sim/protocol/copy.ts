/** Copies a node's data for `explore`, the simulator for any protocol, after `snapshotOf` has checked it. */

/** A spread and `Object.values` are several times faster than `for...in` on objects of many shapes. */
const copyFields = (record: object): object => {
  const copy: Record<string, unknown> = { ...record };
  const parts = Object.values(copy);
  let names: string[] | undefined;
  for (let at = 0; at < parts.length; at++) {
    const part = parts[at];
    if (part !== undefined && typeof part !== 'object' && !Object.is(part, -0)) continue;
    const name = (names ??= Object.keys(copy))[at]!;
    if (part === undefined) delete copy[name];
    else copy[name] = copyOf(part);
  }
  return copy;
};

/** A deep copy. As in JSON, it has no undefined field and no negative zero. */
export const copyOf = (value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value === 0 ? 0 : value;
  if (!Array.isArray(value)) return copyFields(value);
  const copy: unknown[] = [...value];
  for (let at = 0; at < copy.length; at++) copy[at] = copyOf(copy[at]);
  return copy;
};
