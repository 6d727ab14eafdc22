/** Follows the third hints word for word. */
import type { CreateInbox, Item } from '#given/lab-09-merge-quarantine';

type Saved = { item: Item; time: number }[];

export const createInbox: CreateInbox<Saved> = (limits, saved) => {
  // save returns the items with their times, in their order. createInbox begins with this list, if there is one. add
  // and list first remove all items that came ttlMs ago or earlier.
  let items = saved ?? [];
  const removeExpired = (now: number): void => {
    items = items.filter(({ time }) => now - time < limits.ttlMs);
  };
  return {
    add(now, item) {
      removeExpired(now);
      // Compare items by key, never by id. Before you make room for an item, look whether one with this key is there
      // and has not left yet.
      if (items.some((each) => each.item.key === item.key)) return;
      // Put each new item at the end of a list. If the list is longer than itemsMax, remove its first item. list
      // returns a copy in the other direction.
      items.push({ item, time: now });
      if (items.length > limits.itemsMax) items.shift();
    },
    list(now) {
      removeExpired(now);
      return items.map(({ item }) => item).toReversed();
    },
    save: () => items,
  };
};
