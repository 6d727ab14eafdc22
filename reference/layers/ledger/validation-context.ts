/**
 * Evidence: all that the verdict of a record may depend on.
 *
 * Most of it is the past of the record: everything that its author had seen when signing. That is all that
 * can be reached over `previous` and `parents`, and it is read without walking there. Each held record keeps
 * how far its author could see, and a past is what the linked records show together (frontier.ts).
 */
import type { Credit } from '#contracts/ledger.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { disputedBy, faultOfDispute } from './disputes.ts';
import { formOf, type Form } from './form.ts';
import { heldOf, type Held } from './stored-entry.ts';
import { gainsOf } from './receipts.ts';
import { joinSights, showsStanding } from './frontier.ts';
import { ROOT, type Chain, type Place, type State } from './state.ts';

/** What the judge is told of one record. */
export interface Evidence {
  readonly record: SignedRecord;
  readonly form: Form;
  /** It was added before. */
  readonly isKnown: boolean;
  /** What it lacks to be judged: an ancestor, or the certificate that it names. */
  readonly missing: RecordId | undefined;
  /** The record that `previous` names. */
  readonly previous: Held | undefined;
  readonly past: Past;
  /** Of a dispute: why its author may not file it. */
  readonly objection: () => string | undefined;
  /** What the author had and might owe, before this record. */
  readonly credit: () => Found;
}

/** How far an author could see. */
export interface Past {
  /** Chain by chain (see frontier.ts), with one column to spare for an author's first. */
  readonly sight: Int32Array;
  /** Number of the newest certificate; 0 without one. */
  readonly seen: number;
}

/** An account's credit, and how much the account had provided to others. */
interface Found extends Credit {
  readonly provided: bigint;
}

/** Of a record that waits: it is not judged by its past. */
const UNSEEN: Past = { sight: new Int32Array(0), seen: 0 };

/** Gathers the evidence about a record. */
export const evidenceOf = (state: State, record: SignedRecord, isKnown = false): Evidence => {
  const { rows } = state;
  const { topic, author } = record;
  const missing = missingOf(state, record);
  const previous = record.previous === null ? undefined : heldOf(rows, record.previous);
  const past = missing === undefined ? pastOf(state, record) : UNSEEN;
  const { sight, seen } = past;
  const sightingOf = ({ index }: Chain): number => sight[index] ?? 0;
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
      const stoodThen = ({ chain, row }: Held): boolean =>
        chain?.topic === topic && showsStanding(rows, sightingOf(chain), row);
      return faultOfDispute(author, about, heldOf(rows, about), stoodThen);
    },
    credit: () => creditAfter(state, { topic, account: author, end, seen, sightingOf }),
  };
};

/** What a record lacks to be judged: an ancestor, or the certificate that it names. */
export const missingOf = ({ rows, limits }: State, record: SignedRecord): RecordId | undefined => {
  const link = linksOf(record).find((id) => !rows.ids.has(id));
  const { certificate } = record;
  if (link !== undefined || certificate === undefined) return link;
  return limits.numberOf(certificate) === undefined ? certificate : undefined;
};

/** What the links and the certificate of a record show together. */
const pastOf = ({ rows, chainsCount, limits }: State, record: SignedRecord): Past => {
  const links = linksOf(record).map((id) => rows.ids.rowOf(id)!);
  const sights = links.map((link) => rows.sights.at(link));
  const { certificate } = record;
  let seen = (certificate !== undefined && limits.numberOf(certificate)) || 0;
  for (const link of links) seen = Math.max(seen, rows.seen.at(link));
  return { sight: joinSights(rows, sights, chainsCount + 1), seen };
};

/** Whose credit is asked for, and from where it is seen. */
interface CreditQuestion {
  readonly topic: Topic;
  readonly account: Did;
  /** The last record of its own chain; the root before the first. */
  readonly end: Place;
  /** Number of the newest certificate seen. */
  readonly seen: number;
  /** How far the chains of the others are seen. */
  readonly sightingOf: (chain: Chain) => number;
}

/** What an account finds for its next record: what others gave it, less what it spent, and how much it may owe. */
export const creditAfter = (
  { books, rows, limits }: State,
  { topic, account, end, seen, sightingOf }: CreditQuestion,
): Found => {
  const provided = gainsOf(rows, books.get(topic)?.accounts.get(account), sightingOf);
  const sequence = rows.sequences.at(end) + 1;
  return {
    balance: BigInt(rows.spent[end]!) + provided,
    limit: limits.limitOf({ topic, account, sequence, seen, provided }),
    provided,
  };
};
