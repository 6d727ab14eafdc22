/** Checks 01.1 to 01.4 (content addressing): the learner's `canonical` gives each JSON value its canonical form. */
import { check, type Check, type Finding, type Parts, type TraceLine } from '#checkpoint';
import type { Json } from '#contracts/identifiers.ts';
import type { Random } from '#reference/sim/random.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { contentOf, given, type Given } from '../parts.ts';
import {
  judgeNoText,
  judgeOrder,
  judgeSpelling,
  judgeValue,
  shown,
  shownGiven,
  textOf,
} from './texts.ts';
import {
  AWKWARD_VALUES,
  drawFlat,
  drawKeys,
  drawPlain,
  drawValue,
  LARGE_VALUES,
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
  named('value 1', () => canonicalOf(parts, JSON.parse(left))),
  named('value 2', () => canonicalOf(parts, JSON.parse(right))),
];

/** Returns a finding if `canonical` gave no string for one of the two values. */
const judgeBoth = (pair: Pair, texts: Texts): Finding | undefined => {
  const index = texts.findIndex(({ text }) => text === undefined);
  if (index < 0) return undefined;
  return { ...judgeNoText(pair[index]!, texts[index]!)!, call: `value ${index + 1}` };
};

/** Returns the lines of a replay: the learner's string for each value, and the correct one. */
const describePair = (pair: Pair, texts: Texts): readonly TraceLine[] =>
  pair.flatMap((typed, index) => [
    { text: `canonical of ${shown(typed)}` },
    { text: `  gives ${shownGiven(texts[index]!)}` },
    { text: `  other nodes give ${shown(textOf(typed))}` },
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
      headline: 'One value has two serializations',
      input: pairText(pair),
      saw: `${shownGiven(first)}\n${shownGiven(second)}`,
      expected: 'one string for both',
      because:
        'the objects differ only in the order of their keys, and two strings would give them two hashes',
    };
  },
  smaller: smallerPairs,
  inputText: pairText,
  describe: describePair,
  proves: (tried) => `${tried} objects, each with its keys in two orders`,
});

// --- 01.2 -------------------------------------------------------------------------------------------

/** Pairs in which a careless serialization loses something, the most frequent first. Odd values belong to 01.4. */
const DIFFERENT: readonly Pair[] = [
  [
    '{"kind":"pay","body":{"to":"ben","hours":5}}',
    '{"kind":"pay","body":{"to":"ben","hours":500}}',
  ],
  ['{"hours":[1,2]}', '{"hours":[2,1]}'],
  ['{"lines":[{"hours":5}]}', '{"lines":[{"hours":500}]}'],
  ['{"hours":5}', '{"hours":"5"}'],
  ['[[1],2]', '[1,[2]]'],
];

/** Returns a copy of the value in which one random leaf is changed. */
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
      headline: 'Two different values have one serialization, and so one hash',
      input: pairText(pair),
      saw: `both become ${shownGiven(first)}`,
      expected: 'two different strings',
      because: 'nodes compare hashes: one that stores the first value takes the second for a copy',
    };
  },
  smaller: (pair) => smallerPairs(pair).filter(([left, right]) => textOf(left) !== textOf(right)),
  inputText: pairText,
  describe: describePair,
  proves: (tried) => `${tried} pairs of values that differ in one place`,
});

// --- 01.3 and 01.4 ----------------------------------------------------------------------------------

/** In these values, `from` and `to` are the same list or object, which is no cycle. */
const SHARED_LISTS = ['{"from":["ann"],"to":["ann"]}', '{"from":[],"to":[]}'];
const SHARED_OBJECTS = ['{"from":{"hours":5},"to":{"hours":5}}', '{"from":{},"to":{}}'];
const isShared = (typed: string): boolean => [...SHARED_LISTS, ...SHARED_OBJECTS].includes(typed);

const valueOf = (typed: string): unknown => {
  const value = JSON.parse(typed) as { from: unknown; to: unknown };
  if (isShared(typed)) value.to = value.from;
  return value;
};

