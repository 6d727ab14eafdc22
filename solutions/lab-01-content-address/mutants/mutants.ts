/** Mutants of lab 01: what people write who have misunderstood something, as edits of the solution. */
import type { Edit } from '#labs/harness/grading/subject.ts';
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inContent = inFile('content.ts');
const inAnswers = inFile('answers.ts');

/** Puts another expression in place of the whole text. */
const writing = (expression: string): readonly Edit[] =>
  inContent('survives(value) ? write(value) : undefined', expression);

const strip = 'const { id: _id, signature: _signature, ...named } = record;';

const accepts = 'return canonical(value) === text ? value : undefined;';

export const mutants: readonly Mutant[] = [
  // 01.1 to 01.5: texts of values.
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
    edits: inContent(
      'return JSON.stringify(value);',
      'return typeof value === \'string\' ? `"${value}"` : JSON.stringify(value);',
    ),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'keys-by-hand',
    misconception: 'Keys are names, and names need no escapes.',
    edits: inContent('${JSON.stringify(key)}:', '"${key}":'),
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
    name: 'leaves-out-null',
    misconception: 'null means that nothing is there, so the key can go.',
    edits: inContent(
      'Object.keys(value).sort();',
      'Object.keys(value).filter((key) => value[key] !== null).sort();',
    ),
    killedBy: '01.2',
    diagnosis: 'two-values-one-text',
  },
  {
    name: 'sorts-the-top',
    misconception: 'An object with sorted keys has a sorted text.',
    edits: inContent('${write(value[key])}', '${JSON.stringify(value[key])}'),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
  },
  {
    name: 'sorted-copy',
    misconception:
      'If I put the keys into a new object in order, JSON.stringify writes them in order.',
    edits: inContent(
      "return `{${keys.map((key) => `${JSON.stringify(key)}:${write(value[key])}`).join(',')}}`;",
      'return JSON.stringify(Object.fromEntries(keys.map((key) => [key, JSON.parse(write(value[key]))])));',
    ),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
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
    misconception: 'Words are sorted with localeCompare.',
    edits: inContent('.sort();', '.sort((left, right) => left.localeCompare(right));'),
    killedBy: '01.3',
    diagnosis: 'keys-out-of-order',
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
    name: 'spaces-for-people',
    misconception: 'A space after the colon does no harm, and people can read it.',
    edits: inContent('${JSON.stringify(key)}:$', '${JSON.stringify(key)}: $'),
    killedBy: '01.3',
    diagnosis: 'white-space',
  },
  {
    name: 'normalizes',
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
    misconception: 'A text for the network should be ASCII, as Python writes it.',
    edits: inContent(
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
      ...inContent(
        'const survives = (value: Anything): boolean => {',
        'const survives = (value: Anything, depth = 0): boolean => { if (depth > 32) return false;',
      ),
      ...inContent('value.every((item) => survives(item))', 'value.every(survives)'),
    ],
    killedBy: '01.4',
    diagnosis: 'refuses-a-plain-value',
  },
  {
    name: 'one-place-is-enough',
    misconception: 'An object that I have seen before is a circle.',
    edits: [
      ...inContent(
        'const survives = (value: Anything): boolean => {',
        'const survives = (value: Anything, seen = new Set()): boolean => { if (seen.has(value)) return false; if (Array.isArray(value)) seen.add(value);',
      ),
      ...inContent(
        'value.every((item) => survives(item))',
        'value.every((item) => survives(item, seen))',
      ),
      ...inContent('survives(value[key])', 'survives(value[key], seen)'),
    ],
    killedBy: '01.4',
    diagnosis: 'refuses-a-plain-value',
  },
  {
    name: 'leaves-out-undefined',
    misconception: 'A key without a value can be left out.',
    edits: [
      ...inContent(
        "return value === null || typeof value === 'boolean';",
        "return value === null || typeof value === 'boolean' || value === undefined;",
      ),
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
      ...inContent(
        '  if (isPlainObject(value)) {',
        "  if (typeof value === 'object' && value !== null) {",
      ),
      ...inContent(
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
      ...inContent(
        '  if (isPlainObject(value)) {',
        "  if ([Map, Set, Date, Uint8Array].some((odd) => value instanceof odd)) return false; if (typeof value === 'object' && value !== null) {",
      ),
      ...inContent(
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
    edits: inContent(
      'return isWholeText(value);',
      String.raw`return !/[\ud800-\udbff]$/.test(value);`,
    ),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'rounded-is-fine',
    misconception: 'A number that is finite is exact.',
    edits: inContent('return Math.abs(value) < 2 ** 53;', 'return Number.isFinite(value);'),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'half-an-emoji',
    misconception: 'Every string can be sent.',
    edits: inContent('return isWholeText(value);', 'return true;'),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },
  {
    name: 'keys-unchecked',
    misconception: 'Only values can be odd; keys are names.',
    edits: inContent('isWholeText(key) && ', ''),
    killedBy: '01.5',
    diagnosis: 'text-for-what-is-lost',
  },

  // 01.6: names of records.
  {
    name: 'hashes-the-record',
    misconception: 'The name of a record is the hash of all of it.',
    edits: inContent(strip, 'const named = record;'),
    killedBy: '01.6',
    diagnosis: 'names-itself',
  },
  {
    name: 'names-the-signature',
    misconception: 'A signature belongs to a record, so its name covers it.',
    edits: inContent(strip, 'const { id: _id, ...named } = record;'),
    killedBy: '01.6',
    diagnosis: 'names-itself',
  },
  {
    name: 'no-id-anywhere',
    misconception: 'An id is never part of a name, wherever it stands.',
    edits: inContent(
      strip,
      "const named = JSON.parse(JSON.stringify(record, (key, value) => (key === 'id' || key === 'signature' ? undefined : value)));",
    ),
    killedBy: '01.6',
    diagnosis: 'name-leaves-out-more',
  },
  {
    name: 'deletes-from-the-record',
    misconception: 'I take out what is not named, and hash the rest.',
    edits: inContent(strip, 'const named = record; delete named.id; delete named.signature;'),
    killedBy: '01.6',
    diagnosis: 'changes-the-record',
  },
  {
    name: 'assigns-a-copy',
    misconception: 'Object.assign copies every key.',
    edits: inContent(
      strip,
      'const named = Object.assign({}, record); delete named.id; delete named.signature;',
    ),
    killedBy: '01.6',
    diagnosis: 'name-leaves-out-more',
  },
  {
    name: 'hashes-nothing',
    misconception: 'Every record has a text.',
    edits: inContent('text === undefined ? undefined : sha256(text)', 'sha256(text!)'),
    killedBy: '01.6',
    diagnosis: 'names-what-has-no-text',
  },
  {
    name: 'stringify-for-the-name',
    misconception: 'For a hash, any text of the record will do.',
    edits: inContent('const text = canonical(named);', 'const text = JSON.stringify(named);'),
    killedBy: '01.6',
    diagnosis: 'hashes-another-text',
  },

  // 01.7 to 01.9: texts from outside, and answers.
  {
    name: 'parse-is-enough',
    misconception: 'JSON.parse reads what the text says.',
    edits: inContent(accepts, 'return value;'),
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
  },
  {
    name: 'value-is-fine',
    misconception: 'If the value has a text, the text that came was fine.',
    edits: inContent(accepts, 'return canonical(value) === undefined ? undefined : value;'),
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
  },
  {
    name: 'searches-for-letters',
    misconception: 'Equal keys can be found by searching for the same letters twice.',
    edits: inContent(
      accepts,
      'const keys = text.match(/"[^"]*"(?=:)/g) ?? []; return new Set(keys).size < keys.length || canonical(value) === undefined ? undefined : value;',
    ),
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
  },
  {
    name: 'keys-anywhere',
    misconception: 'A key that stands twice in a text is a key that comes twice.',
    edits: inContent(
      accepts,
      'const keys = (text.match(/"(?:[^"\\\\]|\\\\.)*"(?=:)/g) ?? []).map((key) => JSON.parse(key)); return new Set(keys).size < keys.length || canonical(value) === undefined ? undefined : value;',
    ),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'counts-colons',
    misconception: 'If a key comes twice, the text has more colons than its value.',
    edits: inContent(
      accepts,
      "const canon = canonical(value); return canon === undefined || canon.split(':').length !== text.split(':').length || /\\d{16}/.test(text) ? undefined : value;",
    ),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'reads-and-prints',
    misconception: 'If JSON.stringify gives the same text again, nothing was lost.',
    edits: inContent(accepts, 'return JSON.stringify(value) === text ? value : undefined;'),
    killedBy: '01.7',
    diagnosis: 'takes-what-has-no-name',
  },
  {
    name: 'order-as-parsed',
    misconception: 'JSON.parse keeps keys in the order of the text.',
    edits: inContent(
      accepts,
      'return canonical(value) !== undefined && JSON.stringify(value) === text ? value : undefined;',
    ),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'refuses-everything',
    misconception: 'What I refuse can do no harm.',
    edits: inContent(accepts, 'return undefined;'),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'all-pairs-alike',
    misconception: 'Records that look alike share a name.',
    edits: inAnswers(
      'LETTERS.filter((_, index) => names(pairs[index]!.left) === names(pairs[index]!.right))',
      'LETTERS',
    ),
    killedBy: '01.8',
    diagnosis: 'one-name-for-two-records',
  },
  {
    name: 'spelling-matters',
    misconception: 'Another spelling is another record.',
    edits: inAnswers('nameOf(JSON.parse(text), (each) => each)', 'text'),
    killedBy: '01.8',
    diagnosis: 'two-names-for-one-record',
  },
  {
    name: 'witness-of-nothing',
    misconception: 'Two values that differ show every fault.',
    edits: inAnswers('`roof","${second}":"ben`', "'door'"),
    killedBy: '01.9',
    diagnosis: 'witness-too-weak',
  },
];
