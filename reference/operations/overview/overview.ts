/**
 * The overview of a node: people, payments, links and what needs attention, for the live page and the playground.
 *
 * A page asks twice a second, so the part about a ledger is computed again only after that ledger has changed.
 * The files of this folder, and all that they import, also run in a browser.
 */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Node, Traffic } from '#contracts/node.ts';
import type {
  Carried,
  Link,
  Overview,
  ShownPayment,
  Some,
  Wish,
} from '#reference/picture/live/scene.ts';
import { keysToReplace } from '../credit/forks.ts';
import { unconfirmedOf, unconfirmedText } from '../network/unconfirmed.ts';
import { inOrder, rulingsOf, type Booking } from '../payments/journal.ts';
import { formatAmount, limitOf } from '../shared/amounts.ts';
import { membersOf, nameOf } from '../shared/people.ts';
import { unitOf, unitText } from '../shared/units.ts';
import { attentionOf } from './attention.ts';
import { createKeyNotices } from './keys.ts';
import { createNewest } from './newest.ts';
import { bounded, createShow, PAYMENTS_MAX } from './shown.ts';

/** The limits of the lists of an overview. */
const PEOPLE_MAX = 200;
const LINKS_MAX = 128;
const WARNINGS_MAX = 20;
/** A link that does not open again in this time is forgotten. */
export const LOST_MS = 600_000;
const CLOCK_AUTHORS_MAX = 7;

/** It is made at its first use, because that takes 10 ms, and every command loads this file. */
let collator: Intl.Collator | undefined;
const byName = (left: { readonly name: string }, right: { readonly name: string }): number =>
  (collator ??= new Intl.Collator('en', { numeric: true })).compare(left.name, right.name);

interface Account {
  readonly name: string;
  readonly did: Did;
}

/**
 * Members and accounts, sorted by name. It starts from the order of `before`, because sorting a sorted list is fast.
 */
const accountsOf = (
  node: Node,
  named: Iterable<Did>,
  before: readonly Account[],
): readonly Account[] => {
  const { genesis } = node.network;
  const dids = new Set([node.did, ...membersOf(node), ...named]);
  const kept = before.map(({ did }) => did).filter((did) => dids.delete(did));
  return [...kept, ...dids].map((did) => ({ name: nameOf(did, genesis), did })).sort(byName);
};

/** Computes a `Book`: the part of an overview that depends only on one ledger and on the certificates. */
const readBook = (
  node: Node,
  currency: Currency,
  newest: readonly Booking[],
  before: readonly Account[] = [],
) => {
  const topic = ledgerTopic(currency.name);
  const { genesis } = node.network;
  const held = node.knowledge(topic);
  const booked = node.balances(topic);
  const balances = node.shownBalances?.(topic) ?? booked;
  const rulings = rulingsOf(node, topic);
  const entries =
    newest.length < PAYMENTS_MAX ? newest.length : held.count - node.disputes(topic).length;
  const clock = held.clock().size > CLOCK_AUTHORS_MAX ? [] : [...held.clock()];
  const sum = [...balances.values()].reduce((total, balance) => total + balance, 0n);
  return {
    booked,
    balances,
    accounts: accountsOf(node, balances.keys(), before),
    sum: formatAmount(sum, currency.decimals),
    payments: {
      items: inOrder(newest, rulings)
        .slice(-PAYMENTS_MAX)
        .map(createShow(node, currency))
        .reverse(),
      count: entries + rulings.length,
    },
    fingerprint: node.topics().find((each) => each.topic === topic)!.fingerprint,
    clock: Object.fromEntries(clock.map(([did, count]) => [nameOf(did, genesis), count])),
  };
};
type Book = ReturnType<typeof readBook>;

/** Makes a function that returns the book of a currency, and reads it again only for a new `version`. */
const createBook = (node: Node, topic: Topic) => {
  const newest = createNewest(node, topic);
  let last: { readonly version: string; readonly book: Book } | undefined;
  return (currency: Currency, version: string): Book => {
    if (last?.version !== version) {
      last = { version, book: readBook(node, currency, newest(PAYMENTS_MAX), last?.book.accounts) };
    }
    return last.book;
  };
};

const peopleOf = (node: Node, currency: Currency, book: Book, find = ''): Overview['people'] => {
  const sought = find.toLowerCase();
  const has = (text: string): boolean => text.toLowerCase().includes(sought);
  const found = find
    ? book.accounts.filter(({ name, did }) => has(name) || has(did))
    : book.accounts;
  const shown = found.slice(0, PEOPLE_MAX);
  const own = found.slice(PEOPLE_MAX).find(({ did }) => did === node.did);
  if (own) shown[PEOPLE_MAX - 1] = own;
  const items = shown.map(({ name, did }) => {
    const balance = book.balances.get(did) ?? 0n;
    const limit = limitOf(node.credit(ledgerTopic(currency.name), did), book.booked.get(did) ?? 0n);
    return {
      name,
      did,
      balance: formatAmount(balance, currency.decimals, true),
      limit: formatAmount(limit, currency.decimals),
    };
  });
  return { items, count: found.length };
};

