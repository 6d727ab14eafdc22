/**
 * Decides what quarantine does with a claim (an unverified record) that gossip did not deliver to the ledger. The
 * decision depends on the event that gossip reported.
 *
 * Genuine records and forged ones are kept for the operator. A claim without the shape of a record is discarded,
 * because it could be anything, of any size.
 */
import type { GossipEvent } from '#contracts/effects.ts';
import { HASH_PATTERN, type Json, type RecordId } from '#contracts/identifiers.ts';
import type { DiscardStatus } from '#contracts/merge.ts';
import type { QuarantineStatus } from '#contracts/quarantine.ts';

/** The treatment of the claim that came with an event. `proven` means that its author really signed it. */
export type Disposition =
  | { readonly kind: 'discarded'; readonly status: DiscardStatus }
  | { readonly kind: 'quarantined'; readonly status: QuarantineStatus; readonly proven: boolean }
  | { readonly kind: 'pending' }
  /** The event is not about a claim. */
  | { readonly kind: 'none' };

const NONE: Disposition = { kind: 'none' };
const discarded = (status: DiscardStatus): Disposition => ({ kind: 'discarded', status });
const forged = (status: QuarantineStatus): Disposition => ({
  kind: 'quarantined',
  status,
  proven: false,
});
const genuine = (status: QuarantineStatus): Disposition => ({
  kind: 'quarantined',
  status,
  proven: true,
});

/** The disposition for each event of gossip. The type checker reports a new event that is missing here. */
export const DISPOSITIONS: { readonly [Event in GossipEvent]: Disposition } = {
  record_malformed: discarded('malformed'),
  record_topic_unknown: discarded('topic_unknown'),
  record_duplicate: discarded('duplicate'),
  record_network_mismatch: discarded('network_mismatch'),
  record_id_mismatch: forged('id_mismatch'),
  record_signature_invalid: forged('signature_invalid'),
  record_not_permitted: genuine('unauthorised'),
  record_links_malformed: genuine('sequence_conflict'),
  // Two conflicting records with smaller ids already prove the fork. This one is kept too, because somebody may have
  // been shown it as a payment.
  record_surplus_child: genuine('fork'),
  record_given_up: NONE,
  // These events come only from topics that delete old records, and a ledger never does.
  record_behind: NONE,
  record_dated_ahead: NONE,
  records_overdue: NONE,
  records_expired: NONE,
  gap_passed: NONE,
  ancestors_missing: { kind: 'pending' },
  fork_detected: NONE,
  response_unsolicited: NONE,
  digest_too_often: NONE,
  digest_repeated: NONE,
  filter_refused: NONE,
  pull_timed_out: NONE,
};

/** Returns the unverified `id` field of a claim, or null if that field does not have the form of an id. */
export const idIn = (claim: Json): RecordId | null => {
  const id = Object(claim)['id'] as unknown;
  return typeof id === 'string' && HASH_PATTERN.test(id) ? (id as RecordId) : null;
};
