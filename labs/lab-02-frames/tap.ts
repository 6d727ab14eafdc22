/**
 * Records the chunks that the learner's decoder gets on the first connection of their node. This tap is part of lab
 * 02's graft (a run of the learner's code in a real node). It runs inside that node, and reports to `story.ts`.
 */
import type { Tap } from '../harness/graft/tap.ts';
import type { Decoder } from './given.ts';

/** For each call of `push`, the size of the chunk, and the number of bodies that came back. */
export type Report = readonly { readonly bytes: number; readonly bodies: number }[];

export const createTap = (): Tap<Report> => {
  const pushes: Report[number][] = [];
  let isFirst = true;
  return {
    parts(parts) {
      const create = parts['frames']!['createDecoder'] as (bodyBytesMax: number) => Decoder;
      const createDecoder: typeof create = (bodyBytesMax) => {
        const decoder = create(bodyBytesMax);
        if (!isFirst) return decoder;
        isFirst = false;
        return {
          push(chunk) {
            const bytes = chunk.length;
            const found = decoder.push(chunk);
            pushes.push({ bytes, bodies: Array.isArray(found) ? found.length : 0 });
            return found;
          },
          end: () => decoder.end(),
        };
      };
      return { ...parts, frames: { ...parts['frames'], createDecoder } };
    },
    answer: () => pushes,
  };
};
