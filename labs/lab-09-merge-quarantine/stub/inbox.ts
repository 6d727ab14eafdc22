/**
 * The quarantine: an inbox with entries that do not count, and with
 * forged ones. An operator looks at them and decides what to do. Every
 * peer can send entries, so the inbox needs limits.
 */
import { todo } from '#checkpoint';
import type { CreateInbox, Item } from '#given/lab-09-merge-quarantine';

/**
 * What `save` returns: JSON, so no `Map`, `Set` or `undefined`. Items
 * alone are not enough: change this type.
 */
type Saved = readonly Item[];

/**
 * `limits`: at most `itemsMax` items, each for `ttlMs`. After a
 * restart, they are the same, and `saved` is what `save` returned.
 * An item has an unverified entry (`claim`), the `id` that this entry
 * states, and its hash (`key`).
 *
 * You need not copy `item`, `saved` or what you return: the node
 * changes none of them. It calls `save` after each change, and writes
 * the result at once.
 */
export const createInbox: CreateInbox<Saved> = (limits, saved) => {
  return {
    /**
     * 09.6 There are never more items than `itemsMax`. If there is no
     * room, the item that came first leaves. The clock can be set back,
     * and this changes nothing about which item came first.
     *
     * 09.8 Two different entries are two items. If an entry comes again
     * while its item is there, nothing changes. If it comes again after
     * its item has left, it gets a new item.
     */
    add(now, item) {
      todo('09.6');
    },

    /**
     * 09.6 The items, the newest first.
     *
     * 09.7 An item leaves when `now` is `ttlMs` later than it was at
     * `add`, to the millisecond. A restart in between changes nothing.
     */
    list(now) {
      return todo('09.6');
    },

    /**
     * 09.7 All that the inbox must know after a restart, as JSON. The
     * call changes nothing.
     */
    save() {
      return todo('09.7');
    },
  };
};
