/**
 * Bodies: the content of a record, for each kind of record.
 *
 * All kinds share the fields around the body: see `SignedRecord` in `records.ts`.
 *
 * Amounts are in _minor units_, the smallest unit of a currency. With two decimals, 10 hours are 1000 minor units.
 */
import type { Grant } from './genesis.ts';
import type { Did, RecordId, Topic } from './identifiers.ts';

/** Maximum number of account lines in one entry. */
export const LINES_MAX = 256;
/** Maximum size of a memo, in bytes of UTF-8. */
export const MEMO_BYTES_MAX = 4_096;
/** Maximum size of a note, in bytes of UTF-8. */
export const NOTE_BYTES_MAX = 16_384;

/** One account line of an entry. It has either `debit` or `credit`: an integer in minor units, as a decimal string. */
export interface EntryLine {
  readonly account: Did;
  /** The account provided a service, so its balance rises by this amount. */
  readonly debit?: string;
  /** The account received a service, so its balance falls by this amount. */
  readonly credit?: string;
}

/** The amount of a line, in minor units. */
export const amountOf = ({ debit, credit }: EntryLine): bigint => BigInt(debit ?? credit ?? '0');

/** The debits minus the credits of each account in these lines, in minor units. */
export const netsOf = (
  lines: readonly EntryLine[],
  amounts = lines.map(amountOf),
): ReadonlyMap<Did, bigint> => {
  const nets = new Map<Did, bigint>();
  for (const [index, { account, debit }] of lines.entries()) {
    const amount = amounts[index]!;
    nets.set(account, (nets.get(account) ?? 0n) + (debit === undefined ? -amount : amount));
  }
  return nets;
};

/** The body of a record of kind `icn/entry/1`. */
export interface EntryBody {
  readonly accounts: readonly EntryLine[];
  readonly memo?: string;
  /** The contract that this payment follows: the SHA-256 of its canonical JSON, in 64 lower-case hex digits. */
  readonly contract?: string;
  /** The entry that this entry refunds, in whole or in part. The ledger judges a refund like any other entry. */
  readonly refunds?: RecordId;
}

/** The body of a record of kind `icn/dispute/1`: a party of an entry objects to it. */
export interface DisputeBody {
  readonly entry: RecordId;
  /** The reason has at most `MEMO_BYTES_MAX` bytes. */
  readonly reason: string;
}

/** The body of a record of kind `icn/trust/1`: how far the author trusts `subject`, until `expiresAt`. */
export interface TrustBody {
  readonly subject: Did;
  /** The trust score, from 0 to 1. */
  readonly score: number;
  /** The time of expiry, in milliseconds since 1970. */
  readonly expiresAt: number;
}

/** The body of a record of kind `icn/note/1`: a text that was published in an open topic. */
export interface NoteBody {
  readonly text: string;
}

/**
 * A state of the ledger: all chains up to the heads, and the Merkle roots of their entries and balances.
 *
 * A node that holds the heads also holds their ancestors, so it can compute both roots itself. A steward (a member who
 * votes on decisions) votes for a checkpoint only if the computed roots equal the proposed ones.
 */
export interface Checkpoint {
  readonly kind: 'checkpoint';
  /**
   * The last entry of each chain that has grown since the previous checkpoint, sorted. The other chains keep their
   * ends, so a checkpoint covers everything that an earlier one covered. If a head comes after a fork, the checkpoint
   * chooses the branch of that head.
   */
  readonly heads: readonly RecordId[];
  /** The number of records that the checkpoint covers, in all chains. */
  readonly count: number;
  /** The Merkle root of the sorted ids of the covered records, in 64 hex digits. */
  readonly entriesRoot: string;
  /**
   * The Merkle root of the balances, sorted by topic and account, in 64 hex digits. The balances result from the
   * covered records and from earlier rulings.
   */
  readonly balancesRoot: string;
}

/** Credit that the stewards grant in addition to the grants in the genesis (the founding document). */
export interface GrantDecision {
  readonly kind: 'grant';
  readonly grants: readonly Grant[];
}

/**
 * A decision that ends a dispute. Its debits and credits are equal. Only a ruling may lower the balance of an account
 * that did not sign.
 */
export interface Ruling {
  readonly kind: 'ruling';
  readonly topic: Topic;
  readonly dispute: RecordId;
  readonly accounts: readonly EntryLine[];
  readonly reason: string;
}

/** New stewards and their quorum. They decide from the next certificate on. */
export interface StewardsDecision {
  readonly kind: 'stewards';
  readonly stewards: readonly Did[];
  readonly quorum: number;
}

/**
 * The content of a certificate. A node can verify a checkpoint, so it votes for one automatically. People decide the
 * other kinds.
 */
export type Decision = Checkpoint | GrantDecision | Ruling | StewardsDecision;

/** The body of a record of kind `icn/proposal/1`. If it is certified, the record's id becomes the certificate's id. */
export interface ProposalBody {
  readonly epoch: number;
  /** The number of the last certificate plus 1. The first certificate has the number 1. */
  readonly number: number;
  /** The id of the last certificate. Null in a proposal for the number 1. */
  readonly certificate: RecordId | null;
  readonly decision: Decision;
}

/** The body of a record of kind `icn/vote/1`. */
export interface VoteBody {
  readonly epoch: number;
  readonly number: number;
  readonly proposal: RecordId;
}

/** The body of each kind of record. The kind is part of the hash, so nobody can change the kind of a record. */
export interface RecordBodies {
  readonly 'icn/entry/1': EntryBody;
  readonly 'icn/dispute/1': DisputeBody;
  readonly 'icn/trust/1': TrustBody;
  readonly 'icn/note/1': NoteBody;
  readonly 'icn/proposal/1': ProposalBody;
  readonly 'icn/vote/1': VoteBody;
}
/** The name of a kind of record. */
export type RecordKind = keyof RecordBodies;
