/** Mutants of `seal` and `unseal`. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inBytes = inFile('bytes.ts');

const CHECKED = 'return hash(text) === all.slice(0, HASH) ? text : undefined;';

/** The hash covers only this part of `text`. */
const hashing = (part: string): Mutant['edits'] => [
  ...inBytes('`${hash(text)}', `\`\${hash(${part})}`),
  ...inBytes('return hash(text)', `return hash(${part})`),
];

/** The source of a checksum that adds up the bytes. It has eight digits, also for an empty text. */
const SUM =
  "const sumOf = (text: string): string =>\n  String(new TextEncoder().encode(text).reduce((sum, byte) => sum + byte, 1)).padStart(HASH, '0');";

export const byteMutants: readonly Mutant[] = [
  {
    name: 'counts-letters',
    listedAs: ['A character is'],
    misconception: 'A character is a byte.',
    edits: inBytes('new TextDecoder().decode(bytes)', "Buffer.from(bytes).toString('latin1')"),
    killedBy: '10.1',
    remark: 'unusual-string',
    diagnosis: 'loses-the-text',
  },
  {
    name: 'trims-the-text',
    misconception: 'Spaces at the end mean nothing.',
    edits: inBytes('\\n${text}`', '\\n${text.trim()}`'),
    killedBy: '10.1',
    remark: 'unusual-string',
    diagnosis: 'loses-the-text',
  },
  {
    name: 'length-in-16-bits',
    misconception: 'No state has 64 KiB.',
    edits: inBytes('${text.length}', '${text.length & 0xffff}'),
    killedBy: '10.1',
    isSlip: true,
    diagnosis: 'loses-the-text',
  },
  {
    name: 'decodes-the-buffer',
    misconception: 'The buffer of my bytes contains only them.',
    edits: inBytes('decode(bytes)', 'decode(new Uint8Array(bytes.buffer))'),
    killedBy: '10.1',
    remark: 'shared-memory',
    diagnosis: 'loses-the-text',
  },
  {
    name: 'last-line-is-the-state',
    misconception: 'A state has no line break.',
    edits: inBytes('all.indexOf', 'all.lastIndexOf'),
    killedBy: '10.1',
    isSlip: true,
    diagnosis: 'loses-the-text',
  },
  {
    name: 'one-buffer-for-all',
    misconception: 'One buffer for all calls saves memory.',
    edits: [
      ...inBytes('const HASH = 64;', 'const HASH = 64;\nconst room = Buffer.alloc(2 ** 18);'),
      ...inBytes('new TextEncoder().encode(', 'room.subarray(0, room.write('),
      ...inBytes('${text}`)', '${text}`))'),
    ],
    killedBy: '10.1',
    remark: 'shared-memory',
    diagnosis: 'one-buffer-for-all',
  },
  {
    name: 'expects-a-buffer',
    misconception: 'I write a Buffer, so I read a Buffer.',
    edits: [
      ...inBytes('new TextEncoder().encode', 'Buffer.from'),
      ...inBytes('new TextDecoder().decode(bytes)', 'bytes.toString()'),
    ],
    killedBy: '10.2',
    diagnosis: 'refuses-whole-bytes',
  },
  {
    name: 'hashes-the-beginning',
    misconception: 'A hash of the beginning is faster, and good enough.',
    edits: hashing('text.slice(0, 1_024)'),
    killedBy: '10.2',
    isSlip: true,
    diagnosis: 'believes-bit',
  },
  {
    name: 'hashes-without-spaces',
    misconception: 'White space at the end needs no checksum.',
    edits: hashing('text.trim()'),
    killedBy: '10.2',
    remark: 'unusual-damage',
    diagnosis: 'believes-bit',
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
    isSlip: true,
    diagnosis: 'throws-on-damage',
  },
  {
    name: 'reads-to-the-end',
    listedAs: ['`write` replaces'],
    misconception: 'A file ends where my string ends.',
    edits: inBytes('start + Number(all.slice(HASH, start))', 'all.length'),
    killedBy: '10.6',
    isSlip: true,
    diagnosis: 'next-save-is-lost',
    place: { file: 'bytes.ts', symbol: 'unseal' },
  },
  {
    name: 'decodes-the-rest-strictly',
    misconception: 'A file that is not UTF-8 up to its end is damaged.',
    edits: inBytes(
      'const all = new TextDecoder().decode(bytes);',
      "let all = '';\n  try { all = new TextDecoder('utf-8', { fatal: true }).decode(bytes); } catch {}",
    ),
    killedBy: '10.6',
    remark: 'unusual-leftover',
    diagnosis: 'next-save-is-lost',
  },
];
