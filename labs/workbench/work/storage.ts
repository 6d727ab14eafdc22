/** Gives access to the part of the browser's `localStorage` that belongs to one workbench (the labs in a browser). */

/** One key of the storage. Both functions throw if the browser refuses them. */
export interface Slot {
  read(): string | null;
  write(text: string): void;
}

export interface SiteStorage {
  slotOf(name: string): Slot;
  /** Removes all keys of this workbench, also those of labs that it no longer has. */
  clear(): void;
}

/** The name of the slot with the learner's `Profile`. */
export const PROFILE = 'learner';

/** Sites can share an origin, and with it their storage, so each key has the folder of the page. */
export const keyOf = (pathname: string, name: string): string =>
  `murmuration/workbench/1 ${pathname.replace(/\/(?:index(?:\.html)?)?$/, '')} ${name}`;

/** @param pathname The path in the address of the workbench. */
export const openStorage = (pathname: string): SiteStorage => ({
  slotOf: (name) => ({
    read: () => localStorage.getItem(keyOf(pathname, name)),
    write: (text) => localStorage.setItem(keyOf(pathname, name), text),
  }),
  clear() {
    for (const key of Object.keys(localStorage))
      if (key.startsWith(keyOf(pathname, ''))) localStorage.removeItem(key);
  },
});
