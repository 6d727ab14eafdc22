/**
 * Builds the validation context of the incremental ledger: everything that the verdict of a record may depend on.
 *
 * Most of it comes from the causal history (`past`) of the record: all records that it reaches through `previous` and
 * `parents`. These links are not followed. Instead, each stored record has a frontier vector that describes its own
 * causal history, and the vectors of the linked records are joined (frontier.ts).
 */
import type { Credit } from '#contracts/ledger.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { disputedBy, objectionToDispute } from './disputes.ts';
import { formOf, type Amounts } from './form.ts';
import { findEntry, type StoredEntry } from './stored-entry.ts';
import { totalReceived } from './receipts.ts';
import { joinVectors, standsWithin } from './frontier.ts';
import { ROOT, type Chain, type Frontier, type LinkedRow, type LedgerState } from './state.ts';

/** The input of validation.ts for one record. */
export interface ValidationContext {
  readonly record: SignedRecord;
  readonly form: Amounts;
  /** Whether the record was added before. */
  readonly isKnown: boolean;
  /** An ancestor or a certificate that the record names, and that has not arrived. */
  readonly missing: RecordId | undefined;
  /** The record that `previous` names. */
  readonly previous: StoredEntry | undefined;
  readonly past: Past;
  /** Returns the reason if the record is a dispute that its author may not file. */
  readonly objection: () => string | undefined;
  /** The balance and the limit of the author before this record. */
  readonly credit: () => CreditDetails;
}

/** The causal history of a record: everything that its author could know. */
export interface Past {
  /** One frontier for each chain, and a spare one in case the record begins a new chain. */
  readonly vector: Int32Array;
  /** The number of the newest certificate, or 0. */
  readonly certificateNumber: number;
}

/** An account's credit, and the total that others had paid to the account. */
interface CreditDetails extends Credit {
  readonly provided: bigint;
}

/** The placeholder for a record that waits, because its causal history is not complete. */
const EMPTY_PAST: Past = { vector: new Int32Array(0), certificateNumber: 0 };

/** Collects the context of a record. Changes nothing. */
export const contextOf = (
  state: LedgerState,
  record: SignedRecord,
  isKnown = false,
): ValidationContext => {
  const { rows } = state;
  const { topic, author } = record;
  const missing = missingOf(state, record);
  const previous = record.previous === null ? undefined : findEntry(rows, record.previous);
  const past = missing === undefined ? pastOf(state, record) : EMPTY_PAST;
  const { vector, certificateNumber } = past;
  const frontierOf = ({ index }: Chain): Frontier => vector[index] ?? 0;
  const end = previous?.chain ? previous.row : ROOT;
  return {
    record,
    form: formOf(record),
    isKnown,
    missing,
    previous,
    past,
    objection() {
      const about = disputedBy(record);
      if (about === undefined || missing !== undefined) return undefined;
      const standsInPast = ({ chain, row }: StoredEntry): boolean =>
        chain?.topic === topic && standsWithin(rows, frontierOf(chain), row);
      return objectionToDispute(author, about, findEntry(rows, about), standsInPast);
    },
    credit: () =>
      creditAfter(state, { topic, account: author, end, certificateNumber, frontierOf }),
  };
};

/** An ancestor or a certificate that the record names, and that has not arrived. */
export const missingOf = (
  { rows, limits }: LedgerState,
  record: SignedRecord,
): RecordId | undefined => {
  const link = linksOf(record).find((id) => !rows.ids.has(id));
  const { certificate } = record;
  if (link !== undefined || certificate === undefined) return link;
  return limits.numberOf(certificate) === undefined ? certificate : undefined;
};

/** Joins the causal histories of the records that this record links to, and adds the certificate that it names. */
const pastOf = ({ rows, chainsCount, limits }: LedgerState, record: SignedRecord): Past => {
  const links = linksOf(record).map((id) => rows.ids.rowOf(id)!);
  const vectors = links.map((link) => rows.vectors.at(link));
  const { certificate } = record;
  let certificateNumber = (certificate !== undefined && limits.numberOf(certificate)) || 0;
  for (const link of links)
    certificateNumber = Math.max(certificateNumber, rows.certificateNumbers.at(link));
  return { vector: joinVectors(rows, vectors, chainsCount + 1), certificateNumber };
};

/** An account, and the causal history in which its credit is computed. */
interface CreditQuery {
  readonly topic: Topic;
  readonly account: Did;
  /** The last record of the account's own chain, or ROOT. */
  readonly end: LinkedRow;
  /** The number of the newest certificate in that causal history. */
  readonly certificateNumber: number;
  /** The frontiers of the other chains in that causal history. */
  readonly frontierOf: (chain: Chain) => Frontier;
}

/**
 * The balance and the limit for an account's next record. The balance is what the account has received from others,
 * minus what it has spent.
 */
export const creditAfter = (
  { topics, rows, limits }: LedgerState,
  { topic, account, end, certificateNumber, frontierOf }: CreditQuery,
): CreditDetails => {
  const provided = totalReceived(rows, topics.get(topic)?.accounts.get(account), frontierOf);
  const sequence = rows.sequences.at(end) + 1;
  return {
    balance: BigInt(rows.spent[end]!) + provided,
    limit: limits.limitOf({ topic, account, sequence, certificateNumber, provided }),
    provided,
  };
};
