/**
 * Keeps the accounts and chains of each topic in the incremental ledger, with the balances as running sums.
 *
 * A balance is a sum over the records that _stand_ (no fork excludes them). In each chain these form a path, whose end
 * is the chain's _frontier_ (frontier.ts). When the frontier moves, `rebook` reverts the records that leave the path
 * and applies those that join it. For an honest author that is one record. A fork reverts all records after it, once.
 * The frontier then moves only for a conflicting record with a smaller id, an earlier fork or a checkpoint. A record is
 * applied or reverted as a whole, so the sum over all accounts stays zero.
 */
import type { Conflict, Cut, LedgerChange, Verdict } from '#contracts/ledger.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { childrenOf, createChain, commonAncestor, pathTo, tipsOf } from './chain.ts';
import { acceptedNetsAt } from './stored-entry.ts';
import { lastStanding } from './frontier.ts';
import {
  ROOT,
  type Account,
  type TopicState,
  type Chain,
  type Net,
  type Frontier,
  type LinkedRow,
  type Rows,
  type LedgerState,
} from './state.ts';

/** The changes that one call of the ledger has made so far. */
export interface Changes {
  readonly verdicts: { readonly id: RecordId; readonly verdict: Verdict }[];
  readonly displaced: Set<LinkedRow>;
  /** For each account that the call has touched, its balance before the call. */
  readonly before: Map<Account, bigint>;
}

export const createChanges = (): Changes => ({
  verdicts: [],
  displaced: new Set(),
  before: new Map(),
});

/** The state of a topic without records. It is shared, so the caller must not mutate it. */
export const EMPTY_TOPIC: TopicState = { accounts: new Map(), chains: new Map() };

/** Returns the state of a topic, and creates it if there is none. */
const openTopic = ({ topics }: LedgerState, topic: Topic): TopicState =>
  topics.getOrInsertComputed(topic, () => ({ accounts: new Map(), chains: new Map() }));

/** Returns an account, and creates it if there is none. */
export const openAccount = (state: LedgerState, topic: Topic, did: Did): Account => {
  const topicState = openTopic(state, topic);
  let account = topicState.accounts.get(did);
  if (!account) {
    const balances = { balance: 0n, mentions: 0, ruled: 0n, rulings: 0 };
    account = { topic, did, ...balances, history: [], payers: new Set(), receipts: new Map() };
    topicState.accounts.set(did, account);
  }
  return account;
};

/** Replaces the DID of each net (debits minus credits) by its account, which is created if there is none. */
export const openNets = (
  state: LedgerState,
  topic: Topic,
  nets: ReadonlyMap<Did, bigint>,
): readonly Net[] =>
  [...nets].map(([did, amount]) => ({ account: openAccount(state, topic, did), amount }));

/** Returns the chain of an author, and creates it if there is none. */
export const openChain = (state: LedgerState, topic: Topic, author: Did): Chain => {
  const { chains } = openTopic(state, topic);
  let chain = chains.get(author);
  if (!chain) {
    chains.set(author, (chain = createChain(state.chainsCount, topic, author)));
    state.chainsCount += 1;
  }
  return chain;
};

/** Adds nets to the balances if `sign` is 1, and subtracts them if it is -1. */
const post = (nets: readonly Net[], sign: 1 | -1, changes: Changes): void => {
  for (const { account, amount } of nets) {
    if (!changes.before.has(account)) changes.before.set(account, account.balance);
    account.balance += sign === 1 ? amount : -amount;
    account.mentions += sign;
  }
};

/**
 * Notes that a row (the number of a record) has begun or stopped standing. A second change within the same call cancels
 * the first.
 */
const toggle = (displaced: Set<LinkedRow>, row: LinkedRow): void => {
  if (!displaced.delete(row)) displaced.add(row);
};

/** Takes a row that no longer stands out of the balances. */
export const revertRow = (rows: Rows, row: LinkedRow, changes: Changes): void => {
  post(acceptedNetsAt(rows, row), -1, changes);
  toggle(changes.displaced, row);
};

/** Adds a row that now stands to the balances. */
export const applyRow = (rows: Rows, row: LinkedRow, changes: Changes): void => {
  post(acceptedNetsAt(rows, row), 1, changes);
  toggle(changes.displaced, row);
};

