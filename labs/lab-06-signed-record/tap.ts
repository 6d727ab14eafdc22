/**
 * The tap of lab 06 (signed record): the part of the `graft` scenario that runs inside the learner's node. It records
 * whether that node accepted the signature of each Hello.
 */
import type { Tap } from '../harness/graft/tap.ts';

/** Whether the Hello was accepted, by the channel binding of the connection. */
export type Report = { [binding: string]: boolean };

export const createTap = (): Tap<Report> => {
  const verdicts: Report = {};
  return {
    layers: (layers) => ({
      records(options) {
        const records = layers.records(options);
        return {
          ...records,
          checkHello(transcript, signature) {
            const isConvinced = records.checkHello(transcript, signature);
            verdicts[transcript.binding] = isConvinced;
            return isConvinced;
          },
        };
      },
    }),
    answer: () => verdicts,
  };
};
