/**
 * Tracks foreigners: nodes that this node has met but cannot connect to, because they belong to another network or use
 * another transport.
 *
 * To the operator, either mistake looks as if packets were being dropped, so each such node is reported once. Anybody
 * can make new keys, so both the memory and the number of reports are limited.
 */
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { createTokenBucket } from '#reference/layers/shared/token-bucket.ts';

/** The maximum number of foreigners in memory. The one that was met least recently is evicted first. */
export const FOREIGNERS_MAX = 64;
/** The rate limit for reports: a burst of `FOREIGN_REPORTS_MAX`, then one every `FOREIGN_REPORT_SPACING_MS`. */
export const FOREIGN_REPORTS_MAX = 16;
export const FOREIGN_REPORT_SPACING_MS = 60_000;
/** A foreigner that is still there is met again within a minute or two. After this time, it counts as gone. */
export const FOREIGNER_MS_MAX = 300_000;

export interface ForeignersOptions {
  /**
   * This node's DID. A foreigner with the same key is not reported, because its owner uses the key in a second network.
   */
  readonly self: Did;
  readonly monotonic: Host['monotonic'];
  /** Called once for each node and network. */
  readonly onNewForeigner: (foreigner: Foreigner) => void;
}

export interface Foreigners {
  /**
   * Records a foreigner, after a connection has ended because the peer belongs to another network, or after discovery
   * has found a node with another transport.
   */
  meet(foreigner: Foreigner): void;
  /** Removes a node from the list. Call it when that node has become a peer. */
  forget(did: Did): void;
  /** The foreigners that were met within `FOREIGNER_MS_MAX`, the most recent first. */
  list(): readonly Foreigner[];
}

interface Met {
  readonly foreigner: Foreigner;
  readonly at: number;
  readonly isReported: boolean;
}

export const createForeigners = ({
  self,
  monotonic,
  onNewForeigner,
}: ForeignersOptions): Foreigners => {
  /** The foreigners by DID and network, the most recent last. */
  const known = new Map<string, Met>();
  const reports = createTokenBucket(FOREIGN_REPORT_SPACING_MS, FOREIGN_REPORTS_MAX);

  return {
    meet(foreigner) {
      if (foreigner.did === self) return;
      const at = monotonic();
      const key = `${foreigner.did} ${foreigner.network}`;
      const before = known.get(key);
      const isNew = before?.isReported !== true && reports.take(at);
      // The address that this node has dialled is more useful than the one from which it was dialled.
      const isBetter = foreigner.side === 'dialler' || before?.foreigner.side !== 'dialler';
      known.delete(key);
      known.set(key, {
        foreigner: isBetter ? foreigner : before.foreigner,
        at,
        isReported: isNew || before?.isReported === true,
      });
      const [oldest] = known.keys();
      if (known.size > FOREIGNERS_MAX) known.delete(oldest!);
      if (isNew) onNewForeigner(foreigner);
    },
    forget(did) {
      for (const [key, { foreigner }] of known) if (foreigner.did === did) known.delete(key);
    },
    list: () =>
      [...known.values()]
        .filter(({ at }) => monotonic() - at < FOREIGNER_MS_MAX)
        .map(({ foreigner }) => foreigner)
        .reverse(),
  };
};
