/**
 * The format of quarantine in the store: each item is under `quarantine/NUMBER`, and the last merge report is under
 * `merge/last`.
 *
 * The values are validated as strictly as messages from a peer, because a file may be damaged or edited.
 */
import * as z from 'zod';
import type { Write } from '#contracts/host.ts';
import { HASH_PATTERN } from '#contracts/identifiers.ts';
import { DISCARD_STATUSES, RESOLUTIONS, type MergeFacts } from '#contracts/merge.ts';
import {
  QUARANTINE_REASONS,
  statusesOf,
  type QuarantineRecord,
  type QuarantineStatus,
} from '#contracts/quarantine.ts';

export const ITEM_PREFIX = 'quarantine/';
export const DECISION_KEY = 'merge/last';
const NUMBER_DIGITS = 12;

/** The key in the store of the item with this number. */
export const itemKey = (number: number): string =>
  `${ITEM_PREFIX}${String(number).padStart(NUMBER_DIGITS, '0')}`;

/** Returns the number in the store key of an item, or undefined for any other key. */
export const numberIn = (key: string): number | undefined => {
  const digits = key.slice(ITEM_PREFIX.length);
  return key.startsWith(ITEM_PREFIX) && /^\d{12}$/.test(digits) ? Number(digits) : undefined;
};

const id = z.string().regex(HASH_PATTERN);
const text = z.string().max(128);
const time = z.number();
const statuses: readonly QuarantineStatus[] = QUARANTINE_REASONS.flatMap(statusesOf);

const item = {
  key: id,
  id,
  topic: text,
  author: text,
  proven: z.boolean(),
  peer: text.nullable(),
  reason: z.enum(QUARANTINE_REASONS),
  status: z.enum(statuses),
  detail: z.string(),
  observedAt: time,
};

const recordSchema = z.strictObject({
  ...item,
  claim: z.record(z.string(), z.json()),
  expiresAt: time,
});

const factsSchema = z.strictObject({
  tips: z.array(z.strictObject({ topic: text, author: text, ids: z.array(id) })),
  accepted: z.array(id),
  discarded: z.array(z.strictObject({ id: id.nullable(), status: z.enum(DISCARD_STATUSES) })),
  quarantined: z.array(z.strictObject(item)),
  pending: z.array(id),
  conflicts: z.array(
    z.strictObject({
      topic: text,
      author: text,
      previous: id.nullable(),
      winner: id,
      loser: id,
      resolution: z.enum(RESOLUTIONS),
    }),
  ),
  displaced: z.array(id),
  timestamp: time,
});

const read = <Value>(schema: z.ZodType, value: string): Value | undefined => {
  try {
    const parsed = schema.safeParse(JSON.parse(value));
    return parsed.success ? (parsed.data as Value) : undefined;
  } catch {
    return undefined;
  }
};

/** Parses a stored item. Returns undefined if the value is not a valid item. */
export const readItem = (value: string): QuarantineRecord | undefined =>
  read<QuarantineRecord>(recordSchema, value);

/** Parses a stored merge report. Returns undefined if the value is not a valid report. */
export const readDecision = (value: string): MergeFacts | undefined =>
  read<MergeFacts>(factsSchema, value);

export const decisionWrite = (facts: MergeFacts): Write => ({
  key: DECISION_KEY,
  value: JSON.stringify(facts),
});
