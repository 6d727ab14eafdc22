/** Mutants of 01.1 to 01.5: texts of values. */
import type { Edit } from '#labs/harness/grading/subject.ts';
import type { Mutant } from '#labs/harness/matrix/mutant.ts';

const file = 'content.ts';

/** Puts another expression in place of the whole text. */
const writing = (expression: string): readonly Edit[] => [
  { file, find: 'survives(value) ? write(value) : undefined', replace: expression },
];

const edit = (find: string, replace: string): readonly Edit[] => [{ file, find, replace }];

export const texts: readonly Mutant[] = [
  {
    name: 'stringify-is-canonical',
    misconception: 'JSON.stringify gives the text of a value.',
    edits: writing('JSON.stringify(value)'),
    killedBy: '01.1',
    diagnosis: 'order-changes-the-text',
  },
  {
    name: 'key-list',
    misconception: 'The second argument of JSON.stringify puts the keys in order.',
    edits: writing('JSON.stringify(value, Object.keys(value ?? {}).sort())'),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'quotes-by-hand',
    misconception: 'A string is its letters between quotes.',
    edits: edit(
      'return JSON.stringify(value);',
      'return typeof value === \'string\' ? `"${value}"` : JSON.stringify(value);',
    ),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'keys-by-hand',
    misconception: 'Keys are names, and names need no escapes.',
    edits: edit('${JSON.stringify(key)}:', '"${key}":'),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'sorts-lists',
    misconception: 'Order must not matter, so I sort lists as well.',
    edits: edit(
      "value.map((item) => write(item)).join(',')",
      "value.map((item) => write(item)).sort().join(',')",
    ),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'leaves-out-null',
    misconception: 'null means that nothing is there, so the key can go.',
    edits: edit(
      'Object.keys(value).sort();',
      'Object.keys(value).filter((key) => value[key] !== null).sort();',
    ),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'sorts-the-top',
    misconception: 'An object with sorted keys has a sorted text.',
    edits: edit('${write(value[key])}', '${JSON.stringify(value[key])}'),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'sorted-copy',
    misconception:
      'If I put the keys into a new object in order, JSON.stringify writes them in order.',
    edits: edit(
      "return `{${keys.map((key) => `${JSON.stringify(key)}:${write(value[key])}`).join(',')}}`;",
      'return JSON.stringify(Object.fromEntries(keys.map((key) => [key, JSON.parse(write(value[key]))])));',
    ),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'sorts-entries',
    misconception: 'Object.entries(value).sort() sorts by key.',
    edits: edit('Object.keys(value).sort();', 'Object.entries(value).sort().map(([key]) => key);'),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'alphabetical',
    misconception: 'Words are sorted with localeCompare.',
    edits: edit('.sort();', '.sort((left, right) => left.localeCompare(right));'),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'code-points',
    misconception: 'Characters are sorted by their Unicode numbers, as Python does it.',
    edits: edit(
      '.sort();',
      '.sort((left, right) => Buffer.compare(Buffer.from(left), Buffer.from(right)));',
    ),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'spaces-for-people',
    misconception: 'A space after the colon does no harm, and people can read it.',
    edits: edit('${JSON.stringify(key)}:$', '${JSON.stringify(key)}: $'),
    killedBy: '01.3',
    diagnosis: 'white-space',
  },
  {
    name: 'normalizes',
    misconception: 'Letters that look alike should be alike, so I normalize to be safe.',
    edits: edit('return JSON.stringify(value);', "return JSON.stringify(value).normalize('NFC');"),
    killedBy: '01.4',
    diagnosis: 'reads-back-as-another',
  },
  {
    name: 'escapes-quotes-only',
    misconception: 'Only quotes and backslashes need an escape.',
    edits: edit(
      'return JSON.stringify(value);',
      String.raw`return typeof value === 'string' ? '"' + value.replace(/["\\]/g, '\\$&') + '"' : JSON.stringify(value);`,
    ),
    killedBy: '01.4',
    diagnosis: 'text-is-no-json',
  },
  {
    name: 'two-decimals',
    misconception: 'Hours have two decimals, and more is noise.',
    edits: edit(
      'return JSON.stringify(value);',
      "return JSON.stringify(typeof value === 'number' ? Number(value.toFixed(2)) : value);",
    ),
    killedBy: '01.4',
    diagnosis: 'reads-back-as-another',
  },
  {
    name: 'ascii-only',
    misconception: 'A text for the network should be ASCII, as Python writes it.',
    edits: edit(
      'return JSON.stringify(value);',
      String.raw`return JSON.stringify(value).replace(/[^ -~]/g, (sign) => '\\u' + sign.charCodeAt(0).toString(16).padStart(4, '0'));`,
    ),
    killedBy: '01.4',
    diagnosis: 'spelled-otherwise',
  },
  {
    name: 'index-is-depth',
    misconception: 'map calls my function with the item, and with nothing else.',
    edits: [
      ...edit(
        'const survives = (value: Anything): boolean => {',
        'const survives = (value: Anything, depth = 0): boolean => { if (depth > 32) return false;',
      ),
      ...edit('value.every((item) => survives(item))', 'value.every(survives)'),
    ],
    killedBy: '01.4',
    diagnosis: 'refuses-a-plain-value',
  },
  {
    name: 'one-place-is-enough',
    misconception: 'An object that I have seen before is a circle.',
    edits: [
      ...edit(
        'const survives = (value: Anything): boolean => {',
        'const survives = (value: Anything, seen = new Set()): boolean => { if (seen.has(value)) return false; if (Array.isArray(value)) seen.add(value);',
      ),
      ...edit(
        'value.every((item) => survives(item))',
        'value.every((item) => survives(item, seen))',
      ),
      ...edit('survives(value[key])', 'survives(value[key], seen)'),
    ],
    killedBy: '01.4',
    diagnosis: 'refuses-a-plain-value',
  },
  {
    name: 'leaves-out-undefined',
    misconception: 'A key without a value can be left out.',
    edits: [
      ...edit(
        "return value === null || typeof value === 'boolean';",
        "return value === null || typeof value === 'boolean' || value === undefined;",
      ),
      ...edit(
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
      ...edit(
        '  if (isPlainObject(value)) {',
        "  if (typeof value === 'object' && value !== null) {",
      ),
      ...edit(
        'if (!isPlainObject(value)) return',
        "if (typeof value !== 'object' || value === null) return",
      ),
    ],
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'lists-what-is-odd',
    misconception: 'Only Map, Set, Date and bytes are special, so I refuse these.',
    edits: [
      ...edit(
        '  if (isPlainObject(value)) {',
        "  if ([Map, Set, Date, Uint8Array].some((odd) => value instanceof odd)) return false; if (typeof value === 'object' && value !== null) {",
      ),
      ...edit(
        'if (!isPlainObject(value)) return',
        "if (typeof value !== 'object' || value === null) return",
      ),
    ],
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'first-halves-only',
    misconception: 'A text can only be cut at its end.',
    edits: edit('return isWholeText(value);', String.raw`return !/[\ud800-\udbff]$/.test(value);`),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'rounded-is-fine',
    misconception: 'A number that is finite is exact.',
    edits: edit('return Math.abs(value) < 2 ** 53;', 'return Number.isFinite(value);'),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'half-an-emoji',
    misconception: 'Every string can be sent.',
    edits: edit('return isWholeText(value);', 'return true;'),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'keys-unchecked',
    misconception: 'Only values can be odd; keys are names.',
    edits: edit('isWholeText(key) && ', ''),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
];
