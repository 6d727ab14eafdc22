/** Answers, computed: a solution must be right for the questions of every learner. Yours can be values. */
import { bytesOf, hexOf, type Explain, type Trace } from '#given/lab-02-frames';
import { createDecoder } from './frames.ts';

/** 02.9 A decoder knows it. */
export const trace: Trace = ({ pieces }) => {
  const decoder = createDecoder(20);
  return pieces.map((piece) => decoder.push(bytesOf(piece)).map((body) => hexOf(body)));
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
