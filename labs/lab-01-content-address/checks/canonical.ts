/** 01.1 to 01.4: the canonical text of JSON values. */
import { check, type Check, type Finding, type Parts, type TraceLine } from '#checkpoint';
import type { Json } from '#contracts/identifiers.ts';
import type { Random } from '#reference/sim/random.ts';
import { contentOf, given, type Given } from '../parts.ts';
import { judgeNoText, judgeText, shown, shownGiven, textOf } from './texts.ts';
import {
  drawFlat,
  drawKeys,
  drawPlain,
  drawValue,
  smallerPairs,
  smallerThan,
  type Pair,
} from './values.ts';

const place = { file: 'content.ts', symbol: 'canonical' };

type Texts = readonly [Given, Given];

const pairText = (pair: Pair): string => pair.map(shown).join('\n');

const canonicalOf = (parts: Parts, value: unknown): Given =>
  given(contentOf(parts).canonical(value));

const observePair = (parts: Parts, [left, right]: Pair): Texts => [
  canonicalOf(parts, JSON.parse(left)),
  canonicalOf(parts, JSON.parse(right)),
];

/** What is wrong if one of the two has no text. */
const judgeBoth = ([left, right]: Pair, [first, second]: Texts): Finding | undefined =>
  judgeNoText(left, first) ?? judgeNoText(right, second);

/** For a replay: the texts as they are, and as they should be. */
const describePair = (pair: Pair, texts: Texts): readonly TraceLine[] =>
  pair.flatMap((typed, index) => [
    { text: `canonical of ${shown(typed)}` },
    { text: `  gives ${shownGiven(texts[index]!)}` },
    { text: `  others give ${shown(textOf(typed))}` },
  ]);

// --- 01.1 -------------------------------------------------------------------------------------------

const drawTwice = (random: Random): Pair => {
  const value = drawFlat(random);
  const keys = Object.keys(value);
  const typed = (order: readonly string[]) =>
    JSON.stringify(Object.fromEntries(order.map((key) => [key, value[key]!])));
  return [typed(keys), typed(random.next() < 0.5 ? keys.toReversed() : random.shuffle(keys))];
};

const orderCheck = check({
  id: '01.1',
  law: 'The canonical form does not depend on the order of the keys',
  points: 10,
  place,
  inputs: ({ random }): readonly Pair[] => [
    ['{"to":"ben","hours":5}', '{"hours":5,"to":"ben"}'],
    ...Array.from({ length: 30 }, () => drawTwice(random)),
  ],
  observe: observePair,
  judge(pair, texts): Finding | undefined {
    const [first, second] = texts;
    if (first.text === second.text) return judgeBoth(pair, texts);
    return {
      diagnosis: 'order-changes-the-text',
      headline: 'One record has two texts, because its keys were written in another order',
      input: pairText(pair),
      saw: `${shownGiven(first)}\n${shownGiven(second)}`,
      expected: 'one text for both',
      because: 'both objects mean the same, and two texts would give them two names',
    };
  },
  smaller: smallerPairs,
  inputText: pairText,
  describe: describePair,
  proves: (tried) => `${tried} objects, each with its keys in two orders`,
});

// --- 01.2 -------------------------------------------------------------------------------------------

/** Pairs in which one idea of a text after another loses something, the most frequent first. */
const DIFFERENT: readonly Pair[] = [
  [
    '{"kind":"pay","body":{"to":"ben","hours":5}}',
    '{"kind":"pay","body":{"to":"ben","hours":500}}',
  ],
  ['{"hours":[1,2]}', '{"hours":[2,1]}'],
  ['{"lines":[{"hours":5}]}', '{"lines":[{"hours":500}]}'],
  ['{"hours":5}', '{"hours":"5"}'],
  ['{"memo":null}', '{"memo":"null"}'],
  ['{"memo":null}', '{}'],
  ['{"lines":[]}', '{"lines":{}}'],
  ['[[1],2]', '[1,[2]]'],
  // Quotes that nobody escapes end a string early, and begin the next key.
  [String.raw`{"memo":"roof\",\"to\":\"ben"}`, '{"memo":"roof","to":"ben"}'],
  [String.raw`{"hours\":5,\"rate":2}`, '{"hours":5,"rate":2}'],
];

/** The same value with another leaf somewhere. */
const changed = (random: Random, value: Json): Json => {
  if (typeof value !== 'object' || value === null || Object.keys(value).length === 0) {
    return value === 5 ? 500 : 5;
  }
  const key = random.pick(Object.keys(value));
  const parts = Object.entries(value).map(([name, part]): [string, Json] => [
    name,
    name === key ? changed(random, part) : part,
  ]);
  return Array.isArray(value) ? parts.map(([, part]) => part) : Object.fromEntries(parts);
};

const drawDifferent = (random: Random): Pair => {
  const value = { kind: drawPlain(random), body: drawValue(random, 3) };
  return [JSON.stringify(value), JSON.stringify(changed(random, value))];
};

const differenceCheck = check({
  id: '01.2',
  law: 'Different values have different canonical forms, at any depth',
  points: 12,
  place,
  inputs: ({ random }) => [
    ...DIFFERENT,
    ...Array.from({ length: 40 }, () => drawDifferent(random)),
  ],
  observe: observePair,
  judge(pair: Pair, texts: Texts): Finding | undefined {
    const [first, second] = texts;
    const missing = judgeBoth(pair, texts);
    if (missing || first.text !== second.text) return missing;
    return {
      diagnosis: 'two-values-one-text',
      headline: 'Two different values share one text, so they get one name',
      input: pairText(pair),
      saw: `both have the text ${shownGiven(first)}`,
      expected: 'two texts',
      because: 'nodes compare names: one that holds the first value takes the second for a copy',
    };
  },
  smaller: (pair) => smallerPairs(pair).filter(([left, right]) => textOf(left) !== textOf(right)),
  inputText: pairText,
  describe: describePair,
  proves: (tried) => `${tried} pairs of values that differ in one place`,
});