/** Marks the unconfirmed payments. A confirmation changes no ledger, so these marks are not cached in the `Book`. */
const paymentsOf = (
  node: Node,
  topic: Topic,
  { payments }: Book,
): Pick<Overview, 'payments' | 'unconfirmed'> => {
  const counts = unconfirmedOf(node);
  if (counts.length === 0) return { payments };
  const ids = node.unconfirmed(topic);
  const items = payments.items.map((each): ShownPayment =>
    ids.has(each.id as RecordId) ? { ...each, isUnconfirmed: true } : each,
  );
  const text = bounded(`Unconfirmed: ${unconfirmedText(counts)}.`);
  return { payments: { ...payments, items }, unconfirmed: { text } };
};

const linksOf = (node: Node, lost: readonly Did[]): Some<Link> => {
  const { genesis } = node.network;
  const carried = ({ count, last }: Traffic = { count: 0 }): Carried => ({
    count,
    ...(last && { last: `${nameOf(last.author, genesis)}#${last.sequence}` }),
  });
  const link = (did: Did, state: Link['state'], sent?: Traffic, received?: Traffic): Link => ({
    name: nameOf(did, genesis),
    state,
    sent: carried(sent),
    received: carried(received),
  });
  const cut = new Set(node.cutPeers);
  const all = [
    ...[...cut].map((did) => link(did, 'cut')),
    ...lost.map((did) => link(did, 'lost')),
    ...node
      .peers()
      // A link needs a moment to close.
      .filter(({ did }) => !cut.has(did))
      .map(({ did, traffic }) => link(did, 'open', traffic?.sent, traffic?.received)),
  ];
  return { items: all.slice(0, LINKS_MAX).sort(byName), count: all.length };
};

/** The overviews of one node. */
export interface Overviews {
  of(wish: Wish): Overview;
  /** Stops watching the node. */
  close(): void;
}

/** Watches a node from now on, to remember the links that it loses. */
export const createOverview = (node: Node): Overviews => {
  const books = new Map<Topic, ReturnType<typeof createBook>>();
  const keyNotices = createKeyNotices(node);
  /** When each link ended, the oldest first. */
  const endedAtMs = new Map<Did, number>();

  const close = node.watch((event) => {
    if (event.event !== 'connected' && event.event !== 'disconnected') return;
    endedAtMs.delete(event.peer);
    if (event.event === 'disconnected') endedAtMs.set(event.peer, node.now());
    const [oldest] = endedAtMs.keys();
    if (endedAtMs.size > LINKS_MAX) endedAtMs.delete(oldest!);
  });

  const lostPeers = (): readonly Did[] => {
    const cut = new Set(node.cutPeers);
    const sinceMs = node.now() - LOST_MS;
    return [...endedAtMs].flatMap(([did, atMs]) => (atMs > sinceMs && !cut.has(did) ? did : []));
  };

  const of = (wish: Wish): Overview => {
    const { genesis } = node.network;
    const { currencies } = genesis;
    const currency = currencies.find(({ name }) => name === wish.currency) ?? currencies[0]!;
    const topic = ledgerTopic(currency.name);
    const council = node.council.view();
    if (!books.has(topic)) books.set(topic, createBook(node, topic));
    // The heads determine all records of a ledger.
    const version = [council.certified, council.accepted, ...node.knowledge(topic).heads()].join();
    const book = books.get(topic)!(currency, version);
    const lost = lostPeers();
    const report = node.layerReport?.();
    const warnings = report?.warnings.slice(0, WARNINGS_MAX).map(bounded) ?? [];
    const forked = keysToReplace(node);
    const isAlone = book.accounts.length === 1;
    return {
      name: nameOf(node.did, genesis),
      network: bounded(genesis.name),
      currencies: currencies.map((each) => ({ code: each.name, unit: unitText(unitOf(each)) })),
      currency: currency.name,
      people: peopleOf(node, currency, book, wish.find),
      balance: formatAmount(book.balances.get(node.did) ?? 0n, currency.decimals, true),
      peopleCount: book.accounts.length,
      sum: book.sum,
      ...paymentsOf(node, topic, book),
      clock: book.clock,
      fingerprint: book.fingerprint,
      links: linksOf(node, lost),
      ...(report && { layers: { yours: report.yours, reference: report.reference } }),
      attention: attentionOf(node, {
        council,
        forked,
        keys: keyNotices(council, forked),
        lost,
        isAlone,
        warnings,
      }),
    };
  };

  return { of, close };
};
