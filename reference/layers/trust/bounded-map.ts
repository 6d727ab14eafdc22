/** A bounded map. When it is full, it evicts the entry that was set least recently. */
export interface BoundedMap<Key, Value> {
  get(key: Key): Value | undefined;
  /** Sets a value, and makes its entry the most recent one. */
  set(key: Key, value: Value): void;
  delete(key: Key): void;
  readonly size: number;
}

export const createBoundedMap = <Key, Value>(sizeMax: number): BoundedMap<Key, Value> => {
  const items = new Map<Key, Value>();
  return {
    get: (key) => items.get(key),
    set(key, value) {
      items.delete(key);
      if (items.size >= sizeMax) {
        for (const oldest of items.keys()) {
          items.delete(oldest);
          break;
        }
      }
      items.set(key, value);
    },
    delete: (key) => void items.delete(key),
    get size() {
      return items.size;
    },
  };
};
