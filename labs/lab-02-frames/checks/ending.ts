/** Check 02.7 (frames): the decoder's `end` returns true between frames, and false inside a frame. */
import { check, type Check, type Finding } from '#checkpoint';
import { around } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import * as given from '../given.ts';
import { decoderFor } from './feeding.ts';
import { causesOfOverwriting } from './judging.ts';
import {
  byteByByte,
  bytesOf,
  cutAt,
  drawOrdinary,
  edgesOf,
  LENGTH_BYTES,
  shownBytes,
  streamOf,
  type Stream,
} from './streams.ts';

/** A stream that ends after its first `bytes` bytes. */
export interface Ending {
  readonly stream: Stream;
  readonly bytes: number;
}

const piecesUntil = ({ stream, bytes }: Ending) =>
  cutAt(
    bytesOf(stream).slice(0, bytes),
    stream.cuts.filter((cut) => cut < bytes),
  ).filter(({ length }) => length > 0);

const endText = (ending: Ending): string => {
  const pieces = piecesUntil(ending).map((piece) => shownBytes(piece));
  return [...pieces, 'end'].join(' | ');
};

const judgeEnd = (ending: Ending, saw: string): Finding | undefined => {
  const { stream, bytes } = ending;
  const edges = [0, ...edgesOf(stream.bodies)];
  const begun = bytes - edges.findLast((edge) => edge <= bytes)!;
  const isClean = begun === 0;
  if (saw === String(isClean)) return undefined;
  const common = {
    input: endText(ending),
    saw: `end() gives ${saw}`,
    expected: String(isClean),
    call: 'end',
  };
  if (isClean) {
    return {
      ...common,
      diagnosis: 'end-between-frames-refused',
      headline: `The stream ended ${bytes === 0 ? 'before the first frame' : 'between two frames'}, and end() does not give true`,
      because: 'every frame that has begun is complete',
    };
  }
  const inLength = begun < LENGTH_BYTES;
  const missing = inLength
    ? `${LENGTH_BYTES - begun} of the 4 bytes of a length are missing`
    : 'the length has come, and its body is not complete';
  return {
    ...common,
    diagnosis: inLength ? 'end-inside-a-length' : 'end-inside-a-body',
    headline: `The stream ended inside a ${inLength ? 'length' : 'frame'}, and end() does not notice`,
    because: `${missing}: the message is lost, and the peer does not know it`,
  };
};

/** Returns every possible ending of the stream: before its first byte, and after each byte. */
const everyEnd = (stream: Stream): readonly Ending[] =>
  Array.from({ length: bytesOf(stream).length + 1 }, (_, bytes) => ({ stream, bytes }));

export const endingCheck: Check = check<Ending, string>({
  id: '02.7',
  after: ['02.2', '02.4'],
  law: 'A stream may end between frames, and nowhere else',
  points: 8,
  place: { file: 'frames.ts', symbol: 'end' },
  inputs({ random }): readonly Ending[] {
    const streams = [streamOf([2]), streamOf(drawOrdinary(random, 3, 5))];
    return [
      ...streams.flatMap((stream) => [stream, byteByByte(stream)].flatMap(everyEnd)),
      // The second chunk completes one frame and begins the next, and zeros are buffered like any other byte.
      ...everyEnd({ ...streamOf([], { cuts: [5] }), bodies: ['00 00', '00 00'] }),
      ...[3, 4, 259, 260].map((bytes) => ({ stream: streamOf([256], { cuts: [100] }), bytes })),
      // The last chunk begins anywhere in the first frame, and ends anywhere in the second.
      ...[1, 4, 5, 6].flatMap((cut) => everyEnd(streamOf([2, 2], { cuts: [cut] })).slice(6)),
      // A body is about as long as a length prefix, so a count of missing bytes does not show which is being read.
      ...around(LENGTH_BYTES).flatMap((length) => everyEnd(streamOf([length]))),
    ];
  },
  observe(parts, ending: Ending, _others, load = () => parts): string {
    const decoder = decoderFor(load(), ending.stream);
    for (const [index, piece] of piecesUntil(ending).entries()) {
      named(`push ${index + 1}`, () => decoder.push(given.bytesOf(piece.join(' '))));
    }
    return literalOf(named('end', () => decoder.end()));
  },
  judge: judgeEnd,
  causes: causesOfOverwriting,
  inputText: endText,
  proves: (count) => `${count} streams that end between frames, in a length or in a body`,
});
