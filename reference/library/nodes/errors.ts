/** The one error class of `murmuration-kit/node`, and its codes. */
import type { HomeStatus } from '#contracts/acknowledged.ts';
import type { ProposeStatus, VoteStatus, WithdrawStatus } from '#contracts/certificates.ts';
import { Fault, type FaultCode } from '#contracts/faults.ts';
import type { LedgerStatus } from '#contracts/ledger.ts';
import type { TopicOpenStatus } from '#contracts/topics.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';

/** Nobody, or nothing for sure, has the name or the id that was given. */
type NotFound =
  | `${'person' | 'entry' | 'dispute' | 'proposal' | 'cursor'}_${'unknown' | 'ambiguous'}`
  | 'address_unknown'
  | 'currency_unknown'
  | 'topic_unknown';

/** What was given cannot be meant. */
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
  | 'person_replaced'
  | 'person_self'
  | 'person_similar'
  | 'person_twice'
  | 'score_out_of_range';

/** It was done before, or something else has to be done first. */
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
  | 'vote_wanted'
  | 'votes_split';

/** What went wrong, for programs. A later release may add codes, so a `switch` needs a `default`. */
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

/** The node has refused what it was asked, or something outside failed, such as the disk. */
export class NodeError extends Error {
  readonly code: NodeErrorCode;

  constructor(code: NodeErrorCode, message: string, options?: ErrorOptions) {
    super(commandsHere(message), options);
    this.name = 'NodeError';
    this.code = code;
  }
}

/** An error of the kit as programs get it. A defect stays as it is. */
export const asNodeError = <Thrown>(error: Thrown): Thrown | NodeError =>
  error instanceof Fault ? new NodeError(error.code, error.message, error) : error;

/** Runs something of the kit that throws a Fault. */
export const withNodeErrors = async <Value>(run: () => Promise<Value>): Promise<Value> => {
  try {
    // Awaited here, so that the stack of the error leads to the call in the program.
    return await run();
  } catch (error) {
    throw asNodeError(error);
  }
};
