/** The one error class of `murmuration-kit/node`, and its codes. */
import type { HomeStatus } from '#contracts/acknowledged.ts';
import type { ProposeStatus, VoteStatus, WithdrawStatus } from '#contracts/certificates.ts';
import { Fault, type FaultCode } from '#contracts/faults.ts';
import type { LedgerStatus } from '#contracts/ledger.ts';
import type { TopicOpenStatus } from '#contracts/topics.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';

/** The codes for a name or an id that is unknown or ambiguous. */
type NotFound =
  | `${'person' | 'entry' | 'dispute' | 'proposal' | 'cursor'}_${'unknown' | 'ambiguous'}`
  | 'address_unknown'
  | 'currency_unknown'
  | 'topic_unknown';

/** The codes for invalid input. */
type Unfit =
  | 'amount_malformed'
  | 'currency_last'
  | 'currency_malformed'
  | 'days_out_of_range'
  | 'method_unknown'
  | 'name_malformed'
  | 'name_needed'
  | 'params_invalid'
  | 'person_malformed'
  | 'person_not_member'
  | 'person_replaced'
  | 'person_self'
  | 'person_similar'
  | 'person_twice'
  | 'score_out_of_range';

/** The codes for an action that was already done, or that needs another step first. */
type Untimely =
  | 'busy'
  | 'no_peer_answered'
  | 'not_permitted'
  | 'nothing_to_refund'
  | 'paid_already'
  | 'key_forked'
  | 'key_replaced'
  | 'refunded_already'
  | 'ruled_already'
  | 'ruling_above_entry'
  | 'sync_incomplete'
  | 'topic_undecided';

/** The cause of a `NodeError`, for programs. A later release may add codes, so a `switch` needs a `default`. */
export type NodeErrorCode =
  | FaultCode
  | HomeStatus
  | Exclude<LedgerStatus, 'accepted'>
  | ProposeStatus
  | TopicOpenStatus
  | VoteStatus
  | WithdrawStatus
  | NotFound
  | Unfit
  | Untimely;

/** Reports that the node has refused a request, or that something outside it has failed, such as the disk. */
export class NodeError extends Error {
  readonly code: NodeErrorCode;

  constructor(code: NodeErrorCode, message: string, options?: ErrorOptions) {
    super(commandsHere(message), options);
    this.name = 'NodeError';
    this.code = code;
  }
}

/** Converts a `Fault` of the kit to a `NodeError`. Any other error, such as a bug, is returned unchanged. */
export const asNodeError = <Thrown>(error: Thrown): Thrown | NodeError =>
  error instanceof Fault ? new NodeError(error.code, error.message, error) : error;

/** Calls `run`, and converts a `Fault` that it throws to a `NodeError`. */
export const withNodeErrors = async <Value>(run: () => Promise<Value>): Promise<Value> => {
  try {
    // The result is awaited here, so that the stack of the error leads to the call in the program.
    return await run();
  } catch (error) {
    throw asNodeError(error);
  }
};
