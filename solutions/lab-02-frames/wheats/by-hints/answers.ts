/** The answers of a learner who follows each third hint word for word. */
import { bytesOf, hexOf, type Explain, type Trace } from '#given/lab-02-frames';

/** The number of bytes up to the end of each part. */
const endsOf = (parts: readonly string[]): readonly number[] =>
  parts.map((_, index) => bytesOf(parts.slice(0, index + 1).join(' ')).length);

// Ignore the chunks first, and mark the frames in the 20 bytes. Bytes in a body can look like a length. Then see in
// which chunk each frame ends, and write down the whole body there.
export const trace: Trace = ({ pieces }) => {
  const bytes = bytesOf(pieces.join(' '));
  const answer = pieces.map((): string[] => []);
  for (let at = 0; at < bytes.length;) {
    const end = at + 4 + bytes[at + 3]!;
    answer[endsOf(pieces).findIndex((each) => end <= each)]!.push(
      hexOf(bytes.subarray(at + 4, end)),
    );
    at = end;
  }
  return answer;
};

// For one-frame-a-piece, cut between all frames, except before the frame that must be lost. For length-in-one-piece,
// cut between all frames, and also inside the length of the frame that must be lost.
export const explain: Explain = (fault, { frames, loses }) => {
  const between = endsOf(frames).slice(0, -1);
  const before = between[loses - 2]!;
  return fault === 'one-frame-a-piece'
    ? between.filter((cut) => cut !== before)
    : [...between, before + 1];
};
