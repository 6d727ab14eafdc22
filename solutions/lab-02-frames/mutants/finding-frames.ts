/** Mutants that write or find frames wrongly, for the checks 02.1 to 02.5. */
import { inFile, NO_RESULT, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inFrames = inFile('frames.ts');

export const findingMutants: readonly Mutant[] = [
  {
    name: 'gives-the-frame',
    misconception: 'What was sent is a frame, so a frame is what I give.',
    edits: inFrames('found.push(whole);', 'found.push(frame(whole));'),
    killedBy: '02.1',
    diagnosis: 'length-in-body',
  },
  {
    name: 'gives-one-thing',
    misconception: 'A chunk is a message, so push returns the message.',
    edits: inFrames('return found;', 'return found[0] as unknown as Found[];'),
    killedBy: '02.1',
    diagnosis: 'no-list',
  },
  {
    name: 'drops-the-last-byte',
    misconception: 'subarray includes its end.',
    edits: inFrames('found.push(whole);', 'found.push(whole.subarray(0, wanted - 1));'),
    killedBy: '02.1',
    diagnosis: 'body-too-short',
  },
  {
    name: 'length-as-the-end',
    misconception: 'The second argument of subarray is a number of bytes.',
    edits: inFrames('found.push(whole);', 'found.push(frame(whole).subarray(4, wanted));'),
    killedBy: '02.1',
    diagnosis: 'body-too-short',
  },
  {
    name: 'begins-in-the-length',
    misconception: 'The body is another part of the frame than the bytes from offset 4 on.',
    edits: inFrames('found.push(whole);', 'found.push(frame(whole).subarray(3));'),
    killedBy: '02.1',
    diagnosis: 'another-body',
  },
  {
    name: 'waits-for-one-more-byte',
    misconception: 'A frame with exactly 4 + length bytes is not complete.',
    edits: inFrames('if (used < wanted) break;', 'if (rest.length === 0) break;'),
    killedBy: '02.1',
    diagnosis: 'frame-lost',
  },
  {
    name: 'reads-little-endian',
    misconception: 'The first byte of a length is the least significant.',
    edits: inFrames('getUint32(0);', 'getUint32(0, true);'),
    killedBy: '02.1',
    diagnosis: 'reads-little-endian',
  },
  {
    name: 'loops-without-bytes',
    listedAs: ['A `while`'],
    misconception: 'A loop ends by itself when nothing is left to take.',
    edits: [
      ...inFrames('if (used < wanted) break;', 'if (used < wanted) continue;'),
      ...inFrames('rest.length > 0 && !isOver', '!isOver'),
    ],
    killedBy: '02.1',
    diagnosis: NO_RESULT,
  },
  {
    name: 'frame-as-a-list',
    misconception: 'A list of numbers is as good as bytes.',
    edits: inFrames('return bytes;', 'return [...bytes] as unknown as Uint8Array;'),
    killedBy: '02.2',
    diagnosis: 'no-frame',
  },
  {
    name: 'length-counts-itself',
    listedAs: ['The length is that'],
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
    name: 'one-frame-for-each-length',
    misconception: 'A frame of the same length can be used again.',
    edits: [
      ...inFrames('export const frame', 'const made: Uint8Array[] = []; export const frame'),
      ...inFrames('const bytes = new', 'const bytes = made[body.length] ??= new'),
    ],
    killedBy: '02.2',
    diagnosis: 'one-frame-for-all',
    remark: 'kept-frame',
  },
  {
    name: 'frames-the-buffer',
    misconception: 'The buffer of a body contains only the body.',
    edits: inFrames(
      'bytes.set(body, LENGTH_BYTES)',
      'bytes.set(new Uint8Array(body.buffer, 0, body.length), LENGTH_BYTES)',
    ),
    killedBy: '02.2',
    diagnosis: 'no-body',
    remark: 'body-in-shared-memory',
  },
  {
    name: 'one-frame-a-piece',
    listedAs: ['One write'],
    misconception: 'One write at the sender is one chunk at the receiver.',
    edits: inFrames(
      'bodyBytes = 0;\n        } else',
      'bodyBytes = 0;\n          break;\n        } else',
    ),
    killedBy: '02.3',
    diagnosis: 'frame-lost',
  },
  {
    name: 'reads-the-first-length-again',
    listedAs: ['The buffer of a view'],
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
    // It waits for no body, so a single frame hides the mistake.
    name: 'reads-little-endian-within-the-chunk',
    misconception: 'The first byte of a length is the least significant.',
    edits: inFrames(
      'new DataView(whole.buffer).getUint32(0);',
      'Math.min(rest.length, new DataView(whole.buffer).getUint32(0, true));',
    ),
    killedBy: '02.3',
    diagnosis: 'reads-little-endian',
  },
  {
    name: 'recursion-for-each-frame',
    misconception: 'A chunk has only a few frames.',
    edits: inFrames(
      'bodyBytes = 0;\n        } else',
      'bodyBytes = 0;\n          return found.concat(this.push(rest));\n        } else',
    ),
    killedBy: '02.3',
    diagnosis: NO_RESULT,
  },
  {
    name: 'reads-the-last-byte',
    misconception: 'The first three bytes are always 0.',
    edits: inFrames('getUint32(0);', 'getUint8(3);'),
    killedBy: '02.4',
    diagnosis: 'length-in-one-byte',
    isSlip: true,
  },
  {
    name: 'reads-two-bytes',
    misconception: 'No body has 64 KiB.',
    edits: inFrames('getUint32(0);', 'getUint16(2);'),
    killedBy: '02.4',
    diagnosis: 'long-frame-lost',
    isSlip: true,
  },
  {
    name: 'length-in-one-piece',
    listedAs: ['Four bytes'],
    misconception: 'Four bytes are so few that they always come together.',
    edits: inFrames('if (used < wanted) break;', 'if (used < wanted && bodyBytes > 0) break;'),
    killedBy: '02.4',
    diagnosis: 'length-in-pieces',
  },
  {
    name: 'one-list-that-grows',
    misconception: 'push returns all that was found so far.',
    edits: [
      ...inFrames('const found: Found[] = [];', ''),
      ...inFrames('let used = 0;', 'let used = 0; const found: Found[] = [];'),
    ],
    killedBy: '02.4',
    diagnosis: 'frames-in-pieces',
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
    name: 'shortcut-inside-a-body',
    misconception: 'A chunk that looks like one whole frame is one.',
    edits: inFrames(
      '      let rest = bytes;\n',
      "      if (bytes.length === 5 && used === 0 && !isOver && bytes.join().startsWith('0,0,0,1,'))\n        return [new Uint8Array(bytes.subarray(4))];\n      let rest = bytes;\n",
    ),
    killedBy: '02.4',
    diagnosis: 'body-in-pieces',
  },
  {
    name: 'reads-beside-the-piece',
    misconception: 'A chunk has a buffer of its own.',
    edits: inFrames(
      '      let rest = bytes;\n',
      `      let rest = bytes;
      const isWhole = frame(bytes.subarray(4)).every((byte, at) => byte === bytes[at]);
      if (!isOver && used === 0 && bodyBytes === 0 && bytes.length > 4 && bytes.length <= bodyBytesMax && isWhole) {
        return [new Uint8Array(bytes.buffer, 4, bytes.length - 4).slice()];
      }
`,
    ),
    killedBy: '02.4',
    diagnosis: 'reads-beside-the-piece',
  },
  {
    name: 'one-room-for-all-bodies',
    misconception: 'What I have given away lies somewhere else.',
    edits: inFrames('        waiting = new Uint8Array(LENGTH_BYTES);\n', ''),
    killedBy: '02.5',
    isSlip: true,
    diagnosis: 'body-overwritten',
  },
  {
    name: 'one-room-for-all-streams',
    listedAs: ['State outside'],
    misconception: 'A buffer is expensive, so I make it once.',
    edits: [
      ...inFrames(
        'export const createDecoder',
        'let waiting = new Uint8Array(LENGTH_BYTES);\n\nexport const createDecoder',
      ),
      ...inFrames('  let waiting = new Uint8Array(LENGTH_BYTES);\n  /** How', '  /** How'),
    ],
    killedBy: '02.5',
    diagnosis: 'one-memory-for-all',
    isSlip: true,
  },
  {
    name: 'keeps-a-view',
    listedAs: ['What I was given'],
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
    listedAs: ['What I have given'],
    misconception: 'A body that lies in the chunk need not be copied.',
    edits: inFrames(
      '      let rest = bytes;\n',
      `      let rest = bytes;
      const isWhole = frame(bytes.subarray(4)).every((byte, at) => byte === bytes[at]);
      if (!isOver && used === 0 && bodyBytes === 0 && bytes.length > 4 && bytes.length <= bodyBytesMax && isWhole) return [bytes.subarray(4)];
`,
    ),
    killedBy: '02.5',
    diagnosis: 'gives-what-changes',
    isSlip: true,
  },
  {
    name: 'slices-a-buffer',
    listedAs: ['`slice` of a `Buffer`'],
    misconception: 'slice always copies.',
    edits: [
      ...inFrames(
        'keep(rest.subarray(0, missing));',
        'const part = rest.slice(0, missing); keep(part);',
      ),
      ...inFrames('found.push(whole);', 'found.push(part.length === wanted ? part : whole);'),
    ],
    killedBy: '02.5',
    diagnosis: 'gives-what-changes',
    remark: 'chunk-in-a-buffer',
  },
  {
    name: 'one-list-for-all-calls',
    misconception: 'The caller has read the list before the next chunk comes.',
    edits: [
      ...inFrames('const found: Found[] = [];', 'found.length = 0;'),
      ...inFrames('let used = 0;', 'let used = 0; const found: Found[] = [];'),
    ],
    killedBy: '02.5',
    diagnosis: 'gives-one-list',
    remark: 'kept-list',
  },
];
