/**
 * The queries of the plain ledger that are not in ledger.ts, such as tips, forks, credit and disputes. Each computes
 * its answer from the current state, and changes nothing.
 */
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type {
  Conflict,
  Credit,
  Cut,
  CutStatus,
  Ledger,
  LedgerChange,
  Standing,
} from '#contracts/ledger.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { coveredBy } from './checkpoints.ts';
import { describeDispute, isDispute } from './disputes.ts';
import { linesOf, type Decided } from './entries.ts';
import { forksIn } from './fork-rule.ts';
import type { Grants } from './grants.ts';
import { balanceBefore, balancesIn, fold, pastOf, type State } from './past.ts';

const sorted = <Name extends string>(names: Iterable<Name>): Name[] => [...new Set(names)].sort();

const byTime = (left: SignedRecord, right: SignedRecord): number =>
  left.timestamp - right.timestamp || (left.id < right.id ? -1 : 1);

const topicsIn = ({ entries, rulings }: State): readonly Topic[] =>
  sorted([...entries.values(), ...rulings].map(({ topic }) => topic));

/** The entries of a topic that are part of a chain. If `authors` is given, only their entries are returned. */
const linkedIn = (state: State, topic: Topic, authors?: ReadonlySet<Did>): readonly Decided[] =>
  [...state.entries.values()].filter(
    (entry) => entry.isLinked && entry.topic === topic && (authors?.has(entry.author) ?? true),
  );

const standingIn = ({ entries, stands }: State, id: RecordId): Standing | undefined => {
  const entry = entries.get(id);
  if (!entry) return undefined;
  if (!entry.isLinked) return 'unlinked';
  return stands.has(id) ? 'stands' : 'fork';
};

/** The earlier entries whose standing differs between two states, and the balances that differ. */
export const changesBetween = (before: State, after: State): Omit<LedgerChange, 'verdicts'> => ({
  displaced: sorted(before.entries.keys()).filter(
    (id) => standingIn(before, id) !== standingIn(after, id),
  ),
  balances: topicsIn(after).flatMap((topic) => {
    const [earlier, later] = [balancesIn(before, topic), balancesIn(after, topic)];
    return sorted([...earlier.keys(), ...later.keys()])
      .map((account) => ({ topic, account, balance: later.get(account) ?? 0n }))
      .filter(({ account, balance }) => balance !== (earlier.get(account) ?? 0n));
  }),
});

const creditIn = (state: State, grants: Grants, topic: Topic, author: Did): Credit => {
  const last = linkedIn(state, topic, new Set([author])).findLast(({ id }) => state.stands.has(id));
  const next = { topic, author, previous: last?.id ?? null, sequence: (last?.sequence ?? 0) + 1 };
  const past = fold(state.entries);
  return { balance: balanceBefore(next, past), limit: grants.newestLimitAt(next, past) };
};

const tipsAmong = (linked: readonly Decided[]): ReadonlyMap<Did, readonly RecordId[]> => {
  const continued = new Set(linked.map(({ previous }) => previous));
  const tips = linked.filter(({ id }) => !continued.has(id));
  const tipsOf = (did: Did): RecordId[] =>
    sorted(tips.filter(({ author }) => author === did).map(({ id }) => id));
  return new Map(sorted(tips.map(({ author }) => author)).map((did) => [did, tipsOf(did)]));
};

const conflictsAmong = (linked: readonly Decided[]): readonly Conflict[] => {
  const conflicts = forksIn(linked).map((children) => {
    const { topic, author, previous } = linked.find(({ id }) => id === children[0])!;
    return { topic, author, previous, children };
  });
  const keyOf = ({ author, previous }: Conflict): string => `${author} ${previous ?? ''}`;
  return conflicts.sort((left, right) => (keyOf(left) < keyOf(right) ? -1 : 1));
};

const cutIn = (state: State, heads: readonly RecordId[]): Outcome<Cut, CutStatus> => {
  const { entries, settled } = state;
  const chainOf = (id: RecordId): string => `${entries.get(id)!.topic} ${entries.get(id)!.author}`;
  const chains = new Set<string>();
  for (const head of heads) {
    if (!entries.has(head)) return refused('head_unknown', head);
    const covered = coveredBy([head], entries);
    const settledOfChain = [...settled].filter((id) => chainOf(id) === chainOf(head));
    const isAhead =
      covered.has(head) && !settled.has(head) && settledOfChain.every((id) => covered.has(id));
    if (!isAhead) return refused('head_not_ahead', head);
    if (chains.has(chainOf(head))) return refused('head_twice', head);
    chains.add(chainOf(head));
  }
  const ids = sorted([...settled, ...coveredBy(heads, entries)]);
  const counting = ids.map((id) => entries.get(id)!).filter(({ status }) => status === 'accepted');
  const balances = topicsIn(state).flatMap((topic) => {
    const inTopic = [...balancesIn({ ...state, counting }, topic)];
    return inTopic.map(([account, balance]) => ({ topic, account, balance }));
  });
  return accepted({ ids, balances });
};

type Queries = Omit<
  Ledger,
  'add' | 'judge' | 'verdict' | 'balances' | 'forget' | 'learn' | 'certify'
>;

/** Makes the queries. Each calls `current` to get the latest state of the ledger. */
export const createQueries = (current: () => State, grants: Grants): Queries => ({
  standing: (id) => standingIn(current(), id),
  isSettled: (id) => current().settled.has(id),
  balance: (topic, account) => balancesIn(current(), topic).get(account) ?? 0n,
  credit: (topic, account) => creditIn(current(), grants, topic, account),
  tips: (topic, authors) => tipsAmong(linkedIn(current(), topic, authors)),
  conflicts: (topic, authors) => conflictsAmong(linkedIn(current(), topic, authors)),
  cut: (heads) => cutIn(current(), heads),
  certificateFor: (topic, author, links) =>
    grants.certificateFor(topic, author, pastOf(links, current().entries)),
  disputes(topic) {
    const state = current();
    const disputes = state.counting.filter((each) => each.topic === topic && isDispute(each));
    return disputes.sort(byTime).map((dispute) => describeDispute(dispute, state));
  },
  history: (topic, account) =>
    [...current().entries.values()]
      .filter((entry) => entry.topic === topic)
      .filter((entry) => linesOf(entry).some((line) => line.account === account))
      .sort(byTime)
      .map(({ id }) => id),
});
