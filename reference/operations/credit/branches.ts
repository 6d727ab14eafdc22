/**
 * Describes in words which payments of a fork count: "Emil's 2.00 hours to Célia counts; Emil's 3.00 hours to Bruno
 * does not".
 *
 * A decision chooses a whole branch. So the text has all payments from the fork on, and not only the conflicting ones.
 */
import type { Checkpoint } from '#contracts/certificates.ts';
import { ledgerTopic, type RecordId } from '#contracts/identifiers.ts';
import type { ConflictView, HistoryRow, Node } from '#contracts/node.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { isFreeze } from '#reference/layers/shared/freeze.ts';
import { listed } from '#reference/picture/sentences.ts';
import { paidBy, paymentPhrases } from '../payments/in-words.ts';
import { isCounting } from '../payments/journal.ts';
import { nameOf } from '../shared/people.ts';
import { brief } from '../shared/phrases.ts';
import { forkedKeys, needsDecision } from './forks.ts';
import { idsFrom, settledBefore } from './settled.ts';

type Row = Omit<HistoryRow, 'change'>;

/** A node keeps two conflicting records as proof. It has further ones only in quarantine, and they never count. */
const surplusOf = (node: Node, { conflict }: ConflictView): readonly Row[] =>
  node.quarantine
    .list()
    .filter(({ id, proven, status }) => proven && status === 'fork' && !node.verdict(id))
    .map(({ claim }) => claim as unknown as SignedRecord)
    .filter(({ topic, author }) => topic === conflict.topic && author === conflict.author)
    .map((record) => ({
      record,
      verdict: { status: 'pending', reason: '' },
      standing: 'fork',
      settled: false,
    }));

/** The conflicting records of a fork and all that follow them, each after its `previous`. */
const rowsOf = (node: Node, fork: ConflictView): readonly Row[] => {
  const { topic, author, previous } = fork.conflict;
  const reached = new Set<RecordId | null>([previous]);
  const held = idsFrom(node, topic, author, fork.records[0]!.sequence).map((id) => node.judged(id));
  return [...held, ...surplusOf(node, fork)]
    .sort((a, b) => a.record.sequence - b.record.sequence)
    .filter(({ record }) => reached.has(record.previous) && reached.add(record.id));
};

/** What these records of a fork are: payments and disputes. The entries of a freeze are left out. */
const phrasesOf = (node: Node, records: readonly SignedRecord[]): readonly string[] => {
  const { currencies } = node.network.genesis;
  const currency = currencies.find(({ name }) => ledgerTopic(name) === records[0]?.topic);
  const others = records
    .filter((record) => paidBy(record).length === 0 && !isFreeze(record))
    .map(({ kind }) => (kind === 'icn/dispute/1' ? 'dispute' : 'entry without a payment'));
  return currency ? [...paymentPhrases(node, currency, records), ...new Set(others)] : [];
};

/** The clause about the rows that count, and the one about the others. A clause without a subject is left out. */
const clausesOf = (
  node: Node,
  name: string,
  rows: readonly Row[],
  counts: (row: Row) => boolean,
): readonly string[] => {
  const [counting, lost] = [true, false].map((side) =>
    phrasesOf(
      node,
      rows.flatMap((row) => (counts(row) === side ? row.record : [])),
    ),
  ) as [readonly string[], readonly string[]];
  if (counting.length > 0 && counting.join() === lost.join()) {
    const { id } = rows.find(counts)!.record;
    return [
      `${name} signed ${listed(counting, Infinity)} twice, and only the branch of entry ${brief(id)} counts`,
    ];
  }
  const clause = (phrases: readonly string[], one: string, many: string): readonly string[] =>
    phrases.length === 0
      ? []
      : [`${name}'s ${listed(phrases, Infinity)} ${phrases.length === 1 ? one : many}`];
  const verb = counting.length > 0 ? '' : ' count';
  return [
    ...clause(counting, 'counts', 'count'),
    ...clause(lost, `does not${verb}`, `do not${verb}`),
  ];
};

const authorOf = (node: Node, { conflict }: ConflictView): string =>
  nameOf(conflict.author, node.network.genesis);

/**
 * What counts at present. The text is empty for a freeze after which nothing was signed, and for a fork on an excluded
 * branch, because the text of the earlier fork has its payments.
 */
export const effectOfFork = (node: Node, fork: ConflictView): string =>
  fork.decided === undefined && !needsDecision(node, fork)
    ? ''
    : clausesOf(node, authorOf(node, fork), rowsOf(node, fork), isCounting).join('; ');

/** A record and those before it in its chain, as far as their sequence is above `after`. */
const pathTo = (node: Node, head: RecordId, after: number): ReadonlySet<RecordId> => {
  const path = new Set<RecordId>();
  for (let id: RecordId | null = head; id !== null;) {
    const record: SignedRecord = node.judged(id).record;
    if (record.sequence <= after) break;
    path.add(id);
    id = record.previous;
  }
  return path;
};

/** What counts once a checkpoint has settled `head`, which lies on a branch of the fork. */
export const effectOfChoice = (node: Node, fork: ConflictView, head: RecordId): string => {
  const name = authorOf(node, fork);
  const rows = rowsOf(node, fork);
  const chosen = new Set(pathTo(node, head, fork.records[0]!.sequence - 1));
  const children = new Map<RecordId | null, RecordId[]>();
  for (const { record } of rows) {
    children.getOrInsert(record.previous, []).push(record.id);
  }
  // The branch goes on after the head, up to its end or its next fork.
  let next = children.get(head) ?? [];
  for (; next.length === 1; next = children.get(next[0]!) ?? []) chosen.add(next[0]!);
  const undecided = new Set(next);
  for (const id of undecided) for (const child of children.get(id) ?? []) undecided.add(child);

  const decided = rows.filter(({ record }) => !undecided.has(record.id));
  const counts = ({ record, verdict }: Row): boolean =>
    chosen.has(record.id) && verdict.status === 'accepted';
  const staysFrozen = rows.some(({ record }) => next.includes(record.id) && isFreeze(record));
  const endsFreeze = !staysFrozen && decided.some(({ record }) => isFreeze(record));
  return [
    ...clausesOf(node, name, decided, counts),
    ...(undecided.size > 0 ? [`a later fork of ${name} stays undecided`] : []),
    ...(endsFreeze ? [`the frozen key of ${name} can pay again, also for a thief`] : []),
  ].join('; ');
};

/** One text for each chain in which a checkpoint decides a fork. `number` is that of its certificate, if it has one. */
export const choicesIn = (
  node: Node,
  { heads }: Checkpoint,
  number = Infinity,
): readonly string[] =>
  forkedKeys(node).flatMap(({ did, topic, forks }) => {
    const ids = new Set(idsFrom(node, topic, did, forks[0]!.records[0]!.sequence));
    const head = heads.find((id) => ids.has(id));
    if (head === undefined) return [];
    const path = pathTo(node, head, settledBefore(node, topic, did, number));
    const fork = forks.find(({ conflict }) => conflict.children.some((id) => path.has(id)));
    return fork ? effectOfChoice(node, fork, head) : [];
  });
