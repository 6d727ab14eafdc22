/**
 * No function calls itself: what is still to be written lies on a stack. `read` takes the lenient way of the hint,
 * and so meets the goal of 01.7.
 */
import type { Json } from '#contracts/identifiers.ts';
import { isPlainObject, type Anything } from '#given/lab-01-content-address';

/** A piece of syntax, such as a comma. */
class Piece {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

const isLeaf = (value: Anything): boolean => {
  if (typeof value === 'number') return Number.isFinite(value) && Math.abs(value) < 2 ** 53;
  if (typeof value === 'string') return !/\p{Surrogate}/u.test(value);
  return value === null || value === true || value === false;
};

export const canonical = (whole: Anything): string | undefined => {
  const left: Anything[] = [whole];
  let text = '';
  while (left.length > 0) {
    const next = left.pop();
    if (next instanceof Piece) text += next.text;
    else if (isLeaf(next)) text += JSON.stringify(next);
    else if (Array.isArray(next)) {
      const items = next.flatMap((item, index) => (index > 0 ? [new Piece(','), item] : [item]));
      left.push(new Piece(']'), ...items.toReversed(), new Piece('['));
    } else if (isPlainObject(next)) {
      const keys = Object.keys(next).sort();
      const members = keys.flatMap((key, index) => [
        new Piece(index > 0 ? ',' : ''),
        key,
        new Piece(':'),
        next[key],
      ]);
      left.push(new Piece('}'), ...members.toReversed(), new Piece('{'));
    } else return undefined;
  }
  return text;
};

export const nameOf = (
  { id: _id, signature: _signature, ...named }: Anything,
  sha256: (text: string) => string,
): string | undefined => {
  const text = canonical(named);
  return text === undefined ? undefined : sha256(text);
};

const TOKEN = /"(?:[^"\\]|\\.)*"|[{}[\]:]/g;

/** Whether a key comes twice in one object. */
const isAmbiguous = (text: string): boolean => {
  const open: Set<string>[] = [];
  const tokens = text.match(TOKEN) ?? [];
  return tokens.some((token, index) => {
    if (token === '{' || token === '[') open.push(new Set());
    if (token === '}' || token === ']') open.pop();
    if (!token.startsWith('"') || tokens[index + 1] !== ':') return false;
    const [keys, key] = [open.at(-1)!, JSON.parse(token) as string];
    const isAgain = keys.has(key);
    keys.add(key);
    return isAgain;
  });
};

// The lenient way: refuse what canonical refuses, then scan the strings and brackets of the input, collect the parsed
// keys of each object, and refuse a key that comes again.
export const read = (text: string): Json | undefined => {
  let value: Json;
  try {
    value = JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
  return isAmbiguous(text) || canonical(value) === undefined ? undefined : value;
};
