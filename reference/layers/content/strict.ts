/**
 * The checks that layer 1 (content addressing) adds to JSON.parse: the depth of nesting, duplicate keys, rounded
 * numbers and lone surrogates.
 *
 * The depth is checked before parsing, because 1 MiB of brackets costs JSON.parse and the garbage collector 0.3 s. The
 * other checks run after parsing, so they can assume well-formed JSON.
 */
import { CONTENT_STATUSES, DEPTH_MAX, type ContentStatus } from '#contracts/content.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import { clip, hasLoneSurrogate, isUnsafe } from './canonical.ts';

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
// The codes 0x5b and 0x7b are `[` and `{`. In ASCII, each closing character is 2 above its opening one.
const isOpening = (code: number): boolean => code === 0x5b || code === 0x7b;
const isClosing = (code: number): boolean => code === 0x5d || code === 0x7d;

/** Refuses a text that nests more than DEPTH_MAX brackets outside of strings. The text may be malformed. */
export const refuseDepth = (text: string): Refused<ContentStatus> | undefined => {
  let depth = 0;
  let at = 0;
  while (at < text.length) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      at = stringEnd(text, at);
      continue;
    }
    if (isOpening(code) && ++depth > DEPTH_MAX) {
      return refused(
        'too_deep',
        `at character ${at}: expected at most ${DEPTH_MAX} arrays and objects, came one more`,
      );
    }
    if (isClosing(code)) depth--;
    at++;
  }
  return undefined;
};

/**
 * Refuses a text that parsing would change. The caller must have checked that the text is well-formed JSON. Of several
 * problems, the one that comes first in `CONTENT_STATUSES` is reported.
 */
export const refuseLossy = (text: string): Refused<ContentStatus> | undefined => {
  let worst: Refused<ContentStatus> | undefined;
  const report = (status: ContentStatus, at: number, expected: string, came: string): void => {
    if (worst !== undefined && rank(worst.status) <= rank(status)) return;
    worst = refused(status, `at character ${at}: expected ${expected}, came ${clip(came)}`);
  };

  /** A stack with the keys seen in each open object. The set of an array stays empty. */
  const openKeys: Set<string>[] = [];
  let at = 0;
  while (at < text.length) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      const end = stringEnd(text, at);
      const literal = text.slice(at, end);
      const decoded = literal.includes('\\') ? String(JSON.parse(literal)) : literal.slice(1, -1);
      if (hasLoneSurrogate(decoded)) report('surrogate_lone', at, 'pairs of surrogates', literal);
      if (isFollowedByColon(text, end)) {
        const keys = openKeys.at(-1);
        if (keys?.has(decoded)) report('key_duplicate', at, 'every key once', literal);
        keys?.add(decoded);
      }
      at = end;
      continue;
    }
    if (isNumeric(code)) {
      const literal = text.slice(at, numberEnd(text, at));
      if (isRounded(literal)) report('number_unsafe', at, 'integers up to 2^53-1', literal);
      at += literal.length;
      continue;
    }
    if (isOpening(code)) openKeys.push(new Set());
    if (isClosing(code)) openKeys.pop();
    at++;
  }
  return worst;
};

const rank = (status: ContentStatus): number => CONTENT_STATUSES.indexOf(status);

// A regular expression would keep backtracking state for each character of a string of 1 MiB, so this is a loop.
const stringEnd = (text: string, start: number): number => {
  let at = start + 1;
  while (at < text.length) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) return at + 1;
    at += code === BACKSLASH ? 2 : 1;
  }
  return text.length;
};

/** In well-formed JSON a string is followed by a colon exactly when it is a key. */
const isFollowedByColon = (text: string, start: number): boolean => {
  let at = start;
  while (at < text.length && ' \t\n\r'.includes(text.charAt(at))) at++;
  return text[at] === ':';
};

/** Whether a number can start with this character: a digit or the minus sign. */
const isNumeric = (code: number): boolean => code === 0x2d || (code >= 0x30 && code <= 0x39);

const numberEnd = (text: string, start: number): number => {
  let at = start + 1;
  while (at < text.length && '0123456789.eE+-'.includes(text.charAt(at))) at++;
  return at;
};

/** Whether a literal is an integer that a double may have rounded, or a number that prints as one. */
const isRounded = (literal: string): boolean => {
  const number = Number(literal);
  if (isUnsafe(number)) return true;
  return !/[.eE]/.test(literal) && !Number.isSafeInteger(number);
};
