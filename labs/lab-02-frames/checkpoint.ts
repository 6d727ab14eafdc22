/** Lists the checks of lab 02 (frames): writing a frame, finding frames in any chunks, and two questions. */
import { comparison, withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { decodingChecks } from './checks/decoding.ts';
import { endingCheck } from './checks/ending.ts';
import { explainCheck } from './checks/explain.ts';
import { framingCheck } from './checks/framing.ts';
import { withLongStreams } from './checks/long-streams.ts';
import { priceCheck } from './checks/prices.ts';
import { refusingCheck } from './checks/refusing.ts';
import { fedText, feedAll } from './checks/feeding.ts';
import { withSizeOnce } from './checks/size-once.ts';
import {
  AT_THE_LIMIT,
  FEWER_FRAMES,
  LATE_ENDS,
  MANY_CHUNKS,
  ONE_CHUNK,
  REUSED_CHUNKS,
} from './checks/sizes.ts';
import { drawStreams, smallerThan, streamText, type Stream } from './checks/streams.ts';
import { traceCheck } from './checks/trace.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import { createDecoder, frame } from './reference.ts';

const { oneFrame, severalFrames, anyCuts, ownBytes } = decodingChecks;

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, steps: 1_000_000_000 },
  checks: withHints(hints, [
    oneFrame,
    framingCheck,
    withSizeOnce(withLongStreams(severalFrames, ONE_CHUNK), FEWER_FRAMES),
    withLongStreams(anyCuts, MANY_CHUNKS),
    withSizeOnce(withLongStreams(ownBytes, REUSED_CHUNKS)),
    withSizeOnce(withLongStreams(refusingCheck, AT_THE_LIMIT)),
    withSizeOnce(withLongStreams(endingCheck, LATE_ENDS)),
    priceCheck,
    traceCheck,
    explainCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'what is in a body (lab 01), how many messages a peer may send (lab 04), who sends them (lab 06), compressed bodies, and messages of another version',
  reference: { frames: { createDecoder, frame } },
  versus: comparison<Stream>({
    noun: 'stream',
    place: { file: 'frames.ts', symbol: 'createDecoder' },
    inputs: ({ random }) => drawStreams(random, 200),
    observe: (parts, stream) => ({
      points: feedAll(parts, stream).map((fed, index) => ({
        at: `chunk ${index + 1}`,
        shows: { gives: fedText(fed) },
      })),
    }),
    smaller: smallerThan,
    inputText: streamText,
  }),
};
