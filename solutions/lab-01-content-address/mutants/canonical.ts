/** Mutants of `canonical`. */
import type { Edit } from '#labs/harness/grading/subject.ts';
import { inFile, NO_RESULT, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inContent = inFile('content.ts');

/** Puts another expression in place of the body of `canonical`. */
const writing = (expression: string): readonly Edit[] =>
  inContent('hasCanonicalForm(value) ? write(value) : undefined', expression);

/** A correct test of values, by a learner who does without `hasCanonicalForm`. */
const OWN_TEST = String.raw`function survives(value: Anything): boolean {
  const isWholeText = (text: string): boolean => !/\p{Surrogate}/u.test(text);
  if (typeof value === 'string') return isWholeText(value);
  if (typeof value === 'number') return Math.abs(value) < 2 ** 53;
  if (Array.isArray(value)) return value.every((item) => survives(item));
  if (isPlainObject(value)) {
    return Object.keys(value).every((key) => isWholeText(key) && survives(value[key]));
  }
  return value === null || typeof value === 'boolean';
}`;

/** Lets `canonical` use that test, with these mistakes in it. */
const ownTest = (...mistakes: readonly [find: string, replace: string][]): readonly Edit[] => {
  const test = mistakes.reduce((text, [find, wrong]) => text.replace(find, () => wrong), OWN_TEST);
  return inContent('hasCanonicalForm(value)', `(${test})(value)`);
};

export const canonicalMutants: readonly Mutant[] = [
  {
    name: 'stringify-is-canonical',
    listedAs: ['`JSON.stringify` is'],
    misconception: 'JSON.stringify gives the canonical form.',
    edits: writing('JSON.stringify(value)'),
    killedBy: '01.1',
    diagnosis: 'order-changes-the-text',
  },
  {
    name: 'key-list',
    listedAs: ['A list of keys'],
    misconception: 'The second argument of JSON.stringify puts the keys in order.',
    edits: writing('JSON.stringify(value, Object.keys(value ?? {}).sort())'),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'sorts-lists',
    misconception: 'Order must not matter, so I sort lists as well.',
    edits: inContent(
      "value.map((item) => write(item)).join(',')",
      "value.map((item) => write(item)).sort().join(',')",
    ),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'sorts-the-top',
    listedAs: ['Sorting the outer'],
    misconception: 'An object with sorted keys has sorted keys at every depth.',
    edits: inContent('${write(value[key])}', '${JSON.stringify(value[key])}'),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'sorted-copy',
    listedAs: ['A new object'],
    misconception:
      'If I put the keys into a new object in order, JSON.stringify writes them in order.',
    edits: inContent(
      "return `{${keys.map((key) => `${JSON.stringify(key)}:${write(value[key])}`).join(',')}}`;",
      'return JSON.stringify(Object.fromEntries(keys.map((key) => [key, JSON.parse(write(value[key]))])));',
    ),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
    isSlip: true,
  },
  {
    name: 'sorts-entries',
    misconception: 'Object.entries(value).sort() sorts by key.',
    edits: inContent(
      'Object.keys(value).sort();',
      'Object.entries(value).sort().map(([key]) => key);',
    ),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'alphabetical',
    listedAs: ['Words are sorted'],
    misconception: 'Words are sorted with localeCompare.',
    edits: inContent('.sort();', '.sort((left, right) => left.localeCompare(right));'),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
    isSlip: true,
  },
  {
    name: 'code-points',
    misconception: 'Characters are sorted by their Unicode numbers, as Python does it.',
    edits: inContent(
      '.sort();',
      '.sort((left, right) => Buffer.compare(Buffer.from(left), Buffer.from(right)));',
    ),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'quotes-by-hand',
    listedAs: ['A string is its'],
    misconception: 'A string is its letters between quotes.',
    edits: inContent(
      'return JSON.stringify(value);',
      'return typeof value === \'string\' ? `"${value}"` : JSON.stringify(value);',
    ),
    killedBy: '01.4',
    diagnosis: 'text-is-no-json',
    isSlip: true,
  },
  {
    name: 'keys-by-hand',
    misconception: 'Keys are names, and names need no escapes.',
    edits: inContent('${JSON.stringify(key)}:', '"${key}":'),
    killedBy: '01.4',
    diagnosis: 'text-is-no-json',
    isSlip: true,
  },
  {
    name: 'leaves-out-null',
    misconception: 'null means that nothing is there, so the key can go.',
    edits: inContent(
      'Object.keys(value).sort();',
      'Object.keys(value).filter((key) => value[key] !== null).sort();',
    ),
    killedBy: '01.4',
    isSlip: true,
    diagnosis: 'reads-back-as-another',
  },
  {
    name: 'spaces-for-people',
    misconception: 'A space after the colon does no harm, and people can read it.',
    edits: inContent('${JSON.stringify(key)}:$', '${JSON.stringify(key)}: $'),
    killedBy: '01.4',
    diagnosis: 'white-space',
    isSlip: true,
  },
  {
    name: 'null-has-keys',
    misconception: 'Whatever has the type object has keys.',
    edits: inContent('if (!isPlainObject(value)) return', "if (typeof value !== 'object') return"),
    killedBy: '01.4',
    isSlip: true,
    diagnosis: NO_RESULT,
  },
  {
    name: 'normalizes',
    listedAs: ['Strings that look'],
    misconception: 'Letters that look alike should be alike, so I normalize to be safe.',
    edits: inContent(
      'return JSON.stringify(value);',
      "return JSON.stringify(value).normalize('NFC');",
    ),
    killedBy: '01.4',
    diagnosis: 'reads-back-as-another',
  },
  {
    name: 'escapes-quotes-only',
    misconception: 'Only quotes and backslashes need an escape.',
    edits: inContent(
      'return JSON.stringify(value);',
      String.raw`return typeof value === 'string' ? '"' + value.replace(/["\\]/g, '\\$&') + '"' : JSON.stringify(value);`,
    ),
    killedBy: '01.4',
    diagnosis: 'text-is-no-json',
  },
  {
    name: 'two-decimals',
    misconception: 'Hours have two decimals, and more is noise.',
    edits: inContent(
      'return JSON.stringify(value);',
      "return JSON.stringify(typeof value === 'number' ? Number(value.toFixed(2)) : value);",
    ),
    killedBy: '01.4',
    diagnosis: 'reads-back-as-another',
  },
  {
    name: 'ascii-only',
    misconception: 'JSON for the network should be ASCII, as Python writes it.',
    edits: inContent(
      'return JSON.stringify(value);',
      String.raw`return JSON.stringify(value).replace(/[^ -~]/g, (sign) => '\\u' + sign.charCodeAt(0).toString(16).padStart(4, '0'));`,
    ),
    killedBy: '01.4',
    diagnosis: 'spelled-otherwise',
  },
  {
    name: 'index-is-depth',
    listedAs: ['`value.map(canonical)`'],
    misconception: 'map calls my function with the item, and with nothing else.',
    edits: ownTest(
      [
        'survives(value: Anything): boolean {',
        'survives(value: Anything, depth = 0): boolean { if (depth > 32) return false;',
      ],
      ['value.every((item) => survives(item))', 'value.every(survives)'],
    ),
    killedBy: '01.4',
    diagnosis: 'refuses-a-plain-value',
    isSlip: true,
  },
  {
    name: 'one-place-is-enough',
    misconception: 'An object that I have seen before is a cycle.',
    edits: ownTest(
      [
        'survives(value: Anything): boolean {',
        'survives(value: Anything, seen = new Set()): boolean { if (seen.has(value)) return false; if (Array.isArray(value)) seen.add(value);',
      ],
      ['value.every((item) => survives(item))', 'value.every((item) => survives(item, seen))'],
      ['survives(value[key])', 'survives(value[key], seen)'],
    ),
    killedBy: '01.4',
    diagnosis: 'refuses-a-plain-value',
  },
  {
    name: 'refuses-nothing',
    misconception: 'Every value can be written as JSON.',
    edits: writing('write(value)'),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'leaves-out-undefined',
    listedAs: ['A key without'],
    misconception: 'A key without a value can be left out.',
    edits: [
      ...ownTest([
        "return value === null || typeof value === 'boolean';",
        "return value === null || typeof value === 'boolean' || value === undefined;",
      ]),
      ...inContent(
        'Object.keys(value).sort();',
        'Object.keys(value).filter((key) => value[key] !== undefined).sort();',
      ),
    ],
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'any-object',
    misconception: 'An object is an object: its keys say what is in it.',
    edits: [
      ...ownTest([
        '  if (isPlainObject(value)) {',
        "  if (typeof value === 'object' && value !== null) {",
      ]),
      ...inContent(
        'if (!isPlainObject(value)) return',
        "if (typeof value !== 'object' || value === null) return",
      ),
    ],
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
    remark: 'exotic-value',
  },
  {
    name: 'lists-what-is-odd',
    misconception: 'Only Map, Set, Date and bytes are special, so I refuse these.',
    edits: [
      ...ownTest([
        '  if (isPlainObject(value)) {',
        "  if ([Map, Set, Date, Uint8Array].some((odd) => value instanceof odd)) return false; if (typeof value === 'object' && value !== null) {",
      ]),
      ...inContent(
        'if (!isPlainObject(value)) return',
        "if (typeof value !== 'object' || value === null) return",
      ),
    ],
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
    remark: 'exotic-value',
  },
  {
    name: 'first-halves-only',
    misconception: 'A string can only be cut at its end.',
    edits: ownTest([
      'return isWholeText(value);',
      String.raw`return !/[\ud800-\udbff]$/.test(value);`,
    ]),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'rounded-is-fine',
    misconception: 'A number that is finite is exact.',
    edits: ownTest(['return Math.abs(value) < 2 ** 53;', 'return Number.isFinite(value);']),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'one-integer-more',
    misconception: '2 ** 53 is the last exact integer.',
    edits: ownTest(['< 2 ** 53', '<= 2 ** 53']),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
    isSlip: true,
  },
  {
    name: 'half-an-emoji',
    misconception: 'Every string can be sent.',
    edits: ownTest(['return isWholeText(value);', 'return true;']),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'keys-unchecked',
    misconception: 'Only values can be odd; keys are names.',
    edits: ownTest(['isWholeText(key) && ', '']),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
    isSlip: true,
  },
  {
    name: 'undefined-in-the-string',
    misconception: 'A part that was refused shows as the word undefined.',
    edits: writing(
      "hasCanonicalForm(value) && !write(value).includes('undefined') ? write(value) : undefined",
    ),
    killedBy: '01.4',
    diagnosis: 'refuses-a-plain-value',
  },
  {
    name: 'remembers-objects',
    misconception: 'An object that I have serialized once stays as it is.',
    edits: [
      ...inContent('const write =', 'const known = new Map<unknown, string>(); const write ='),
      ...writing(
        'hasCanonicalForm(value) ? known.get(value) ?? known.set(value, write(value)).get(value) : undefined',
      ),
    ],
    killedBy: '01.6',
    diagnosis: 'depends-on-earlier-calls',
    remark: 'earlier-calls',
  },
];
