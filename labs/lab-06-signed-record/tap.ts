/** The tap of the graft: whether the signature of each Hello has convinced yours. */
import type { Tap } from '../harness/graft/tap.ts';

/** By the channel binding of the connection. */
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
