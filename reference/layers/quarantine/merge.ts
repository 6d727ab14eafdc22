/**
 * The merge report: what became of each entry of a batch.
 *
 * The ledger takes the entries one by one, and a later entry may displace an earlier one of the same batch. So the
 * report asks the ledger at the end of the batch, and the order of the entries does not matter.
 */
import type { Content } from '#contracts/content.ts';
import type { Did, Json, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Conflict, Ledger } from '#contracts/ledger.ts';
import type { AuthorTips, ConflictPair, Discard, MergeFacts } from '#contracts/merge.ts';
import {
  REASON_OF,
  type MergeBatch,
  type QuarantineItem,
  type QuarantineOptions,
  type QuarantineReason,
  type QuarantineStatus,
} from '#contracts/quarantine.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { FATES, idIn } from './undelivered.ts';

/** Characters of a reason that are kept. */
const DETAIL_MAX = 512;

/** What a batch found, before it is kept. */
export interface Findings {
  readonly facts: MergeFacts;
  /** For quarantine, in this order: what the batch brought, then earlier entries that a fork displaced. */
  readonly items: readonly { readonly item: QuarantineItem; readonly claim: Json }[];
}

/** The key of a claim in quarantine. It is a hash of the content, because a claim can name a false id. */
export const keyOf = (content: Content, claim: Json, reason: QuarantineReason): string => {
  const text = content.canonicalize(claim);
  if (!text.ok) throw new Error(`quarantine: a claim has no canonical form: ${text.reason}`);
  return content.hash(`${text.value}\n${reason}`);
};

/** Why a record does not count in the ledger now; undefined if it counts, waits or is not there. */
export const objectionTo = (
  { ledger }: Pick<QuarantineOptions, 'ledger'>,
  { id, topic, author }: SignedRecord,
): { readonly status: QuarantineStatus; readonly detail: string } | undefined => {
  const [verdict, standing] = [ledger.verdict(id), ledger.standing(id)];
  // A record that waits may have a verdict already, by its form. It is decided only when its ancestors are here.
  if (!verdict || standing === undefined) return undefined;
  if (verdict.status === 'accepted') {
    if (standing === 'stands') return undefined;
    const [fork] = ledger.conflicts(topic, new Set([author]));
    const { previous, children = [] } = fork ?? {};
    const detail = `its author signed ${children.length} records after ${previous ?? 'the start'}: ${children.join(', ')}`;
    return { status: 'fork', detail };
  }
  if (REASON_OF[verdict.status] === null) return undefined;
  return { status: verdict.status as QuarantineStatus, detail: verdict.reason };
};

interface Given {
  readonly record: SignedRecord;
  readonly peer: Did | undefined;
}

/** The authors of entries, by topic. */
const authorsIn = (decided: ReadonlyMap<RecordId, Given>): ReadonlyMap<Topic, ReadonlySet<Did>> => {
  const authors = new Map<Topic, Set<Did>>();
  for (const { record } of decided.values()) {
    const { topic, author } = record;
    authors.set(topic, (authors.get(topic) ?? new Set()).add(author));
  }
  return authors;
};

/** The pairs of children that prove a fork. The winner is the settled child, or else one that stands, or the smallest. */
const pairsOf = (
  { topic, author, previous, children }: Conflict,
  { standing, isSettled }: Pick<Ledger, 'standing' | 'isSettled'>,
): ConflictPair[] => {
  const settled = children.find((id) => isSettled(id));
  const winner = settled ?? children.find((id) => standing(id) === 'stands') ?? children[0]!;
  const unsettled = standing(winner) === 'stands' ? 'smaller_id' : 'below_fork';
  const resolution = settled === undefined ? unsettled : 'settled';
  return children
    .filter((id) => id !== winner)
    .map((loser) => ({ topic, author, previous, winner, loser, resolution }));
};

