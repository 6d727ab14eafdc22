/** Answers, computed: a solution must be right for the questions of every learner. Yours can be values. */
import { bytesOf, hexOf, type Explain, type Trace } from '#given/lab-02-frames';

/** 02.9 Each body is so short that the fourth byte of its frame is its length. */
export const trace: Trace = ({ pieces }) => {
  const pending: number[] = [];
  return pieces.map((piece) => {
    pending.push(...bytesOf(piece));
    const frames: number[][] = [];
    while (pending.length >= 4 + (pending[3] ?? 0)) frames.push(pending.splice(0, 4 + pending[3]!));
    return frames.map((frame) => hexOf(Uint8Array.from(frame.slice(4))));
  });
};

/**
 * 02.10 The first decoder loses a frame that shares a chunk with the one before it. The second one loses a frame
 * whose length is cut; with a cut after every frame, the first decoder loses none.
 */
export const explain: Explain = (fault, { frames, loses }) => {
  let end = 0;
  const ends = frames.map((frame) => (end += bytesOf(frame).length));
  if (fault === 'one-frame-a-piece') return ends.slice(0, loses - 2);
  return [...ends.slice(0, -1), ends[loses - 2]! + 2];
};
