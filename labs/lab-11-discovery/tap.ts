/**
 * The tap of the graft: what the learner's table makes of each announced address. From outside, a story would not see a
 * wrong table, because ann and ben dial yours by their own tables.
 */
import type { Tap } from '../harness/graft/tap.ts';

/** By DID and announced address: the addresses of that peer in the table, right after the first such announcement. */
export type Report = { [did: string]: { [address: string]: readonly string[] } };

export const createTap = (): Tap<Report> => {
  const report: Report = Object.create(null);
  return {
    layers: (layers) => ({
      discovery(options) {
        const discovery = layers.discovery(options);
        return {
          ...discovery,
          sighted(now, sighting) {
            const events = discovery.sighted(now, sighting);
            const { did, address, ttlSeconds } = sighting;
            const claims = discovery.candidates().filter((claim) => claim.did === did);
            if (ttlSeconds > 0) (report[did] ??= {})[address] ??= claims.map((claim) => claim.address);
            return events;
          },
        };
      },
    }),
    answer: () => report,
  };
};