/** Begins a batch. At its end, `finish` gets what was found. */
export const createBatch = <Result>(
  options: QuarantineOptions,
  finish: (now: number, findings: Findings) => Result,
): Omit<MergeBatch, 'close'> & { close(now: number): Result } => {
  const { ledger, content, read } = options;
  /** Entries of this batch, and earlier ones that waited for them. */
  const given = new Map<RecordId, Given>();
  const displaced = new Set<RecordId>();
  const discarded: Discard[] = [];
  const pending: RecordId[] = [];
  const undelivered: ((now: number) => Findings['items'][number])[] = [];

  const itemOf = (
    now: number,
    claim: Json,
    fields: Pick<QuarantineItem, 'id' | 'proven' | 'status'>,
    peer: Did | undefined,
    detail: string,
  ): Findings['items'][number] => {
    const reason = REASON_OF[fields.status];
    const { topic, author } = claim as { readonly topic: Topic; readonly author: Did };
    const key = keyOf(content, claim, reason);
    const about = { key, topic, author, peer: peer ?? null, reason };
    const item = { ...fields, ...about, detail: detail.slice(0, DETAIL_MAX), observedAt: now };
    return { item, claim };
  };

  const objectionItem = (
    now: number,
    { record, peer }: Given,
  ): Findings['items'][number] | undefined => {
    const objection = objectionTo(options, record);
    if (!objection) return undefined;
    const fields = { id: record.id, proven: true, status: objection.status };
    return itemOf(now, asJson(record), fields, peer, objection.detail);
  };

  /** Forks that have a child among the decided entries. The ledger is asked only if there is a sign of a fork. */
  const conflictsIn = (decided: ReadonlyMap<RecordId, Given>): ConflictPair[] => {
    const forked = [...decided.keys()].some((id) => ledger.standing(id) === 'fork');
    if (!forked && displaced.size === 0) return [];
    return [...authorsIn(decided)]
      .flatMap(([topic, authors]) => ledger.conflicts(topic, authors))
      .flatMap((conflict) => pairsOf(conflict, ledger))
      .filter(({ winner, loser }) => decided.has(winner) || decided.has(loser));
  };

  const tipsOf = (decided: ReadonlyMap<RecordId, Given>): AuthorTips[] =>
    [...authorsIn(decided)].flatMap(([topic, authors]) =>
      [...ledger.tips(topic, authors)].map(([author, ids]) => ({ topic, author, ids })),
    );

  return {
    added(record, change, peer) {
      if (change.verdicts[0]?.verdict.status === 'duplicate') {
        discarded.push({ id: record.id, status: 'duplicate' });
        return;
      }
      given.set(record.id, { record, peer });
      for (const { id } of change.verdicts) {
        const waited = given.has(id) ? undefined : read(id);
        if (waited) given.set(id, { record: waited, peer: undefined });
      }
      for (const id of change.displaced) displaced.add(id);
    },

    moved(ids) {
      for (const id of ids) displaced.add(id);
    },

    note(event, claim, peer, detail) {
      const fate = FATES[event];
      const id = idIn(claim);
      if (fate.fate === 'discarded') discarded.push({ id, status: fate.status });
      if (id === null) return;
      if (fate.fate === 'pending') pending.push(id);
      if (fate.fate !== 'quarantined') return;
      const { status, proven } = fate;
      undelivered.push((now) => itemOf(now, claim, { id, status, proven }, peer, detail));
    },

    close(now) {
      const accepted: RecordId[] = [];
      const items = undelivered.map((make) => make(now));
      for (const [id, each] of given) {
        const item = objectionItem(now, each);
        if (item) items.push(item);
        else if (ledger.standing(id) === 'stands') accepted.push(id);
        else if (ledger.verdict(id)) pending.push(id);
        else discarded.push({ id, status: 'given_up' });
      }
      const quarantined = items.map(({ item }) => item);
      const earlier = [...displaced].filter((id) => !given.has(id)).sort();
      for (const id of earlier) {
        const record = ledger.verdict(id)?.status === 'accepted' ? read(id) : undefined;
        const item = record && objectionItem(now, { record, peer: undefined });
        if (item) items.push(item);
      }
      const decided = new Map(
        [...given].filter(([id]) => ledger.standing(id) !== undefined),
      ) as ReadonlyMap<RecordId, Given>;
      const facts: MergeFacts = {
        accepted,
        discarded,
        quarantined,
        pending,
        displaced: earlier,
        tips: tipsOf(decided),
        conflicts: conflictsIn(decided),
        timestamp: now,
      };
      return finish(now, { facts, items });
    },
  };
};
