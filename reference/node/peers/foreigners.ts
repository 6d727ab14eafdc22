/**
 * Foreigners: nodes that this node has met and cannot link with, because their network or their transport is another
 * one.
 *
 * Either mistake looks like a network that stops packets. So each of these nodes is reported, once.
 * Anybody can make new keys, so both the memory and the number of reports are limited.
 */
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { createTokenBucket } from '#reference/layers/shared/token-bucket.ts';

/** Foreigners in memory. The one that was met longest ago is forgotten first. */
export const FOREIGNERS_MAX = 64;
/** So many are reported at once, then one in so much time. */
export const FOREIGN_REPORTS_MAX = 16;
export const FOREIGN_REPORT_SPACING_MS = 60_000;
/** A foreigner that is still there is met again within a minute or two. After this time, it counts as gone. */
export const FOREIGNER_MS_MAX = 300_000;

export interface ForeignersOptions {
  /** A node with this key is not reported: its owner has joined a second network with it. */
  readonly self: Did;
  readonly monotonic: Host['monotonic'];
  /** Called once for each node and network. */
  readonly onNewForeigner: (foreigner: Foreigner) => void;
}

export interface Foreigners {
  /** A link has ended because the peer belongs to another network, or discovery found one with another transport. */
  meet(foreigner: Foreigner): void;
  /** This node is a peer now. */
  forget(did: Did): void;
  /** Those that were met in the last minutes, the latest first. */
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
  /** By DID and network, the latest last. */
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
