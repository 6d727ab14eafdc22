/** A bounded map. When it is full, it evicts the entry that was set least recently. */
export interface BoundedMap<Key, Value> {
  get(key: Key): Value | undefined;
  /** Sets a value, and makes its entry the most recent one. */
  set(key: Key, value: Value): void;
  delete(key: Key): void;
  readonly size: number;
}

/** Creates an empty map with room for `sizeMax` entries. */
export const createBoundedMap = <Key, Value>(sizeMax: number): BoundedMap<Key, Value> => {
  const items = new Map<Key, Value>();
  return {
    get: (key) => items.get(key),
    set(key, value) {
      items.delete(key);
      items.set(key, value);
      if (items.size > sizeMax) items.delete(items.keys().next().value!);
    },
    delete: (key) => void items.delete(key),
    get size() {
      return items.size;
    },
  };
};
