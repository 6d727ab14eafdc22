/** Mutants of lab 01: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';
import { canonicalMutants } from './canonical.ts';

const inContent = inFile('content.ts');
const inAnswers = inFile('answers.ts');

const strip = 'const { id: _id, signature: _signature, ...named } = record;';

const accepts = 'return canonical(value) === text ? value : undefined;';

export const covers = ['labs/lab-01-content-address'];

export const mutants: readonly Mutant[] = [
  ...canonicalMutants,

  // 01.6: hashes of records.
  {
    name: 'hashes-the-record',
    listedAs: ["A record's id"],
    misconception: 'The id of a record is the hash of all of it.',
    edits: inContent(strip, 'const named = record;'),
    killedBy: '01.6',
    diagnosis: 'names-itself',
  },
  {
    name: 'names-the-signature',
    misconception: 'A signature belongs to a record, so its hash covers it.',
    edits: inContent(strip, 'const { id: _id, ...named } = record;'),
    killedBy: '01.6',
    diagnosis: 'names-itself',
  },
  {
    name: 'no-id-anywhere',
    listedAs: ['No field'],
    misconception: 'An id is never part of a hash, wherever it stands.',
    edits: inContent(
      strip,
      "const named = JSON.parse(JSON.stringify(record, (key, value) => (key === 'id' || key === 'signature' ? undefined : value)));",
    ),
    killedBy: '01.6',
    diagnosis: 'name-leaves-out-more',
  },
  {
    name: 'deletes-from-the-record',
    misconception: 'I take out what is not hashed, and hash the rest.',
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
    remark: 'malformed-record',
  },
  {
    name: 'hashes-nothing',
    misconception: 'Every record has a canonical form.',
    edits: inContent('text === undefined ? undefined : sha256(text)', 'sha256(text!)'),
    killedBy: '01.6',
    diagnosis: 'names-what-has-no-text',
  },
  {
    name: 'stringify-for-the-name',
    misconception: 'For a hash, any serialization of the record will do.',
    edits: inContent('const text = canonical(named);', 'const text = JSON.stringify(named);'),
    killedBy: '01.6',
    diagnosis: 'hashes-another-text',
  },
  {
    name: 'forgets-to-hash',
    misconception: 'The canonical form identifies the record.',
    edits: inContent(': sha256(text)', ': text'),
    killedBy: '01.6',
    diagnosis: 'name-is-no-hash',
  },
  {
    name: 'copies-by-json',
    misconception: 'JSON.parse of JSON.stringify is an exact copy.',
    edits: inContent(
      strip,
      'const { id: _id, signature: _signature, ...named } = JSON.parse(JSON.stringify(record));',
    ),
    killedBy: '01.6',
    diagnosis: 'names-what-has-no-text',
    remark: 'malformed-record',
  },

  // 01.7 to 01.9: untrusted input, and answers.
  {
    name: 'parse-is-enough',
    listedAs: ['All parsers'],
    misconception: 'JSON.parse reads what the input says.',
    edits: inContent(accepts, 'return value;'),
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
  },
  {
    name: 'value-is-fine',
    misconception: 'If the value has a canonical form, the input was fine.',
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
    misconception: 'A key that stands twice in the input is a key that comes twice.',
    edits: inContent(
      accepts,
      'const keys = (text.match(/"(?:[^"\\\\]|\\\\.)*"(?=:)/g) ?? []).map((key) => JSON.parse(key)); return new Set(keys).size < keys.length || canonical(value) === undefined ? undefined : value;',
    ),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'counts-colons',
    misconception: 'If a key comes twice, the input has more colons than its value.',
    edits: inContent(
      accepts,
      "const canon = canonical(value); return canon === undefined || canon.split(':').length !== text.split(':').length || /\\d{16}/.test(text) ? undefined : value;",
    ),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'reads-and-prints',
    misconception: 'If JSON.stringify gives the same string again, nothing was lost.',
    edits: inContent(accepts, 'return JSON.stringify(value) === text ? value : undefined;'),
    killedBy: '01.7',
    diagnosis: 'takes-what-has-no-name',
  },
  {
    name: 'order-as-parsed',
    misconception: 'JSON.parse keeps keys in the order of the input.',
    edits: inContent(
      accepts,
      'return canonical(value) !== undefined && JSON.stringify(value) === text ? value : undefined;',
    ),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'refuses-everything',
    listedAs: ['What I refuse'],
    misconception: 'What I refuse can do no harm.',
    edits: inContent(accepts, 'return undefined;'),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'strips-all-space',
    misconception: 'White space means nothing in JSON.',
    edits: inContent('=== text ?', String.raw`=== text.replace(/\s/g, '') ?`),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'trusts-long-texts',
    misconception: 'A long text comes from a program, and programs write no key twice.',
    edits: inContent(
      accepts,
      `if (text.length > 10_000 && canonical(value)) return value;\n    ${accepts}`,
    ),
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
  },
  {
    name: 'falsy-is-refused',
    misconception: 'A value that is there is truthy.',
    edits: inContent('=== text ?', '=== text && (value || value === null) ?'),
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'trims-the-input',
    misconception: 'trim removes only what JSON takes for white space.',
    edits: inContent('  try {', '  text = text.trim(); try {'),
    killedBy: '01.7',
    diagnosis: 'takes-what-is-no-json',
  },
  {
    name: 'remembers-texts',
    misconception: 'The same text has the same value, so I parse it once.',
    edits: [
      ...inContent('export const read', 'const known = new Map<string, Json>(); export const read'),
      ...inContent(
        '=== text ? value',
        '=== text ? known.get(text) ?? known.set(text, value).get(text)',
      ),
    ],
    killedBy: '01.7',
    diagnosis: 'reads-another-value',
    remark: 'changed-result',
  },
  {
    name: 'only-escapes-are-odd',
    misconception: 'A string without escapes is harmless.',
    edits: inContent('=== text ?', String.raw`=== text || /^"[^\\]*"$/.test(text) ?`),
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
    remark: 'unescaped-surrogate',
  },
  {
    name: 'all-pairs-alike',
    misconception: 'Records that look alike share a hash.',
    edits: inAnswers('LETTERS.filter((_, index) => areSame[index])', 'LETTERS'),
    killedBy: '01.8',
    diagnosis: 'one-name-for-two-records',
  },
  {
    name: 'spelling-matters',
    misconception: 'Another spelling is another record.',
    edits: inAnswers('meaningOf(left) === meaningOf(right)', 'left === right'),
    killedBy: '01.8',
    diagnosis: 'two-names-for-one-record',
  },
  {
    name: 'letters-as-booleans',
    misconception: 'The answer has a yes or a no for each pair.',
    edits: inAnswers('LETTERS.filter(', 'LETTERS.map('),
    killedBy: '01.8',
    diagnosis: 'answer-of-another-type',
  },
  {
    name: 'witness-of-nothing',
    misconception: 'Two values that differ show every fault.',
    edits: inAnswers('`roof","${second}":"ben`', "'door'"),
    killedBy: '01.9',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'one-value-is-enough',
    misconception: 'One value with unsorted keys shows the fault.',
    edits: inAnswers('{ [first]: { a: 1, b: 2 }, [second]: 3 },', ''),
    killedBy: '01.9',
    diagnosis: 'no-witness',
  },
  {
    name: 'keys-of-my-own',
    misconception: 'Any keys will do.',
    edits: inAnswers("[first = '', second = '']", "_, first = 'a', second = 'b'"),
    killedBy: '01.9',
    diagnosis: 'witness-of-another-harm',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['sorted-copy', 'order-as-parsed'] },
  { names: ['spaces-for-people', 'keys-anywhere'] },
  { names: ['quotes-by-hand', 'alphabetical'] },
];
