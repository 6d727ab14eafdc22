/** Mutants of 01.7 to 01.9: texts from outside, and answers. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';

const file = 'content.ts';
const accepts = 'return canonical(value) === text ? value : undefined;';

export const readers: readonly Mutant[] = [
  {
    name: 'parse-is-enough',
    misconception: 'JSON.parse reads what the text says.',
    edits: [{ file, find: accepts, replace: 'return value;' }],
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
  },
  {
    name: 'value-is-fine',
    misconception: 'If the value has a text, the text that came was fine.',
    edits: [
      {
        file,
        find: accepts,
        replace: 'return canonical(value) === undefined ? undefined : value;',
      },
    ],
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
  },
  {
    name: 'searches-for-letters',
    misconception: 'Equal keys can be found by searching for the same letters twice.',
    edits: [
      {
        file,
        find: accepts,
        replace:
          'const keys = text.match(/"[^"]*"(?=:)/g) ?? []; return new Set(keys).size < keys.length || canonical(value) === undefined ? undefined : value;',
      },
    ],
    killedBy: '01.7',
    diagnosis: 'takes-what-two-readers-understand-differently',
  },
  {
    name: 'keys-anywhere',
    misconception: 'A key that stands twice in a text is a key that comes twice.',
    edits: [
      {
        file,
        find: accepts,
        replace:
          'const keys = (text.match(/"(?:[^"\\\\]|\\\\.)*"(?=:)/g) ?? []).map((key) => JSON.parse(key)); return new Set(keys).size < keys.length || canonical(value) === undefined ? undefined : value;',
      },
    ],
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'counts-colons',
    misconception: 'If a key comes twice, the text has more colons than its value.',
    edits: [
      {
        file,
        find: accepts,
        replace:
          "const canon = canonical(value); return canon === undefined || canon.split(':').length !== text.split(':').length || /\\d{16}/.test(text) ? undefined : value;",
      },
    ],
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'reads-and-prints',
    misconception: 'If JSON.stringify gives the same text again, nothing was lost.',
    edits: [
      {
        file,
        find: accepts,
        replace: 'return JSON.stringify(value) === text ? value : undefined;',
      },
    ],
    killedBy: '01.7',
    diagnosis: 'takes-what-has-no-name',
  },
  {
    name: 'order-as-parsed',
    misconception: 'JSON.parse keeps keys in the order of the text.',
    edits: [
      {
        file,
        find: accepts,
        replace:
          'return canonical(value) !== undefined && JSON.stringify(value) === text ? value : undefined;',
      },
    ],
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'refuses-everything',
    misconception: 'What I refuse can do no harm.',
    edits: [{ file, find: accepts, replace: 'return undefined;' }],
    killedBy: '01.7',
    diagnosis: 'refuses-canonical-text',
  },
  {
    name: 'all-pairs-alike',
    misconception: 'Records that look alike share a name.',
    edits: [
      {
        file: 'answers.ts',
        find: 'LETTERS.filter((_, index) => names(pairs[index]!.left) === names(pairs[index]!.right))',
        replace: 'LETTERS',
      },
    ],
    killedBy: '01.8',
    diagnosis: 'one-name-for-two-records',
  },
  {
    name: 'spelling-matters',
    misconception: 'Another spelling is another record.',
    edits: [
      {
        file: 'answers.ts',
        find: 'nameOf(JSON.parse(text), (each) => each)',
        replace: 'text',
      },
    ],
    killedBy: '01.8',
    diagnosis: 'two-names-for-one-record',
  },
  {
    name: 'witness-of-nothing',
    misconception: 'Two values that differ show every fault.',
    edits: [{ file: 'answers.ts', find: '`roof","${second}":"ben`', replace: "'door'" }],
    killedBy: '01.9',
    diagnosis: 'witness-too-weak',
  },
];
