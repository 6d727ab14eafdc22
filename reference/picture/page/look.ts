/**
 * Pure functions that choose how an entry looks on a page: the colour of its author, and as much of its name as fits.
 */
import { partsOf } from '../moments.ts';
import type { Entry } from '../recording.ts';

export interface Look {
  /** A class of the style sheet: `hue0` to `hue6`. */
  readonly hueOf: (author: string) => string;
  /** The initial of an author, such as `a` for ann. It is empty unless all names have different initials. */
  readonly initialOf: (author: string) => string;
  /** The name of an entry: `ann#2`, or `a2` where there is little room. */
  readonly textOf: (entry: Entry) => string;
  /** The approximate width of a block with this text. */
  readonly widthPx: (text: string) => number;
}

const HUES = 7;
const BLOCK_MAX_PX = 150;

/** The class of the first, second, ... colour, from 0. */
export const hueAt = (place: number): string => `hue${place % HUES}`;

export const lookOf = (names: readonly string[], isCompact: boolean): Look => {
  const places = new Map(names.map((name, place) => [name, place]));
  const initials = new Map(names.map((name) => [name, /^./u.exec(name)?.[0] ?? '']));
  const areUnique = new Set(initials.values()).size === names.length;
  const initialOf = (author: string): string => (areUnique ? (initials.get(author) ?? '') : '');
  return {
    hueOf: (author) => hueAt(places.get(author) ?? names.length),
    initialOf,
    textOf(entry) {
      const initial = initialOf(partsOf(entry).author);
      return isCompact && initial !== ''
        ? `${initial}${entry.slice(entry.lastIndexOf('#') + 1)}`
        : entry;
    },
    widthPx: (text) => Math.min(BLOCK_MAX_PX, 24 + 7.8 * text.length),
  };
};