const valueText = (typed: string): string =>
  shown(typed) + (isShared(typed) ? ', where value.from === value.to' : '');

const ORDINARY: readonly string[] = [
  '{"kind":"pay","body":{"to":"ben","hours":5}}',
  '{"lines":[{"to":"ben","hours":5}]}',
];

const AWKWARD = [...AWKWARD_VALUES, ...LARGE_VALUES].map((value) => JSON.stringify(value));

const KEY_ORDERS: readonly string[] = [
  ...ORDINARY,
  '{"9":"ann","10":"ben"}',
  '{"to":"ben","Zone":3}',
  '{"z":1,"\u00e9":2}',
  '{"hours":5,"hour":4,"":3}',
  '{"to-do":1,"to":2,"to_do":3}',
  // Code that sorts whole entries, and not keys, compares "to,1" with "to do,2".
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

/**
 * Checks the order of the keys. If an unusual value is refused or changed, the order cannot be judged, and 01.4 reports
 * that mistake.
 */
const keysCheck = check<string, Given>({
  id: '01.3',
  law: 'Keys stand in the order of their UTF-16 code units, at every depth',
  points: 12,
  place,
  inputs: ({ random }) => [
    ...KEY_ORDERS,
    ...Array.from({ length: 40 }, () => drawKeyOrder(random)),
    ...[...EXACT, ...AWKWARD].filter((typed) => typed.split('":').length > 2),
  ],
  observe: (parts, typed) => canonicalOf(parts, JSON.parse(typed)),
  judge: (typed, saw) => judgeValue(typed, saw) ?? judgeOrder(typed, saw),
  causes: ({ input, finding }) =>
    ORDINARY.includes(input) || finding?.diagnosis === 'keys-out-of-order'
      ? []
      : [{ check: '01.4' }],
  smaller: smallerThan,
  inputText: shown,
  proves: (tried) =>
    `${tried} objects with keys such as "10" and "9", "Z" and "a", accents and emoji`,
});

/** Values that somebody might tidy up. */
const EXACT: readonly string[] = [
  String.raw`{"memo":"a \"new\" roof"}`,
  String.raw`{"memo":"roof\ndoor"}`,
  String.raw`{"a \"new\" key":5}`,
  '{"memo":null}',
  '{"memo":" roof "}',
  '{"hours":0.30000000000000004}',
  '{"hours":-0}',
  '{"memo":"Jos\u00e9"}',
  '{"memo":"Jose\u0301"}',
  '{"memo":"caf\u00e9 \u{1f600}"}',
  // These keys have a special meaning in JavaScript.
  '{"__proto__":{"hours":5}}',
  '{"constructor":1,"hasOwnProperty":2,"length":3,"toJSON":4}',
  ...SHARED_LISTS,
  // This list is long enough to expose code that mistakes an index for a depth.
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

/** Checks everything about a canonical form except the order of the keys. */
const exactCheck = check<string, Given>({
  id: '01.4',
  law: 'A canonical form is spelled as in RFC 8785, and parses to its value',
  points: 12,
  place,
  inputs: ({ random }) => [
    ...EXACT,
    ...Array.from({ length: 30 }, () => drawNumber(random)),
    ...Array.from({ length: 30 }, () => drawString(random)),
    ...SHARED_OBJECTS,
    ...KEY_ORDERS,
    ...AWKWARD,
    '-0',
    '[-0]',
  ],
  observe: (parts, typed) => canonicalOf(parts, valueOf(typed)),
  judge(typed, saw): Finding | undefined {
    const finding = judgeValue(typed, saw) ?? judgeSpelling(typed, saw);
    return finding && { ...finding, input: valueText(typed) };
  },
  smaller: smallerThan,
  inputText: valueText,
  proves: (tried) => `${tried} values: numbers, escapes, empty values, and letters that look alike`,
});

export const canonicalChecks: readonly Check[] = [
  orderCheck,
  differenceCheck,
  keysCheck,
  exactCheck,
];
