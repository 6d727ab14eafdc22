/** Mutants of `seal` and `unseal`. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inBytes = inFile('bytes.ts');

const CHECKED = 'return hash(text) === all.slice(0, HASH) ? text : undefined;';

/** Eight digits, also for an empty text. */
const SUM =
  "const sumOf = (text: string): string =>\n  String(new TextEncoder().encode(text).reduce((sum, byte) => sum + byte, 1)).padStart(HASH, '0');";

export const byteMutants: readonly Mutant[] = [
  {
    name: 'counts-letters',
    listedAs: ['A character is'],
    misconception: 'A character is a byte.',
    edits: inBytes('new TextDecoder().decode(bytes)', 'String.fromCharCode(...bytes)'),
    killedBy: '10.1',
    diagnosis: 'loses-the-text',
  },
  {
    name: 'trims-the-text',
    misconception: 'Spaces at the end mean nothing.',
    edits: inBytes('\\n${text}`', '\\n${text.trim()}`'),
    killedBy: '10.1',
    diagnosis: 'loses-the-text',
  },
  {
    name: 'length-in-16-bits',
    misconception: 'No state has 64 KiB.',
    edits: inBytes('${text.length}', '${text.length & 0xffff}'),
    killedBy: '10.1',
    diagnosis: 'loses-the-text',
  },
  {
    name: 'decodes-the-buffer',
    misconception: 'The buffer of my bytes contains only them.',
    edits: inBytes('decode(bytes)', 'decode(new Uint8Array(bytes.buffer))'),
    killedBy: '10.1',
    diagnosis: 'loses-the-text',
  },
  {
    name: 'loads-what-is-there',
    misconception: 'A part of a state is better than none.',
    edits: inBytes(CHECKED, 'return text;'),
    killedBy: '10.2',
    diagnosis: 'believes-cut',
  },
  {
    name: 'length-is-enough',
    listedAs: ['If the length'],
    misconception: 'The length fits, so the content is right.',
    edits: inBytes(
      CHECKED,
      'return start > 0 && text.length === Number(all.slice(HASH, start)) ? text : undefined;',
    ),
    killedBy: '10.2',
    diagnosis: 'believes-zeros',
  },
  {
    name: 'adds-up-the-bytes',
    misconception: 'If a byte changes, the sum of all bytes changes.',
    edits: [
      ...inBytes('const HASH = 64;', `const HASH = 8;\n\n${SUM}`),
      ...inBytes('`${hash(text)}', '`${sumOf(text)}'),
      ...inBytes(CHECKED, CHECKED.replace('hash(', 'sumOf(')),
    ],
    killedBy: '10.2',
    diagnosis: 'believes-torn',
  },
  {
    name: 'throws-on-damage',
    misconception: 'Damage is an error, and errors are thrown.',
    edits: inBytes(
      CHECKED,
      "if (hash(text) === all.slice(0, HASH)) return text;\n  throw new Error('damaged');",
    ),
    killedBy: '10.2',
    diagnosis: 'throws-on-damage',
  },
  {
    name: 'reads-to-the-end',
    listedAs: ['`write` replaces'],
    misconception: 'A file ends where my string ends.',
    edits: inBytes('start + Number(all.slice(HASH, start))', 'all.length'),
    killedBy: '10.6',
    diagnosis: 'next-save-is-lost',
  },
];
