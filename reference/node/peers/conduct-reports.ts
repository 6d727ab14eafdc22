/**
 * Reports the good and bad actions of each peer (each a `Deed`) to the trust layer, which rates the peer's conduct.
 *
 * A peer is blamed only for its own actions. It is not blamed for a duplicate record, or for a record that waits for
 * its ancestors. Nor is it blamed for a message about a topic that is not open here, because the topic may be open
 * elsewhere, or for a record whose author may not publish, because each node decides that for itself. An entry that the
 * ledger refuses is reported only if its author sent it.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Verdict } from '#contracts/ledger.ts';
import type { NodeCount } from '#contracts/node.ts';
import type { Deed, TrustLayer } from '#contracts/trust.ts';

/** The counted events that are the fault of the peer, and how each is reported. */
const DEEDS: { readonly [Event in NodeCount]?: Deed } = {
  record_malformed: 'malformed',
  record_network_mismatch: 'malformed',
  record_topic_unknown: 'malformed',
  record_links_malformed: 'malformed',
  record_id_mismatch: 'forged',
  record_signature_invalid: 'forged',
  response_unsolicited: 'unsolicited',
  digest_too_often: 'spammed',
  filter_refused: 'malformed',
};

/** After a pull has timed out, this many unsolicited frames are tolerated, because they may be its late answer. */
const LATE_FRAMES_MAX = 32;

export interface ConductReportsOptions {
  readonly self: Did;
  readonly trust: Pick<TrustLayer, 'noted'>;
  readonly monotonic: Host['monotonic'];
  /** The verdict of the ledger on an entry that was delivered. */
  readonly verdict: (id: RecordId) => Verdict | undefined;
}

export interface ConductReports {
  /** Handles a counted event. If `peer` is a DID, that peer caused the event. */
  onCounted(event: NodeCount, peer: unknown): void;
  /**
   * Rates the effects of a peer's message. The caller must have performed them, so that the ledger has its verdicts.
   */
  afterRemoteEffects(peer: Did, effects: readonly Effect[]): void;
  onDisconnected(peer: Did): void;
}

export const createConductReports = ({
  self,
  trust,
  monotonic,
  verdict,
}: ConductReportsOptions): ConductReports => {
  /** The number of late frames that are still tolerated from each peer. */
  const late = new Map<Did, number>();

  const note = (peer: Did, deed: Deed): void => trust.noted(monotonic(), peer, deed);

  const isForgiven = (peer: Did): boolean => {
    const left = late.get(peer) ?? 0;
    if (left > 1) late.set(peer, left - 1);
    else late.delete(peer);
    return left > 0;
  };

  const isRefused = (id: RecordId): boolean => {
    const status = verdict(id)?.status;
    return status !== undefined && status !== 'accepted' && status !== 'pending';
  };

  return {
    onCounted(event, who) {
      // Records that are imported from a file have this node as their source.
      if (typeof who !== 'string' || who === self) return;
      const peer = who as Did;
      if (event === 'pull_timed_out') late.set(peer, LATE_FRAMES_MAX);
      const deed = DEEDS[event];
      if (deed === undefined || (deed === 'unsolicited' && isForgiven(peer))) return;
      note(peer, deed);
    },
    afterRemoteEffects(peer, effects) {
      for (const effect of effects) {
        if (effect.effect === 'store') note(peer, 'served');
        if (effect.effect !== 'deliver' || effect.record.author !== peer) continue;
        if (isRefused(effect.record.id)) note(peer, 'overdrew');
      }
    },
    onDisconnected: (peer) => void late.delete(peer),
  };
};
