/**
 * Undelivered claims: what quarantine makes of each claim that gossip did not deliver to the ledger.
 *
 * Genuine records and forged ones are kept for the operator. A claim without the shape of a record is not, because it
 * could be anything, of any size.
 */
import type { GossipEvent } from '#contracts/effects.ts';
import { HASH_PATTERN, type Json, type RecordId } from '#contracts/identifiers.ts';
import type { DiscardStatus } from '#contracts/merge.ts';
import type { QuarantineStatus } from '#contracts/quarantine.ts';

/** What an event means for the claim that came with it. */
export type Fate =
  | { readonly fate: 'discarded'; readonly status: DiscardStatus }
  | { readonly fate: 'quarantined'; readonly status: QuarantineStatus; readonly proven: boolean }
  | { readonly fate: 'pending' }
  /** The event is about no claim. */
  | { readonly fate: 'none' };

const NONE: Fate = { fate: 'none' };
const discarded = (status: DiscardStatus): Fate => ({ fate: 'discarded', status });
const forged = (status: QuarantineStatus): Fate => ({
  fate: 'quarantined',
  status,
  proven: false,
});
const genuine = (status: QuarantineStatus): Fate => ({ fate: 'quarantined', status, proven: true });

/** Every event of gossip. The type checker finds a missing one. */
export const FATES: { readonly [Event in GossipEvent]: Fate } = {
  record_malformed: discarded('malformed'),
  record_topic_unknown: discarded('topic_unknown'),
  record_duplicate: discarded('duplicate'),
  record_network_mismatch: discarded('network_mismatch'),
  record_id_mismatch: forged('id_mismatch'),
  record_signature_invalid: forged('signature_invalid'),
  record_not_permitted: genuine('unauthorised'),
  record_links_malformed: genuine('sequence_conflict'),
  // Two smaller children prove the fork already, but somebody may have been shown this one as a payment.
  record_surplus_child: genuine('fork'),
  record_given_up: NONE,
  // These events come only from topics that forget, and those are no ledgers.
  record_behind: NONE,
  record_dated_ahead: NONE,
  gap_passed: NONE,
  ancestors_missing: { fate: 'pending' },
  fork_detected: NONE,
  response_unsolicited: NONE,
  digest_too_often: NONE,
  digest_repeated: NONE,
  filter_refused: NONE,
  pull_timed_out: NONE,
};

/** The id that a claim gives itself, if it has the form of one. */
export const idIn = (claim: Json): RecordId | null => {
  const id = Object(claim)['id'] as unknown;
  return typeof id === 'string' && HASH_PATTERN.test(id) ? (id as RecordId) : null;
};
