/**
 * Effects: the actions that a layer asks the node to perform.
 *
 * The gossip layer does no I/O. It answers every input with a list of effects, and the node performs them in order. The
 * node sends no message before the writes of the same step are durable.
 */
import type { Did, Json, RecordId } from './identifiers.ts';
import type { TopicMessage } from './messages.ts';
import type { SignedRecord } from './records.ts';

/** One action for the node to perform. Effects are the only way in which gossip acts on the outside world. */
export type Effect =
  /** Store this record durably. */
  | { readonly effect: 'store'; readonly record: SignedRecord }
  /**
   * Delete a stored record. Either the topic's retention no longer covers it, or it is a surplus child of a fork:
   * gossip keeps only a few children of one record.
   */
  | { readonly effect: 'forget'; readonly id: RecordId }
  /** Pass the record to the topic's subscribers on this node. All its ancestors are held. */
  | {
      readonly effect: 'deliver';
      readonly record: SignedRecord;
      /** The peer that sent the last record that this record waited for. */
      readonly peer?: Did;
    }
  /** Send a message of any length. The node splits a message that does not fit into one frame. */
  | { readonly effect: 'send'; readonly peer: Did; readonly message: TopicMessage }
  /** Send one message to several peers. The node encodes it only once. */
  | { readonly effect: 'broadcast'; readonly peers: readonly Did[]; readonly message: TopicMessage }
  /** Call `elapsed(timer)` after `delayMs`. A timer replaces an earlier timer with the same name. */
  | { readonly effect: 'schedule'; readonly timer: string; readonly delayMs: number }
  /** Count an event, such as a refusal or a timeout. `event` is one of `GOSSIP_EVENTS`. */
  | {
      readonly effect: 'log';
      readonly event: GossipEvent;
      readonly peer?: Did;
      readonly detail?: string;
      /** The refused or deferred value as it was received, for the quarantine. */
      readonly claim?: Json;
    };

/** The names of the events that gossip counts. `modules/manual/refusals.md` explains each event. */
export const GOSSIP_EVENTS = [
  'record_malformed',
  'record_topic_unknown',
  'record_duplicate',
  'record_network_mismatch',
  'record_id_mismatch',
  'record_signature_invalid',
  'record_not_permitted',
  'record_links_malformed',
  'record_surplus_child',
  'record_given_up',
  'record_behind',
  'record_dated_ahead',
  'records_overdue',
  'records_expired',
  'gap_passed',
  'ancestors_missing',
  'fork_detected',
  'response_unsolicited',
  'digest_too_often',
  'digest_repeated',
  'filter_refused',
  'pull_timed_out',
] as const;
/** One of `GOSSIP_EVENTS`. */
export type GossipEvent = (typeof GOSSIP_EVENTS)[number];
