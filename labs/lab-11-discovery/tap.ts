/**
 * Records, inside the learner's node, what the table of lab 11 (discovery) contains after each announcement. The
 * scenario in `story.ts` needs this observer (a "tap"). From outside, a wrong table would go unnoticed, because the
 * other nodes, ann and ben, dial the learner's node from their own tables.
 */
import type { Tap } from '../harness/graft/tap.ts';

/**
 * Maps a DID and an announced address to that peer's addresses in the table, right after the first such announcement.
 */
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
