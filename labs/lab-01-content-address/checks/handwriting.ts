/**
 * Models JSON texts as people and other programs write them, and the values that different parsers read from them.
 * Check 01.7 (content addressing) uses this to recognise ambiguous inputs.
 *
 * RFC 8259 leaves open what a parser does with equal keys (section 4), with numbers that are too large for it (section
 * 6) and with a lone surrogate (section 8.2). So correct parsers can read different values from one text.
 */
import type { Random } from '#reference/sim/random.ts';
import { halvesOf, shorterStrings } from './values.ts';

/** A literal such as `5.0` or `"ben"`, a list, or members in the order in which they were written. */
export type Writing =
  | string
  | { readonly items: readonly Writing[] }
  | { readonly members: readonly (readonly [key: string, value: Writing])[] };

/** A parser that does one thing in another way than JavaScript. */
interface Parser {
  readonly does: string;
  readonly javascript: string;
  readonly isFirstKept?: true;
  readonly isExact?: true;
  readonly isRepaired?: true;
}

const JAVASCRIPT = { does: '', javascript: '' };
const PARSERS: readonly Parser[] = [
  {
    does: 'keeps the first',
    javascript: 'keeps the last of two equal keys',
    isFirstKept: true,
  },
  { does: 'keeps them exactly', javascript: 'rounds large numbers', isExact: true },
  {
    does: 'replaces it',
    javascript: 'keeps a lone surrogate',
    isRepaired: true,
  },
];

const readLiteral = (literal: string, { isExact, isRepaired }: Parser): string => {
  const value: unknown = JSON.parse(literal);
  if (typeof value === 'string' && isRepaired) return JSON.stringify(Buffer.from(value).toString());
  if (typeof value !== 'number') return JSON.stringify(value);
  const isRounded = (/^-?\d+$/.test(literal) && value !== 0) || !Number.isFinite(value);
  return isExact && isRounded ? literal : String(value);
};

/** Returns the value that a parser reads, as a string with sorted keys, so that equal strings mean equal values. */
const readBy = (writing: Writing, parser: Parser): string => {
  if (typeof writing === 'string') return readLiteral(writing, parser);
  if ('items' in writing) return `[${writing.items.map((item) => readBy(item, parser)).join(',')}]`;
  const members = writing.members.map(
    ([key, value]) => [JSON.parse(key) as string, value] as const,
  );
  // In a Map, the last of two equal keys stays.
  const kept = new Map(parser.isFirstKept ? members.toReversed() : members);
  const texts = [...kept.keys()]
    .sort()
    .map((key) => `${JSON.stringify(key)}:${readBy(kept.get(key)!, parser)}`);
  return `{${texts.join(',')}}`;
};

/** What JavaScript gets from an input, and which parser gets something else, if one does. */
export interface Reading {
  readonly value: string;
  readonly other?: Pick<Parser, 'does' | 'javascript'> & { readonly value: string };
}

export const readingOf = (writing: Writing): Reading => {
  const value = readBy(writing, JAVASCRIPT);
  const others = PARSERS.map((parser) => ({ ...parser, value: readBy(writing, parser) }));
  const other = others.find((each) => each.value !== value);
  return { value, ...(other && { other }) };
};

/** How somebody lays out JSON: on one line, with spaces, or indented. */
export type Hand = 'tight' | 'spaced' | 'indented';

export const write = (writing: Writing, hand: Hand, indent = ''): string => {
  if (typeof writing === 'string') return writing;
  const colon = hand === 'tight' ? ':' : ': ';
  const inner = `${indent}  `;
  const parts =
    'items' in writing
      ? writing.items.map((item) => write(item, hand, inner))
      : writing.members.map(([key, value]) => key + colon + write(value, hand, inner));
  const [open, close] = 'items' in writing ? '[]' : '{}';
  if (hand === 'indented' && parts.length > 0) {
    return `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${indent}${close}`;
  }
  return open + parts.join(hand === 'tight' ? ',' : ', ') + close;
};

/** Takes valid JSON apart, and keeps duplicate keys and the spelling of literals. */
export const writingOf = (json: string): Writing => {
  const tokens = json.match(/"(?:[^"\\]|\\.)*"|[{}[\]]|[^\s,:{}[\]]+/g)!.values();
  const next = (): string => tokens.next().value!;
  const from = (token: string): Writing => {
    if (token === '[') {
      const items: Writing[] = [];
      for (let first = next(); first !== ']'; first = next()) items.push(from(first));
      return { items };
    }
    if (token !== '{') return token;
    const members: [string, Writing][] = [];
    for (let key = next(); key !== '}'; key = next()) members.push([key, from(next())]);
    return { members };
  };
  return from(next());
};

/** Returns shorter lists: each half of a long list, and then the list with one item removed, for each item. */
const fewer = <Item>(items: readonly Item[]): readonly (readonly Item[])[] => [
  ...halvesOf(items),
  ...items.map((_, index) => items.toSpliced(index, 1)),
];

/** Smaller writings: each part alone, fewer parts, a plain number in place of a part, and shorter strings. */
export const smallerWritings = (writing: Writing): readonly Writing[] => {
  if (typeof writing === 'string') {
    const strings = writing.startsWith('"') ? shorterStrings(JSON.parse(writing) as string) : [];
    return strings.map((text) => JSON.stringify(text));
  }
  if ('items' in writing) {
    const lists = fewer(writing.items).map((items) => ({ items }));
    return [...(writing.items.length > 10 ? [] : writing.items), ...lists];
  }
  const { members } = writing;
  const plainer = members.flatMap(([key, value], index) =>
    typeof value === 'string' ? [] : [members.with(index, [key, '1'])],
  );
  const objects = [...fewer(members), ...plainer].map((each) => ({ members: each }));
  return [...members.map(([, value]) => value), ...objects];
};

const KEYS = ['"from"', '"hours"', '"memo"', '"to"'];
const LITERALS = [
  '5',
  '5.0',
  '500',
  '0.5',
  '5e2',
  '"ben"',
  '"roof"',
  '""',
  String.raw`"\u0022:"`,
  'true',
  'null',
];
/** Large integers. The first is the largest one that all parsers agree on. */
const LARGE = ['9007199254740991', '9007199254740992', '9007199254740993', '-9007199254740995'];

/** A small object that may have equal keys and large integers in it. */
export const drawWriting = (random: Random, depth = 2): Writing => {
  if (depth === 0) return random.next() < 0.12 ? random.pick(LARGE) : random.pick(LITERALS);
  const part = (): Writing => drawWriting(random, random.next() < 0.7 ? 0 : depth - 1);
  const members = random
    .shuffle(KEYS)
    .slice(0, 1 + random.integer(3))
    .map((key) => [key, part()] as const);
  const [again] = members;
  const isTwice = random.next() < 0.35;
  // The repeated key may be spelled with an escape, so that a search for its letters does not find it.
  const spelled = random.next() < 0.3 ? again![0].replace('o', String.raw`\u006f`) : again![0];
  const all = isTwice ? [...members, [spelled, part()] as const] : members;
  return random.next() < 0.15 ? { items: [{ members: all }] } : { members: all };
};
