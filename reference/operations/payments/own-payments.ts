/**
 * An index of the payments that this node's member has signed, so that the guards against paying twice read each of
 * her records at most once after a start.
 *
 * The index holds only what a record says, which never changes. Whether the record counts (takes effect in the ledger)
 * is asked at each query. A query first follows the `previous` links from the tips of the chain to the records that
 * the index knows. So it does not matter whether a record was signed here or came from a peer, or on which branch of a
 * fork it is.
 */
import { ledgerTopic, type Did, type RecordId } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { netsOf, type EntryBody, type SignedRecord } from '#contracts/records.ts';

/** An entry by one of this member's keys that has exactly one payee. */
export interface OwnPayment {
  readonly id: RecordId;
  readonly timestamp: number;
  readonly sequence: number;
  /** The payment's currency, payee and amount as one text. */
  readonly transfer: string;
  /** The memo, or '' if the payment has none. */
  readonly memo: string;
  /** The entry that this payment gives back. */
  readonly refunds: RecordId | undefined;
}

/** The `transfer` of a payment. */
export const transferOf = (currency: string, payee: Did, amount: bigint): string =>
  `${currency} ${payee} ${amount}`;

const paymentIn = (
  record: SignedRecord,
  currency: string,
  own: readonly Did[],
): OwnPayment | undefined => {
  if (record.kind !== 'icn/entry/1') return undefined;
  const { id, timestamp, sequence } = record;
  const { accounts, memo = '', refunds } = record.body as EntryBody;
  const [payee, ...others] = [...netsOf(accounts)].filter(([did]) => !own.includes(did));
  if (!payee || others.length > 0) return undefined;
  return { id, timestamp, sequence, transfer: transferOf(currency, ...payee), memo, refunds };
};

/** Selects the payments that have one of these transfers, and this memo. */
export interface PaymentFilter {
  readonly transfers: readonly string[];
  readonly memo: string;
}

interface Item {
  readonly payment: OwnPayment;
  /** True once the ledger has accepted the entry. That verdict is final. */
  isAccepted: boolean;
}

interface ChainIndex {
  /** Reads the unknown records that may be dated `since` or later, and yields after each one. */
  read(since: number): Generator<undefined>;
  /** The payments that count and are dated `since` or later, in no particular order. */
  find(since: number, filter?: PaymentFilter): readonly OwnPayment[];
}

const keyOf = (transfer: string, memo: string): string => `${transfer} ${memo}`;

const createChainIndex = (
  node: Node,
  currency: string,
  author: Did,
  own: readonly Did[],
): ChainIndex => {
  const topic = ledgerTopic(currency);
  const all: Item[] = [];
  const byKey = new Map<string, Item[]>();
  const known = new Set<RecordId>();
  /** The records at which reading continues, each with the latest date that it can have. */
  const unread = new Map<RecordId, number>();

  const add = (id: RecordId): void => {
    const { record, verdict } = node.judged(id);
    const isAccepted = verdict.status === 'accepted';
    known.add(id);
    unread.delete(id);
    // The ledger accepts no record that is dated before its predecessor.
    if (record.previous !== null && !known.has(record.previous)) {
      unread.set(record.previous, isAccepted ? record.timestamp : Infinity);
    }
    const payment = paymentIn(record, currency, own);
    if (!payment) return;
    const item = { payment, isAccepted };
    all.push(item);
    byKey.getOrInsertComputed(keyOf(payment.transfer, payment.memo), () => []).push(item);
  };

  function* read(since: number): Generator<undefined> {
    const held = node.knowledge(topic);
    for (const tip of held.tips()) {
      if (tip.author === author && !known.has(tip.id)) unread.set(tip.id, Infinity);
    }
    // The loop also visits the records that `add` puts into the map.
    for (const [id, latest] of unread) {
      if (latest < since || !held.has(id)) continue;
      add(id);
      yield;
    }
  }

  const find: ChainIndex['find'] = (since, filter) => {
    Array.from(read(since));
    const held = node.knowledge(topic);
    // Only a fork can exclude or remove an accepted record. That is tested first, because `judged` reads the record.
    const isForked = held.forked().includes(author);
    const stands = (id: RecordId): boolean =>
      !isForked || (held.has(id) && node.judged(id).standing === 'stands');
    const lists = filter?.transfers.map(
      (transfer) => byKey.get(keyOf(transfer, filter.memo)) ?? [],
    ) ?? [all];
    const found: OwnPayment[] = [];
    for (const items of lists) {
      for (const item of items) {
        const { id, timestamp } = item.payment;
        if (timestamp < since) continue;
        item.isAccepted ||= node.verdict(id)?.status === 'accepted';
        if (item.isAccepted && stands(id)) found.push(item.payment);
      }
    }
    return found;
  };

  return { read, find };
};

const indexes = new WeakMap<Node, Map<string, ChainIndex>>();

/** The index of each key of this member. */
const indexesIn = (node: Node, currency: string): readonly ChainIndex[] => {
  const own = node.council.keysOf(node.did);
  const chains = indexes.getOrInsertComputed(node, () => new Map());
  // Who is a payee depends on the member's keys, so an index is valid for one list of keys.
  return own.map((author) =>
    chains.getOrInsertComputed([currency, author, ...own].join(' '), () =>
      createChainIndex(node, currency, author, own),
    ),
  );
};

/**
 * The payments of this member in a currency that count and are dated `since` or later: one list for each of her keys,
 * in no particular order.
 */
export const ownPayments = (
  node: Node,
  currency: string,
  since: number,
  filter?: PaymentFilter,
): readonly (readonly OwnPayment[])[] =>
  indexesIn(node, currency).map((index) => index.find(since, filter));

/** Fills the index in advance, so that no query has to. It yields after each record, and queries may run meanwhile. */
export function* indexOwnPayments(node: Node): Generator<undefined> {
  for (const { name } of node.network.genesis.currencies) {
    for (const index of indexesIn(node, name)) yield* index.read(-Infinity);
  }
}
