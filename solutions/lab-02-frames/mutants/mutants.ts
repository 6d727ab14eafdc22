/** Mutants of lab 02: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';
import { findingMutants } from './finding-frames.ts';

const inFrames = inFile('frames.ts');
const inAnswers = inFile('answers.ts');

export const covers = ['labs/lab-02-frames'];

export const mutants: readonly Mutant[] = [
  ...findingMutants,
  {
    name: 'one-memory-for-all',
    misconception: 'A variable at the top of the file is there when I need it.',
    edits: [
      ...inFrames(
        'export const createDecoder',
        'let isOver = false;\n\nexport const createDecoder',
      ),
      ...inFrames('  let isOver = false;\n\n  const keep', '  const keep'),
    ],
    killedBy: '02.5',
    diagnosis: 'one-memory-for-all',
    isSlip: true,
  },
  {
    name: 'one-limit-for-all',
    misconception: 'All connections have the same limit.',
    edits: [
      ...inFrames('export const createDecoder', 'let limit = 0;\n\nexport const createDecoder'),
      ...inFrames('let used = 0;', 'let used = 0; limit = bodyBytesMax;'),
      ...inFrames('bodyBytes > bodyBytesMax', 'bodyBytes > limit'),
    ],
    killedBy: '02.5',
    diagnosis: 'one-memory-for-all',
    isSlip: true,
  },
  {
    name: 'limit-is-too-large',
    misconception: 'The limit is the first length that is too large.',
    edits: inFrames('bodyBytes > bodyBytesMax', 'bodyBytes >= bodyBytesMax'),
    killedBy: '02.6',
    diagnosis: 'refuses-the-longest',
    isSlip: true,
  },
  {
    name: 'one-byte-is-too-short',
    misconception: 'A body has more than 1 byte.',
    edits: inFrames('isOver = bodyBytes === 0', 'isOver = bodyBytes <= 1'),
    killedBy: '02.6',
    isSlip: true,
    diagnosis: 'refuses-the-longest',
  },
  {
    name: 'a-million-is-enough',
    misconception: 'A mebibyte is a million bytes.',
    edits: inFrames('bodyBytes > bodyBytesMax', 'bodyBytes > Math.min(bodyBytesMax, 1_000_000)'),
    killedBy: '02.6',
    diagnosis: 'refuses-the-longest',
  },
  {
    name: 'looks-only-while-it-waits',
    misconception: 'The limit is there so that I do not wait too long.',
    edits: inFrames(
      'isOver = bodyBytes === 0 || bodyBytes > bodyBytesMax;',
      'isOver = bodyBytes === 0 || (bodyBytes > bodyBytesMax && rest.length < bodyBytes);',
    ),
    killedBy: '02.6',
    diagnosis: 'accepts-the-body',
  },
  {
    name: 'looks-when-all-is-here',
    listedAs: ['Whether a body'],
    misconception: 'Whether a body is too long shows when it has come.',
    edits: [
      ...inFrames(
        'isOver = bodyBytes === 0 || bodyBytes > bodyBytesMax;',
        'isOver = bodyBytes === 0;',
      ),
      ...inFrames(
        'found.push(whole);',
        "found.push(whole.length > bodyBytesMax ? 'frame_too_large' : whole);",
      ),
    ],
    killedBy: '02.6',
    diagnosis: 'waits-for-the-impossible',
  },
  {
    name: 'one-status-for-both',
    misconception: 'Every impossible length is too large.',
    edits: inFrames("bodyBytes === 0 ? 'frame_empty' : ", ''),
    killedBy: '02.6',
    diagnosis: 'another-status',
  },
  {
    name: 'throws',
    listedAs: ['An error is'],
    misconception: 'An error is an exception.',
    edits: inFrames(
      "if (isOver) found.push(bodyBytes === 0 ? 'frame_empty' : 'frame_too_large');",
      "if (isOver) throw new Error(bodyBytes === 0 ? 'frame_empty' : 'frame_too_large');",
    ),
    killedBy: '02.6',
    diagnosis: 'throws',
  },
  {
    name: 'gives-the-error-alone',
    misconception: 'If something is wrong, the answer is what is wrong.',
    edits: inFrames(
      "if (isOver) found.push(bodyBytes === 0 ? 'frame_empty' : 'frame_too_large');",
      "if (isOver) return [bodyBytes === 0 ? 'frame_empty' : 'frame_too_large'];",
    ),
    killedBy: '02.6',
    diagnosis: 'loses-what-was-right',
  },
  {
    name: 'goes-on-after-the-end',
    listedAs: ['One bad frame'],
    misconception: 'One bad frame is skipped, and the next one may be good.',
    edits: inFrames('while (rest.length > 0 && !isOver)', 'while (rest.length > 0)'),
    killedBy: '02.6',
    diagnosis: 'goes-on-after-the-end',
  },
  {
    name: 'refuses-every-piece',
    misconception: 'A stream that is broken stays broken, so I say it each time.',
    edits: inFrames(
      'const found: Found[] = [];\n',
      "const found: Found[] = isOver ? ['frame_empty'] : [];\n",
    ),
    killedBy: '02.6',
    diagnosis: 'refuses-again',
  },
  {
    name: 'length-with-a-sign',
    listedAs: ['`bytes[0] << 24`'],
    misconception: 'A length is a number like any other, so it is read like any other.',
    edits: inFrames('.getUint32(0);\n          isOver', '.getInt32(0);\n          isOver'),
    killedBy: '02.6',
    diagnosis: 'length-with-a-sign',
  },
  {
    name: 'asks-the-buffer',
    misconception: 'The length of my buffer says how many bytes are in it.',
    edits: inFrames('end: () => used === 0', 'end: () => waiting.length === 0'),
    killedBy: '02.7',
    diagnosis: 'end-between-frames-refused',
  },
  {
    name: 'nothing-waits',
    listedAs: ['If no byte'],
    misconception: 'If no byte is buffered, nothing is missing.',
    edits: inFrames('used === 0 && bodyBytes === 0,', 'used === 0,'),
    killedBy: '02.7',
    diagnosis: 'end-inside-a-body',
  },
  {
    name: 'half-a-length-is-nothing',
    misconception: 'As long as no length is known, no frame has begun.',
    edits: inFrames('used === 0 && bodyBytes === 0,', 'bodyBytes === 0,'),
    killedBy: '02.7',
    diagnosis: 'end-inside-a-length',
  },
  {
    name: 'longer-array-for-each-piece',
    listedAs: ['Joining two'],
    misconception: 'Joining two arrays is one step.',
    edits: inFrames('Math.max(used + bytes.length, 2 * waiting.length)', 'used + bytes.length'),
    killedBy: '02.8',
    diagnosis: 'copies-again-and-again',
  },
  {
    name: 'list-of-pieces',
    misconception: 'A byte takes a byte, wherever I keep it.',
    edits: [
      ...inFrames('  let used = 0;\n', '  let used = 0;\n  let pieces: Uint8Array[] = [];\n'),
      ...inFrames('    waiting.set(bytes, used);\n', '    pieces.push(new Uint8Array(bytes));\n'),
      ...inFrames('    if (used + bytes.length > waiting.length) {', '    if (used < 0) {'),
      ...inFrames(
        'const whole = waiting.subarray(0, wanted);',
        'const whole = Uint8Array.from(Buffer.concat(pieces));\n        pieces = [];',
      ),
    ],
    killedBy: '02.8',
    diagnosis: 'an-object-for-each-piece',
  },
  {
    name: 'grows-in-steps',
    misconception: 'A buffer that grows by 1 KiB is rarely copied.',
    edits: inFrames('2 * waiting.length', 'waiting.length + 1_024'),
    killedBy: '02.8',
    diagnosis: 'copies-again-and-again',
  },
  {
    name: 'keeps-what-it-gave',
    misconception: 'What I have read lies behind me, and costs nothing.',
    edits: [
      ...inFrames('  let used = 0;\n', '  let used = 0;\n  const read: Uint8Array[] = [];\n'),
      ...inFrames('found.push(whole);', 'found.push(whole);\n          read.push(whole);'),
    ],
    killedBy: '02.8',
    diagnosis: 'keeps-what-it-gave',
  },
  {
    name: 'answers-with-frames',
    misconception: 'The length belongs to the body that it describes.',
    edits: inAnswers('frame.slice(4)', 'frame'),
    killedBy: '02.9',
    diagnosis: 'trace-with-length',
  },
  {
    name: 'begins-anew-with-each-piece',
    misconception: 'Each chunk begins with a length.',
    edits: [
      ...inAnswers('pending.push(', 'pending.splice(0, Infinity, '),
      ...inAnswers('frame.slice(4))))', 'frame.slice(4)))).filter(Boolean)'),
    ],
    killedBy: '02.9',
    diagnosis: 'trace-piece-wrong',
  },
  {
    name: 'cuts-behind-the-length',
    misconception:
      'A decoder that reads the length from one chunk needs the body in the same chunk.',
    edits: inAnswers('ends[loses - 2]! + 2', 'ends[loses - 2]! + 4'),
    killedBy: '02.10',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'cuts-behind-the-stream',
    misconception: 'There is a cut after every frame, also after the last.',
    edits: inAnswers('...ends.slice(0, -1)', '...ends'),
    killedBy: '02.10',
    diagnosis: 'witness-no-cuts',
  },
  {
    name: 'cuts-only-the-length',
    misconception: 'One cut shows the fault, whatever else the chunk holds.',
    edits: inAnswers('[...ends.slice(0, -1), ends[loses - 2]! + 2]', '[ends[loses - 2]! + 2]'),
    killedBy: '02.10',
    diagnosis: 'witness-of-two-faults',
  },
  {
    name: 'loses-another-one',
    misconception: 'The decoder loses the frame that follows a cut.',
    edits: inAnswers('ends.slice(0, loses - 2)', 'ends.slice(0, 3 - loses)'),
    killedBy: '02.10',
    diagnosis: 'witness-of-another-harm',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['reads-two-bytes', 'recursion-for-each-frame'] },
  { names: ['one-room-for-all-bodies', 'gives-the-error-alone'] },
  { names: ['reads-two-bytes', 'one-room-for-all-bodies'] },
];
