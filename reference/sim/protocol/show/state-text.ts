/** Formats the state of a node as text: either whole, or as a list of changes such as `term: 1 -> 2`. */
import { isRecord, valueLines, valueText } from '../json.ts';
import type { Change, Path } from './diff.ts';

/** Further fields or changes are only counted. */
const PARTS_MAX = 24;
/** An old value is cut after this many letters, because the reader has usually seen it before. */
const OLD_LENGTH_MAX = 40;
/** Of the equal start of two long strings, this many letters are kept. */
const CONTEXT_LENGTH = 10;

const joined = (parts: readonly string[]): string =>
  parts.length > PARTS_MAX
    ? `${parts.slice(0, PARTS_MAX).join(', ')}, and ${parts.length - PARTS_MAX} more`
    : parts.join(', ');

/** A whole state. A long one is cut field by field, so that one large field does not hide the others. */
export const stateText = (state: unknown): string => {
  if (state === undefined) return 'nothing';
  const text = valueText(state);
  return isRecord(state) && text.endsWith('...') ? `{${joined(valueLines(state))}}` : text;
};

/** A path as in JavaScript: `log[3].term`. */
const pathText = (path: Path): string =>
  path
    .map((key, at) => {
      if (/^\d+$/.test(String(key))) return `[${key}]`;
      if (!/^[\p{L}_][\p{L}\p{N}_]*$/u.test(String(key))) return `[${valueText(key)}]`;
      return at > 0 ? `.${key}` : key;
    })
    .join('');

const oldText = (value: unknown): string => {
  const letters = Array.from(valueText(value));
  return letters.slice(0, OLD_LENGTH_MAX).join('') + (letters.length > OLD_LENGTH_MAX ? '...' : '');
};

/** Two long strings from just before their first difference, which a cut would hide. Otherwise undefined. */
const tailsText = ({ before, after }: Change): string | undefined => {
  if (typeof before !== 'string' || typeof after !== 'string') return undefined;
  const [old, letters] = [Array.from(before), Array.from(after)];
  let at = 0;
  while (at < old.length && old[at] === letters[at]) at++;
  if (at < OLD_LENGTH_MAX - CONTEXT_LENGTH) return undefined;
  const tailOf = (text: readonly string[]): string =>
    `...${text.slice(at - CONTEXT_LENGTH).join('')}`;
  return `${oldText(tailOf(old))} -> ${valueText(tailOf(letters))}`;
};

const changeText = (change: Change): string => {
  const { path, before, after } = change;
  if (path.length === 0) return tailsText(change) ?? stateText(after);
  const place = pathText(path);
  if (before === undefined) return `${place}: ${stateText(after)} (new)`;
  if (after === undefined) return `${place}: ${oldText(before)} (removed)`;
  return `${place}: ${tailsText(change) ?? `${oldText(before)} -> ${stateText(after)}`}`;
};

/**
 * Changes as text: `term: 1 -> 2, log[3]: x (new), votes.ann: true (removed)`. There are no braces around them, so they
 * cannot be mistaken for a whole object. A state that is replaced as a whole is shown as its new value.
 */
export const changesText = (changes: readonly Change[]): string => joined(changes.map(changeText));
