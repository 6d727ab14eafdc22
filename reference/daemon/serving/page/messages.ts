/** The types of the JSON messages between the live page and its node, for payments, refunds and statements. */

/** A call of the method that the command `pay` or `refund` calls. */
export interface Order {
  readonly method: 'ledger.pay' | 'ledger.refund';
  readonly params: { readonly [name: string]: unknown };
}

/** An order as the node has understood it. */
export interface Review {
  /** The order to sign. However often it is sent, it is paid once. */
  readonly order: Order;
  /** The name and the DID of the payee. */
  readonly to: string;
  readonly did: string;
  readonly amount: string;
  readonly unit: string;
  readonly memo?: string;
  /** The beginning of the id of the entry that it gives back. */
  readonly refunds?: string;
  /** Notes about a new payee, or about an equal payment some seconds ago. */
  readonly notes: readonly string[];
  /** Warnings about forks and lost records. The member must have seen each one before signing. */
  readonly warnings: readonly string[];
}

/**
 * Why a request to review or to sign has not succeeded.
 *
 * - `refused`: this request has signed nothing. `anyway` is the order that overrides the refusal, if one does.
 * - `duplicate`: the node has signed the order, or an equal one, since its review.
 * - `unknown`: the node stops or is too slow, and may have signed or not.
 */
export interface Failure {
  readonly state: 'refused' | 'duplicate' | 'unknown';
  readonly reason: string;
  /** Whether a refused review shows that no earlier request has paid the order. */
  readonly isUnpaid?: boolean;
  readonly anyway?: Order;
}

/** The answer to `POST /review`, which signs nothing. */
export type ReviewAnswer = Failure | { readonly state: 'ready'; readonly review: Review };

/** The answer to `POST /sign`. */
export type SignAnswer =
  | Failure
  | { readonly state: 'paid'; readonly entry: string; readonly warnings: readonly string[] };

/** The body of `POST /statement`. A day is `2026-12-31`, or empty for no limit. */
export interface StatementRequest {
  readonly from: string;
  readonly to: string;
  readonly semicolon: boolean;
}

export type StatementAnswer =
  { readonly csv: string; readonly rows: number } | { readonly reason: string };

/** Sends a request with the token. Rejects with a reason for people if there is no answer in time, or an HTTP error. */
export type Post = <Answer>(path: string, body: object, timeoutMs?: number) => Promise<Answer>;
