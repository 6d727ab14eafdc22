/**
 * Helpers for the export and import of the ledgers: the unverified fields of an exported record, and the topics that an
 * export has.
 */
import { ledgerTopic, type Json, type RecordId, type Topic } from '#contracts/identifiers.ts';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Genesis } from '#contracts/genesis.ts';

/** The unverified fields of a record that decide when it can be imported. */
export interface Claimed {
  readonly id: RecordId | undefined;
  readonly topic: Topic | undefined;
  /** The ids in `previous` and `parents`. */
  readonly links: readonly RecordId[];
  readonly certificate: RecordId | undefined;
}

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' ? value : undefined;

export const claimedBy = (record: Json): Claimed => {
  const { id, topic, previous, parents, certificate } = Object(record) as {
    readonly [name: string]: unknown;
  };
  const named = [previous, ...(Array.isArray(parents) ? (parents as unknown[]) : [])];
  return {
    id: textOf(id) as RecordId | undefined,
    topic: textOf(topic),
    links: named.filter((link): link is RecordId => textOf(link) !== undefined),
    certificate: textOf(certificate) as RecordId | undefined,
  };
};

/**
 * The topics that balances follow from, in the order of an export. The council's topic is first, because ledger entries
 * refer to its certificates.
 */
export const topicsOfBooks = (currencies: Pick<Genesis, 'currencies'>['currencies']): Topic[] => [
  COUNCIL_TOPIC,
  ...currencies.map(({ name }) => ledgerTopic(name)),
];
