/** Describes the messages and clocks of a recorded run in a few words, for lines and arrows that have little room. */
import type { Counters, Recording, Said } from './recording.ts';

/** A clock as text: `{ann 2, ben 1}`. The authors are sorted, so that equal clocks have equal texts. */
export const clockText = (clock: Counters): string => {
  const parts = Object.entries(clock).sort(([left], [right]) => (left < right ? -1 : 1));
  return `{${parts.map(([name, count]) => `${name} ${count}`).join(', ')}}`;
};

/** Items as text: `ann#1 ann#2`, or `nothing`. A long list is cut in the middle. */
export const listText = (items: readonly string[], max = 8): string => {
  if (items.length === 0) return 'nothing';
  if (items.length <= max) return items.join(' ');
  const first = items.slice(0, Math.ceil(max / 2)).join(' ');
  return `${first} ... ${items.slice(-Math.floor(max / 4)).join(' ')} (${items.length})`;
};

/** The content of a message, for a picture that already shows its sender and receiver: `announces ann#1`. */
export const labelText = (said: Said): string => {
  const { type, entries, ids, clock, ranges = [], otherwise, text } = said;
  if (text !== undefined) return text;
  const list = (items: readonly string[]): string => listText(items, 4);
  switch (type) {
    case 'announce':
      return `announces ${list([...entries, ...ids])}`;
    case 'request':
      return `asks for ${list(ids)}`;
    case 'digest':
      return `holds ${clockText(clock ?? {})}`;
    case 'pull-request':
      return `asks for ${ranges.length > 0 ? ranges.join(', ') : (otherwise ?? 'nothing')}`;
    default:
      if (entries.length === 0 && ids.length > 0) return `lacks ${list(ids)}`;
      return `sends ${entries.length > 0 ? list(entries) : (otherwise ?? 'nothing')}`;
  }
};

/** Explains what is wrong at the bad moment, without repeating `words`, the sentence of that moment. */
export const reasonText = ({ finding }: Recording, words: string): string => {
  const { headline = '', saw, because } = finding ?? {};
  const isSaid = words.toLowerCase().includes(headline.toLowerCase());
  return (isSaid ? (saw ?? because) : headline) ?? 'first bad event';
};
