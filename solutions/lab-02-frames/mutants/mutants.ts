/** Mutants of lab 02: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inFrames = inFile('frames.ts');
const inAnswers = inFile('answers.ts');

export const mutants: readonly Mutant[] = [
  {
    name: 'gives-the-frame',
    misconception: 'What was sent is a frame, so a frame is what I give.',
    edits: inFrames('found.push(whole);', 'found.push(frame(whole));'),
    killedBy: '02.1',
    diagnosis: 'length-in-body',
  },
  {
    name: 'gives-one-thing',
    misconception: 'A piece is a message, so push returns the message.',
    edits: inFrames('return found;', 'return found[0] as unknown as Found[];'),
    killedBy: '02.1',
    diagnosis: 'no-list',
  },
  {
    name: 'length-counts-itself',
    misconception: 'The length is that of the whole frame.',
    edits: inFrames('setUint32(0, body.length)', 'setUint32(0, bytes.length)'),
    killedBy: '02.2',
    diagnosis: 'length-counts-itself',
  },
  {
    name: 'little-endian',
    misconception: 'My processor stores the lowest byte first, so the network does too.',
    edits: inFrames('setUint32(0, body.length)', 'setUint32(0, body.length, true)'),
    killedBy: '02.2',
    diagnosis: 'little-endian',
  },
  {
    name: 'length-in-one-byte',
    misconception: 'The length is a number, and a number fits into one place of an array.',
    edits: inFrames(
      'new DataView(bytes.buffer).setUint32(0, body.length)',
      'bytes[3] = body.length',
    ),
    killedBy: '02.2',
    diagnosis: 'wrong-length',
  },
  {
    name: 'one-frame-for-all',
    misconception: 'The last frame has been sent when I write the next one.',
    edits: [
      ...inFrames(
        'export const frame',
        'const room = new Uint8Array(99_999);\n\nexport const frame',
      ),
      ...inFrames(
        'const bytes = new Uint8Array(LENGTH_BYTES + body.length);',
        'const bytes = room.subarray(0, LENGTH_BYTES + body.length);',
      ),
    ],
    killedBy: '02.2',
    diagnosis: 'one-frame-for-all',
  },
  {
    name: 'one-frame-a-piece',
    misconception: 'One write at the sender is one piece at the receiver.',
    edits: inFrames(
      'bodyBytes = 0;\n        } else',
      'bodyBytes = 0;\n          break;\n        } else',
    ),
    killedBy: '02.3',
    diagnosis: 'frame-lost',
  },
  {
    name: 'reads-the-first-length-again',
    misconception: 'The buffer of a view begins where the view begins.',
    edits: inFrames('new DataView(whole.buffer)', 'new DataView(bytes.buffer)'),
    killedBy: '02.3',
    diagnosis: 'first-length-again',
  },
  {
    name: 'takes-all-that-is-left',
    misconception: 'What follows the length is the body.',
    edits: inFrames(
      '      let rest = bytes;\n',
      '      let rest = bytes;\n      if (used === 0 && bodyBytes === 0 && rest.length > 4) return [rest.subarray(4)];\n',
    ),
    killedBy: '02.3',
    diagnosis: 'next-frame-in-body',
  },
  {
    name: 'one-room-for-all-bodies',
    misconception: 'What I have given away lies somewhere else.',
    edits: inFrames('        waiting = new Uint8Array(LENGTH_BYTES);\n', ''),
    killedBy: '02.3',
    diagnosis: 'body-overwritten',
  },
  {
    name: 'reads-the-last-byte',
    misconception: 'The first three bytes are always 0.',
    edits: inFrames('getUint32(0);', 'getUint8(3);'),
    killedBy: '02.3',
    diagnosis: 'length-in-one-byte',
  },
  {
    name: 'one-room-for-all-streams',
    misconception: 'A buffer is expensive, so I make it once.',
    edits: [
      ...inFrames(
        'export const createDecoder',
        'let waiting = new Uint8Array(LENGTH_BYTES);\n\nexport const createDecoder',
      ),
      ...inFrames('  let waiting = new Uint8Array(LENGTH_BYTES);\n  /** How', '  /** How'),
    ],
    killedBy: '02.4',
    diagnosis: 'one-memory-for-all',
  },
  {
    name: 'length-in-one-piece',
    misconception: 'Four bytes are so few that they always come together.',
    edits: inFrames('if (used < wanted) break;', 'if (used < wanted && bodyBytes > 0) break;'),
    killedBy: '02.4',
    diagnosis: 'length-in-pieces',
  },
  {
    name: 'drops-half-a-body',
    misconception: 'If the body is not complete, the message is damaged.',
    edits: inFrames(
      'if (used < wanted) break;',
      'if (used < wanted) {\n          if (bodyBytes > 0) used = 0;\n          break;\n        }',
    ),
    killedBy: '02.4',
    diagnosis: 'body-in-pieces',
  },
  {
    name: 'reads-beside-the-piece',
    misconception: 'A piece has a buffer of its own.',
    edits: inFrames(
      '      let rest = bytes;\n',
      `      let rest = bytes;
      const isWhole = frame(bytes.subarray(4)).every((byte, at) => byte === bytes[at]);
      if (used === 0 && bodyBytes === 0 && bytes.length > 4 && isWhole) {
        return [new Uint8Array(bytes.buffer, 4, bytes.length - 4)];
      }
`,
    ),
    killedBy: '02.4',
    diagnosis: 'reads-beside-the-piece',
  },
  {
    name: 'keeps-a-view',
    misconception: 'What I was given is mine.',
    edits: [
      ...inFrames(
        '    if (used + bytes.length > waiting.length) {\n',
        `    if (used === 0) {
      waiting = bytes as Uint8Array<ArrayBuffer>;
      used = bytes.length;
      return;
    }
    if (used + bytes.length > waiting.length) {
`,
      ),
      ...inFrames('found.push(whole);', 'found.push(whole.slice());'),
      ...inFrames('new DataView(whole.buffer)', 'new DataView(whole.buffer, whole.byteOffset)'),
    ],
    killedBy: '02.5',
    diagnosis: 'keeps-the-callers-bytes',
  },
  {
    name: 'gives-a-view',
    misconception: 'A body that lies in the piece need not be copied.',
    edits: inFrames(
      '      let rest = bytes;\n',
      `      let rest = bytes;
      const isWhole = frame(bytes.subarray(4)).every((byte, at) => byte === bytes[at]);
      if (used === 0 && bodyBytes === 0 && bytes.length > 4 && isWhole) return [bytes.subarray(4)];
`,
    ),
    killedBy: '02.5',
    diagnosis: 'gives-what-changes',
  },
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
    killedBy: '02.6',
    diagnosis: 'waits-for-the-impossible',
  },
  {
    name: 'limit-is-too-large',
    misconception: 'The limit is the first length that is too large.',
    edits: inFrames('bodyBytes > bodyBytesMax', 'bodyBytes >= bodyBytesMax'),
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
    name: 'throws',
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
    misconception: 'A length is a number like any other, so it is read like any other.',
    edits: inFrames('.getUint32(0);\n          isOver', '.getInt32(0);\n          isOver'),
    killedBy: '02.6',
    diagnosis: 'length-with-a-sign',
  },
  {
    name: 'nothing-waits',
    misconception: 'If no byte waits, nothing is missing.',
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
      ...inFrames('    waiting.set(bytes, used);\n', '    pieces.push(bytes.slice());\n'),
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
    edits: [
      ...inAnswers('import { createDecoder }', 'import { createDecoder, frame }'),
      ...inAnswers('hexOf(body as Uint8Array)', 'hexOf(frame(body as Uint8Array))'),
    ],
    killedBy: '02.9',
    diagnosis: 'trace-with-length',
  },
  {
    name: 'begins-anew-with-each-piece',
    misconception: 'Each piece begins with a length.',
    edits: [
      ...inAnswers('  const decoder = createDecoder(20);\n', ''),
      ...inAnswers('decoder.push(bytesOf(piece))', 'createDecoder(20).push(bytesOf(piece))'),
      ...inAnswers('.map((body) =>', '.filter((body) => typeof body !== "string").map((body) =>'),
    ],
    killedBy: '02.9',
    diagnosis: 'trace-piece-wrong',
  },
  {
    name: 'cuts-behind-the-length',
    misconception:
      'A decoder that reads the length from one piece needs the body in the same piece.',
    edits: inAnswers('ends[loses - 2]! + 2', 'ends[loses - 2]! + 4'),
    killedBy: '02.10',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'cuts-only-the-length',
    misconception: 'One cut shows the fault, whatever else the piece holds.',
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
