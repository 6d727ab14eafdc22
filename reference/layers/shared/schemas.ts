/** The zod schemas of fields that occur both in records and in the notices (a kind of certificate) of the council. */
import * as z from 'zod';
import type { EntryLine } from '#contracts/bodies.ts';
import {
  COUNCIL_GRANTS_MAX,
  HEADS_MAX,
  STEWARDS_MAX,
  type Decision,
} from '#contracts/certificates.ts';
import {
  CURRENCY_PATTERN,
  HASH_PATTERN,
  LEDGER_TOPIC_PATTERN,
  type Did,
  type RecordId,
} from '#contracts/identifiers.ts';
import { LINES_MAX, MEMO_BYTES_MAX } from '#contracts/records.ts';

/**
 * The form of an amount. The ledger checks its sign and size, and 40 digits are enough to write one that is too large.
 */
const AMOUNT_PATTERN = /^-?(0|[1-9][0-9]{0,39})$/;

/** A schema for a text that matches a pattern. `what` describes the pattern in the error message. */
export const matching = <Text extends string = string>(
  pattern: RegExp,
  what: string,
): z.ZodType<Text> =>
  z.custom<Text>((value) => typeof value === 'string' && pattern.test(value), `expected ${what}`);

/** A schema for a bounded list. It checks the length first, because half a million items could each cause an error. */
export const listOf = <Item>(item: z.ZodType<Item>, itemsMax: number): z.ZodType<Item[]> =>
  z
    .custom<unknown[]>(
      (value) => Array.isArray(value) && value.length <= itemsMax,
      `expected a list of at most ${itemsMax}`,
    )
    .pipe(z.array(item));

const hash = matching(HASH_PATTERN, '64 lower-case hex digits');
export const recordId: z.ZodType<RecordId> = matching<RecordId>(
  HASH_PATTERN,
  'a record id of 64 lower-case hex digits',
);
const amount = matching(AMOUNT_PATTERN, 'a decimal integer of at most 40 digits');
export const textOf = (bytesMax: number): z.ZodType<string> =>
  z
    .string()
    .refine((text) => Buffer.byteLength(text) <= bytesMax, `expected at most ${bytesMax} bytes`);

/** A schema for a line of an entry, or of a ruling (the council's decision that ends a dispute). */
export const lineOf = (account: z.ZodType<Did>): z.ZodType<EntryLine> =>
  z
    .strictObject({ account, debit: z.exactOptional(amount), credit: z.exactOptional(amount) })
    .refine(
      ({ debit, credit }) => (debit === undefined) !== (credit === undefined),
      'expected exactly one of debit and credit',
    );

/** A schema for the decisions of a council, as a union by `kind`. */
export const decisionOf = (did: z.ZodType<Did>): z.ZodType<Decision> =>
  z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('checkpoint'),
      heads: listOf(recordId, HEADS_MAX).refine(
        (heads) => heads.every((head, index) => index === 0 || head > heads[index - 1]!),
        'expected ids in ascending order, each once',
      ),
      count: z.int().min(0),
      entriesRoot: hash,
      balancesRoot: hash,
    }),
    z.strictObject({
      kind: z.literal('grant'),
      grants: listOf(
        z.strictObject({
          account: did,
          currency: matching(CURRENCY_PATTERN, 'a currency'),
          baseline: z.int().min(0),
          cap: z.int().min(0),
          untilSequence: z.int().min(1),
        }),
        COUNCIL_GRANTS_MAX,
      ),
    }),
    z.strictObject({
      kind: z.literal('ruling'),
      topic: matching(LEDGER_TOPIC_PATTERN, 'a ledger topic'),
      dispute: recordId,
      accounts: listOf(lineOf(did), LINES_MAX),
      reason: textOf(MEMO_BYTES_MAX),
    }),
    z.strictObject({
      kind: z.literal('stewards'),
      stewards: listOf(did, STEWARDS_MAX),
      quorum: z.int().min(1),
    }),
  ]);
