/** 02.7: where a stream may end. */
import { check, type Check, type Finding } from '#checkpoint';
import { decoderOf } from './feeding.ts';
import {
  byteByByte,
  bytesOf,
  cutAt,
  drawLengths,
  edgesOf,
  LENGTH_BYTES,
  streamOf,
  type Stream,
} from './streams.ts';

/** A stream that ends after so many of its bytes. */
interface Ending {
  readonly stream: Stream;
  readonly bytes: number;
}

const piecesUntil = ({ stream, bytes }: Ending) =>
  cutAt(
    bytesOf(stream).slice(0, bytes),
    stream.cuts.filter((cut) => cut < bytes),
  ).filter(({ length }) => length > 0);

const endText = (ending: Ending): string => {
  const pieces = piecesUntil(ending).map((piece) => piece.join(' '));
  return [...pieces, 'end'].join(' | ');
};

const judgeEnd = (ending: Ending, saw: unknown): Finding | undefined => {
  const { stream, bytes } = ending;
  const edges = [0, ...edgesOf(stream.bodies)];
  const begun = bytes - edges.findLast((edge) => edge <= bytes)!;
  const isClean = begun === 0;
  if (saw === isClean) return undefined;
  const common = {
    input: endText(ending),
    saw: `end() gives ${String(saw)}`,
    expected: String(isClean),
  };
  if (typeof saw !== 'boolean') {
    return {
      ...common,
      diagnosis: 'no-answer',
      headline: 'end must return true or false',
      because: 'the node asks whether the last message was cut off',
    };
  }
  if (isClean) {
    return {
      ...common,
      diagnosis: 'end-between-frames-refused',
      headline: 'The stream ended between two frames, and end() says that it did not',
      because: 'no byte waits for the rest of a frame',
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

export const endingCheck: Check = check({
  id: '02.7',
  after: ['02.2', '02.4'],
  law: 'A stream may end between frames, and nowhere else',
  points: 8,
  place: { file: 'frames.ts', symbol: 'end' },
  inputs({ random }): readonly Ending[] {
    const streams = [streamOf([2]), streamOf(drawLengths(random, 3, 5))];
    return streams.flatMap((stream) =>
      [stream, byteByByte(stream)].flatMap((cut) =>
        Array.from({ length: bytesOf(stream).length + 1 }, (_, bytes) => ({ stream: cut, bytes })),
      ),
    );
  },
  observe(parts, ending: Ending): unknown {
    const decoder = decoderOf(parts, ending.stream.bodyBytesMax);
    for (const piece of piecesUntil(ending)) {
      decoder.push(Uint8Array.from(piece, (word) => Number.parseInt(word, 16)));
    }
    return decoder.end() ?? null;
  },
  judge: judgeEnd,
  inputText: endText,
  proves: (count) => `${count} ends, one after every byte`,
});
