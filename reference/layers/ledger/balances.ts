/**
 * The book of one topic: who stands where, and what everybody's balance is.
 *
 * A balance is a sum over the records that stand, and what stands of a chain is a path. So when a new
 * record moves the end of that path, the book takes back what the path loses and enters what it gains.
 * For an honest author that is one record. For a fork it is everything above it, once: a frozen author
 * does not move again, except to a smaller child or a lower fork. An entry leaves whole, so the sum
 * over all accounts stays zero.
 */
import type { Conflict, Cut, LedgerChange, Verdict } from '#contracts/ledger.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { childrenOf, createChain, meet, pathTo, tipsOf } from './chain.ts';
import { countsAt } from './stored-entry.ts';
import { standingPlace } from './frontier.ts';
import {
  ROOT,
  type Account,
  type Book,
  type Chain,
  type Net,
  type Place,
  type Rows,
  type State,
} from './state.ts';

/** What one call has changed so far. */
export interface Changes {
  readonly verdicts: { readonly id: RecordId; readonly verdict: Verdict }[];
  readonly displaced: Set<Place>;
  /** The balance before the call of each account touched. */
  readonly before: Map<Account, bigint>;
}

/** Nothing has changed yet. */
export const createChanges = (): Changes => ({
  verdicts: [],
  displaced: new Set(),
  before: new Map(),
});

/** Of a topic in which nothing was written. */
export const EMPTY_BOOK: Book = { accounts: new Map(), chains: new Map() };

/** The book of this topic, opened if need be. */
const openBook = ({ books }: State, topic: Topic): Book => {
  let book = books.get(topic);
  if (!book) books.set(topic, (book = { accounts: new Map(), chains: new Map() }));
  return book;
};

/** This account, opened if need be. */
export const openAccount = (state: State, topic: Topic, did: Did): Account => {
  const book = openBook(state, topic);
  let account = book.accounts.get(did);
  if (!account) {
    const balances = { balance: 0n, mentions: 0, ruled: 0n, rulings: 0 };
    account = { topic, did, ...balances, named: [], payers: new Set(), receipts: new Map() };
    book.accounts.set(did, account);
  }
  return account;
};

/** What a record says of each account, the accounts opened if need be. */
export const openNets = (
  state: State,
  topic: Topic,
  nets: ReadonlyMap<Did, bigint>,
): readonly Net[] =>
  [...nets].map(([did, amount]) => ({ account: openAccount(state, topic, did), amount }));

/** The chain of this author, begun if need be. */
export const openChain = (state: State, topic: Topic, author: Did): Chain => {
  const { chains } = openBook(state, topic);
  let chain = chains.get(author);
  if (!chain) {
    chains.set(author, (chain = createChain(state.chainsCount, topic, author)));
    state.chainsCount += 1;
  }
  return chain;
};

/** Counts what something moves once more (1) or once less (-1). */
const count = (counts: readonly Net[], times: 1 | -1, changes: Changes): void => {
  for (const { account, amount } of counts) {
    if (!changes.before.has(account)) changes.before.set(account, account.balance);
    account.balance += times === 1 ? amount : -amount;
    account.mentions += times;
  }
};

/** Who moves and moves back within one call was not displaced. */
const turn = (displaced: Set<Place>, place: Place): void => {
  if (!displaced.delete(place)) displaced.add(place);
};

/** A place does not stand any more: takes back what it moved. */
export const moveOut = (rows: Rows, place: Place, changes: Changes): void => {
  count(countsAt(rows, place), -1, changes);
  turn(changes.displaced, place);
};

/** A place stands from now on: enters what it moves. */
export const moveIn = (rows: Rows, place: Place, changes: Changes): void => {
  count(countsAt(rows, place), 1, changes);
  turn(changes.displaced, place);
};

/** Moves the end of what stands of a chain to where `sighting` says. */
export const restand = (rows: Rows, chain: Chain, sighting: number, changes: Changes): void => {
  const from = standingPlace(chain.sighting);
  const to = standingPlace(sighting);
  const meeting = meet(rows, from, to);
  chain.sighting = sighting;
  for (const place of pathTo(rows, from, meeting)) moveOut(rows, place, changes);
  for (const place of pathTo(rows, to, meeting)) moveIn(rows, place, changes);
};

