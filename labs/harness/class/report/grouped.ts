/** Like `Map.groupBy`, for items that may have no key or several. An item is in the group of each of its keys. */
export const grouped = <Key, Item>(
  items: readonly Item[],
  keysOf: (item: Item) => readonly Key[],
): ReadonlyMap<Key, readonly Item[]> => {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    for (const key of keysOf(item)) groups.getOrInsert(key, []).push(item);
  }
  return groups;
};