// --- 01.3 and 01.4 ----------------------------------------------------------------------------------

/** One list in two places, which is no circle. */
const SHARED = '{"from":["ann"],"to":["ann"]}';

const valueOf = (typed: string): unknown => {
  const value = JSON.parse(typed) as { from: unknown; to: unknown };
  if (typed === SHARED) value.to = value.from;
  return value;
};

/** A check of the text itself: it is the one that RFC 8785 prescribes. */
const textCheck = (
  asked: Pick<Check, 'id' | 'law' | 'points' | 'proves'> & {
    readonly typed: (random: Random) => readonly string[];
  },
): Check => {
  const { typed, ...rest } = asked;
  return check({
    ...rest,
    place,
    inputs: ({ random }) => typed(random),
    observe: (parts, each: string) => canonicalOf(parts, valueOf(each)),
    judge(each: string, saw: Given): Finding | undefined {
      const finding = judgeText(each, saw);
      const because =
        'both lists are one object here: that is no circle, and the text has it twice';
      return finding && each === SHARED ? { ...finding, because } : finding;
    },
    smaller: smallerThan,
    inputText: shown,
  });
};

const KEY_ORDERS: readonly string[] = [
  '{"kind":"pay","body":{"to":"ben","hours":5}}',
  '{"lines":[{"to":"ben","hours":5}]}',
  '{"9":"ann","10":"ben"}',
  '{"to":"ben","Zone":3}',
  '{"z":1,"\u00e9":2}',
  '{"hours":5,"hour":4,"":3}',
  '{"to-do":1,"to":2,"to_do":3}',
  // Entries that are sorted as they are, are compared as "to,1" and "to do,2".
  '{"to":1,"to do":2}',
  // UTF-16 code units: the emoji begins with 0xd83d, which is below 0xfb33.
  '{"\ufb33":1,"\u{1f600}":2}',
  // The keys of the example in RFC 8785, 3.2.3.
  '{"\u20ac":1,"\\r":2,"\ufb33":3,"1":4,"\u{1f600}":5,"\u0080":6,"\u00f6":7}',
];

const drawKeyOrder = (random: Random): string => {
  const object = drawKeys(random);
  return JSON.stringify(random.next() < 0.5 ? object : { body: [object] });
};

const keysCheck = textCheck({
  id: '01.3',
  law: 'Keys stand in the order of their UTF-16 code units, at every depth',
  points: 12,
  typed: (random) => [...KEY_ORDERS, ...Array.from({ length: 40 }, () => drawKeyOrder(random))],
  proves: (tried) =>
    `${tried} objects with keys such as "10" and "9", "Z" and "a", accents and emoji`,
});

/** Values that somebody might tidy up. */
const EXACT: readonly string[] = [
  String.raw`{"memo":"a \"new\" roof"}`,
  String.raw`{"memo":"roof\ndoor"}`,
  '{"memo":" roof "}',
  '{"hours":0.30000000000000004}',
  '{"hours":-0}',
  '{"memo":"Jos\u00e9"}',
  '{"memo":"Jose\u0301"}',
  '{"memo":"caf\u00e9 \u{1f600}"}',
  // Names that every object of JavaScript knows already.
  '{"__proto__":{"hours":5}}',
  '{"constructor":1,"hasOwnProperty":2,"length":3,"toJSON":4}',
  SHARED,
  // Long enough to show who takes an index for a depth.
  JSON.stringify(Array.from({ length: 40 }, () => 5)),
  '[]',
  '{}',
  'null',
  '""',
  '9007199254740991',
  // The string of the example in RFC 8785, 3.2.2.
  String.raw`"\u20ac$\u000F\u000aA'\u0042\u0022\u005c\\\"\/"`,
  // Numbers of RFC 8785, appendix B.
  '5e-324',
  '0.0000010',
  '9.999999999999997e-7',
  '333333333.33333325',
  '-0.0000033333333333333333',
  '1424953923781206.2',
];

/** A number below 2^53 of any magnitude: half of all doubles are tiny. */
const drawNumber = (random: Random): string => {
  const magnitude = random.next() * 10 ** (random.integer(40) - 25);
  return JSON.stringify(random.next() < 0.5 ? magnitude : -magnitude);
};

const CHARACTERS = [
  'a',
  'e\u0301',
  '\u00e9',
  '"',
  '\\',
  '/',
  '\n',
  '\t',
  '\u0000',
  '\u0007',
  '\u007f',
  '\u2028',
  '\uffff',
  '<',
];

const drawString = (random: Random): string =>
  JSON.stringify(Array.from({ length: 4 }, () => random.pick(CHARACTERS)).join(''));

const exactCheck = textCheck({
  id: '01.4',
  law: 'Parsing a canonical form gives the original value back',
  points: 12,
  typed: (random) => [
    ...EXACT,
    ...Array.from({ length: 30 }, () => drawNumber(random)),
    ...Array.from({ length: 30 }, () => drawString(random)),
  ],
  proves: (tried) => `${tried} values: numbers, escapes, and letters that look alike`,
});

export const canonicalChecks: readonly Check[] = [
  orderCheck,
  differenceCheck,
  keysCheck,
  exactCheck,
];