/** Sets the frontier of a chain, and updates the balances to match it. */
export const rebook = (rows: Rows, chain: Chain, frontier: Frontier, changes: Changes): void => {
  const from = lastStanding(chain.frontier);
  const to = lastStanding(frontier);
  const common = commonAncestor(rows, from, to);
  chain.frontier = frontier;
  for (const row of pathTo(rows, from, common)) revertRow(rows, row, changes);
  for (const row of pathTo(rows, to, common)) applyRow(rows, row, changes);
};

/** Adds the nets of a ruling (a certified decision on a dispute) to the balances. No fork affects them. */
export const applyRuling = (nets: readonly Net[], changes: Changes): void => {
  for (const { account, amount } of nets) account.ruled += amount;
  for (const { account } of nets) account.rulings += 1;
  post(nets, 1, changes);
};

/**
 * Builds the result of a call. A record that got its verdict in this call is not displaced, because it had no standing
 * before.
 */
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

/** The balances of the accounts that a counting record or a ruling names, sorted by DID. */
export const balancesIn = (topicState: TopicState): ReadonlyMap<Did, bigint> =>
  new Map(
    [...topicState.accounts.values()]
      .filter(({ mentions }) => mentions > 0)
      .sort((left, right) => byName(left.did, right.did))
      .map(({ did, balance }) => [did, balance]),
  );

/**
 * Computes what a checkpoint would cover: the records of every chain up to its row in `ends`, and their balances. A
 * chain that is not in `ends` is covered up to its settled row.
 */
export const cutOf = ({ rows, topics }: LedgerState, ends: ReadonlyMap<Chain, LinkedRow>): Cut => {
  const ids: RecordId[] = [];
  const balances: Cut['balances'][number][] = [];
  for (const topic of [...topics.keys()].sort()) {
    const { accounts, chains } = topics.get(topic)!;
    const totals = new Map<Account, bigint>();
    const add = (account: Account, amount: bigint): void =>
      void totals.set(account, (totals.get(account) ?? 0n) + amount);
    for (const account of accounts.values()) if (account.rulings > 0) add(account, account.ruled);
    for (const chain of chains.values()) {
      for (const row of pathTo(rows, ends.get(chain) ?? chain.settled)) {
        ids.push(rows.ids.at(row));
        for (const { account, amount } of acceptedNetsAt(rows, row)) add(account, amount);
      }
    }
    const sorted = [...totals].sort(([left], [right]) => byName(left.did, right.did));
    balances.push(...sorted.map(([{ did }, balance]) => ({ topic, account: did, balance })));
  }
  return { ids: ids.sort(), balances };
};

/** The chains that have records, sorted by author. If `authors` is given, only their chains are returned. */
const chainsIn = (topicState: TopicState, authors?: Iterable<Did>): Chain[] =>
  [...(authors ?? topicState.chains.keys())]
    .flatMap((author) => topicState.chains.get(author) ?? [])
    .filter((chain) => tipsOf(chain).length > 0)
    .sort((left, right) => byName(left.author, right.author));

const idsOf = ({ ids }: Rows, some: Iterable<LinkedRow>): RecordId[] =>
  Array.from(some, (row) => ids.at(row)).sort();

/** The tips of every chain, or of the chains of some authors. */
export const tipsIn = (
  rows: Rows,
  topicState: TopicState,
  authors?: ReadonlySet<Did>,
): ReadonlyMap<Did, readonly RecordId[]> =>
  new Map(chainsIn(topicState, authors).map((chain) => [chain.author, idsOf(rows, tipsOf(chain))]));

/** All forks, or those of some authors, sorted by author and then by `previous`. */
export const conflictsIn = (
  rows: Rows,
  topicState: TopicState,
  authors?: ReadonlySet<Did>,
): readonly Conflict[] =>
  chainsIn(topicState, authors).flatMap((chain) =>
    [...chain.forks]
      .map((fork) => ({
        topic: chain.topic,
        author: chain.author,
        previous: fork === ROOT ? null : rows.ids.at(fork),
        children: idsOf(rows, childrenOf(rows, chain, fork)),
      }))
      .sort((left, right) => byName(left.previous ?? '', right.previous ?? '')),
  );
