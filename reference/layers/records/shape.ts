/**
 * Validates the shape of a record: which fields it has, their form, and whether they are consistent with each other.
 *
 * These checks need neither a key nor another record. The ledger, not this file, checks whether amounts are positive
 * and lines balance.
 *
 * Every field has a limit, and together these limits keep a record below `RECORD_BYTES_MAX`. The largest valid record
 * has 58 KiB, and a test checks that it stays within that maximum. So the total size does not need to be measured.
 */
import * as z from 'zod';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import {
  HASH_PATTERN,
  LEDGER_TOPIC_PATTERN,
  TRUST_TOPIC,
  type Did,
  type Json,
  type NetworkId,
  type Topic,
} from '#contracts/identifiers.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import {
  LINES_MAX,
  MEMO_BYTES_MAX,
  NOTE_BYTES_MAX,
  PARENTS_MAX,
  type RecordKind,
  type SignedRecord,
} from '#contracts/records.ts';
import { isPrivate, isReserved, TOPIC_PATTERN } from '#contracts/topics.ts';
import {
  decisionOf,
  lineOf,
  listOf,
  recordId,
  matching,
  textOf,
} from '#reference/layers/shared/schemas.ts';
import { SIGNATURE_PATTERN } from './signature.ts';

/** Parses unverified JSON as a record, or returns why it is malformed. */
export type ReadShape = (claim: Json) => Outcome<SignedRecord, 'malformed'>;

/** Makes the validator. `isDid` returns whether a text is a valid DID. */
export const createReadShape = (isDid: (text: string) => boolean): ReadShape => {
  const schemas = createSchemas(isDid);
  /**
   * The schemas, each compiled at first use. Compiling makes the check of an entry six times faster, and zod still
   * produces the message of each refusal.
   */
  const compiled: { [Kind in RecordKind]?: z.ZodType<SignedRecord> } = {};
  const schemaOf = (kind: RecordKind): z.ZodType<SignedRecord> =>
    (compiled[kind] ??= z.compile(schemas[kind]));
  return (claim) => {
    const kind = kindOf(claim);
    if (kind === undefined) return refused('malformed', 'kind: expected a known one');
    const shape = schemaOf(kind).safeParse(claim);
    if (!shape.success) {
      const [issue] = shape.error.issues;
      const reason = `${issue?.path.join('.')}: ${issue?.message}`;
      return refused('malformed', reason.slice(0, 200));
    }
    const misfit = refuseLinks(shape.data) ?? refuseTopic(shape.data);
    return misfit === undefined ? accepted(shape.data) : refused('malformed', misfit);
  };
};

const kindOf = (claim: Json): RecordKind | undefined => {
  if (typeof claim !== 'object' || claim === null || !Object.hasOwn(claim, 'kind')) {
    return undefined;
  }
  const { kind } = claim as { readonly kind: Json };
  return KINDS.find((known) => known === kind);
};

/** Returns why the sequence number and the ids in a record are inconsistent, or undefined if they are consistent. */
const refuseLinks = (record: SignedRecord): string | undefined => {
  const { id, sequence, previous, parents, certificate } = record;
  if ((sequence === 1) !== (previous === null)) {
    return `previous: expected null for sequence 1 and for no other, came ${previous} for ${sequence}`;
  }
  if (parents.some((parent, index) => index > 0 && parent <= (parents[index - 1] ?? ''))) {
    return 'parents: expected ids in ascending order, each once';
  }
  if (parents.some((parent) => parent === previous || parent === id)) {
    return 'parents: expected neither the id of the record nor its previous';
  }
  if (certificate !== undefined && [id, previous, ...parents].includes(certificate)) {
    return 'certificate: expected one of the council, came a link';
  }
  return undefined;
};

/**
 * The topics in which each kind of record is allowed. Without this check, a note could appear in a chain of entries.
 */
const CARRIES: { readonly [Kind in RecordKind]: (topic: Topic) => boolean } = {
  'icn/entry/1': (topic) => LEDGER_TOPIC_PATTERN.test(topic),
  'icn/dispute/1': (topic) => LEDGER_TOPIC_PATTERN.test(topic),
  'icn/trust/1': (topic) => topic === TRUST_TOPIC,
  'icn/note/1': (topic) => isPrivate(topic) || (TOPIC_PATTERN.test(topic) && !isReserved(topic)),
  'icn/proposal/1': (topic) => topic === COUNCIL_TOPIC,
  'icn/vote/1': (topic) => topic === COUNCIL_TOPIC,
};
const KINDS = Object.keys(CARRIES) as RecordKind[];

const refuseTopic = ({ kind, topic }: SignedRecord): string | undefined => {
  const fits = CARRIES[kind](topic);
  return fits ? undefined : `topic: expected one for ${kind}, came ${topic.slice(0, 64)}`;
};

type Schemas = { readonly [Kind in RecordKind]: z.ZodType<SignedRecord<Kind>> };

const createSchemas = (isDid: (text: string) => boolean): Schemas => {
  const did = z.custom<Did>(
    (value) => typeof value === 'string' && isDid(value),
    'expected the did:key of an Ed25519 key',
  );
  const envelope = {
    network: matching<NetworkId>(HASH_PATTERN, '64 lower-case hex digits'),
    topic: z.string(),
    author: did,
    sequence: z.int().min(1),
    previous: recordId.nullable(),
    parents: listOf(recordId, PARENTS_MAX),
    timestamp: z.int().min(0),
    floor: z.exactOptional(z.int().min(1)),
    id: recordId,
    signature: matching(SIGNATURE_PATTERN, '64 bytes in base64url'),
  };
  return {
    'icn/entry/1': z.strictObject({
      ...envelope,
      kind: z.literal('icn/entry/1'),
      certificate: z.exactOptional(recordId),
      body: z.strictObject({
        accounts: listOf(lineOf(did), LINES_MAX),
        memo: z.exactOptional(textOf(MEMO_BYTES_MAX)),
        contract: z.exactOptional(matching(HASH_PATTERN, '64 lower-case hex digits')),
        refunds: z.exactOptional(recordId),
      }),
    }),
    'icn/dispute/1': z.strictObject({
      ...envelope,
      kind: z.literal('icn/dispute/1'),
      body: z.strictObject({ entry: recordId, reason: textOf(MEMO_BYTES_MAX) }),
    }),
    'icn/trust/1': z.strictObject({
      ...envelope,
      kind: z.literal('icn/trust/1'),
      body: z.strictObject({
        subject: did,
        score: z.number().min(0).max(1),
        expiresAt: z.int().min(0),
      }),
    }),
    'icn/note/1': z.strictObject({
      ...envelope,
      kind: z.literal('icn/note/1'),
      body: z.strictObject({ text: textOf(NOTE_BYTES_MAX) }),
    }),
    'icn/proposal/1': z.strictObject({
      ...envelope,
      kind: z.literal('icn/proposal/1'),
      body: z.strictObject({
        epoch: z.int().min(0),
        number: z.int().min(1),
        certificate: recordId.nullable(),
        decision: decisionOf(did),
      }),
    }),
    'icn/vote/1': z.strictObject({
      ...envelope,
      kind: z.literal('icn/vote/1'),
      body: z.strictObject({
        epoch: z.int().min(0),
        number: z.int().min(1),
        proposal: recordId,
      }),
    }),
  };
};