/** Enters the lines of a ruling: they count whatever stands. */
export const rule = (nets: readonly Net[], changes: Changes): void => {
  for (const { account, amount } of nets) account.ruled += amount;
  for (const { account } of nets) account.rulings += 1;
  count(nets, 1, changes);
};

/** What the call answers. Records that it decided itself were not there before: they moved nowhere. */
export const summarise = (rows: Rows, { verdicts, displaced, before }: Changes): LedgerChange => {
  for (const { id } of verdicts) displaced.delete(rows.ids.rowOf(id) ?? ROOT);
  const balances = [...before].filter(([{ balance }, earlier]) => balance !== earlier);
  return {
    verdicts,
    displaced: idsOf(rows, displaced),
    balances: balances.map(([{ topic, did, balance }]) => ({ topic, account: did, balance })),
  };
};

const byName = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0);

/** Accounts named by a record that counts, sorted. */
export const balancesIn = (book: Book): ReadonlyMap<Did, bigint> =>
  new Map(
    [...book.accounts.values()]
      .filter(({ mentions }) => mentions > 0)
      .sort((left, right) => byName(left.did, right.did))
      .map(({ did, balance }) => [did, balance]),
  );

/** Every chain up to a given end, or to where it is settled, and what all of them come to. */
export const cutOf = ({ rows, books }: State, ends: ReadonlyMap<Chain, Place>): Cut => {
  const ids: RecordId[] = [];
  const balances: Cut['balances'][number][] = [];
  for (const topic of [...books.keys()].sort()) {
    const { accounts, chains } = books.get(topic)!;
    const totals = new Map<Account, bigint>();
    const add = (account: Account, amount: bigint): void =>
      void totals.set(account, (totals.get(account) ?? 0n) + amount);
    for (const account of accounts.values()) if (account.rulings > 0) add(account, account.ruled);
    for (const chain of chains.values()) {
      for (const place of pathTo(rows, ends.get(chain) ?? chain.settled)) {
        ids.push(rows.ids.at(place));
        for (const { account, amount } of countsAt(rows, place)) add(account, amount);
      }
    }
    const sorted = [...totals].sort(([left], [right]) => byName(left.did, right.did));
    balances.push(...sorted.map(([{ did }, balance]) => ({ topic, account: did, balance })));
  }
  return { ids: ids.sort(), balances };
};

/** Chains that have records, all or those of some authors, sorted by author. */
const chainsIn = (book: Book, authors?: Iterable<Did>): Chain[] =>
  [...(authors ?? book.chains.keys())]
    .flatMap((author) => book.chains.get(author) ?? [])
    .filter((chain) => tipsOf(chain).length > 0)
    .sort((left, right) => byName(left.author, right.author));

const idsOf = ({ ids }: Rows, places: Iterable<Place>): RecordId[] =>
  Array.from(places, (place) => ids.at(place)).sort();

/** The ends of every chain, or of those of some authors, by author. */
export const tipsIn = (
  rows: Rows,
  book: Book,
  authors?: ReadonlySet<Did>,
): ReadonlyMap<Did, readonly RecordId[]> =>
  new Map(chainsIn(book, authors).map((chain) => [chain.author, idsOf(rows, tipsOf(chain))]));

/** Every fork, or those of some authors, by author, then by the place it left, the root first. */
export const conflictsIn = (
  rows: Rows,
  book: Book,
  authors?: ReadonlySet<Did>,
): readonly Conflict[] =>
  chainsIn(book, authors).flatMap((chain) =>
    [...chain.forks]
      .map((fork) => ({
        topic: chain.topic,
        author: chain.author,
        previous: fork === ROOT ? null : rows.ids.at(fork),
        children: idsOf(rows, childrenOf(rows, chain, fork)),
      }))
      .sort((left, right) => byName(left.previous ?? '', right.previous ?? '')),
  );
