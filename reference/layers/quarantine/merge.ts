/**
 * Builds the merge report, which lists what became of each entry of a batch.
 *
 * The ledger takes the entries one by one, and a later entry may displace an earlier one of the same batch. So the
 * report reads the standings from the ledger at the end of the batch, and the order of the entries does not matter. A
 * _standing_ is the result of the fork choice for one entry: `ledger.standing(id)` is `'stands'`, `'fork'` if a fork
 * excludes the entry, or undefined if the entry waits or is unknown.
 *
 * Begin reading with `close`, at the end of this file: it corresponds to `merge` of lab 09 (merge and quarantine).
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
import { DISPOSITIONS, idIn } from './dispositions.ts';

/** The maximum number of characters in the `detail` of an item. */
const DETAIL_MAX = 512;

/** An item for quarantine, with its claim: the record as it was received, which may be forged. */
interface Candidate {
  readonly item: QuarantineItem;
  readonly claim: Json;
}

/** The report on a batch, and its items for quarantine. */
export interface BatchResult {
  readonly facts: MergeFacts;
  /** The entries of the batch come first, then the earlier entries that a fork has displaced. */
  readonly items: readonly Candidate[];
}

/** The key of a claim in quarantine. It hashes the content and the reason, because the claim's id may be false. */
export const keyOf = (content: Content, claim: Json, reason: QuarantineReason): string => {
  const text = content.canonicalize(claim);
  if (!text.ok) throw new Error(`quarantine: a claim has no canonical form: ${text.reason}`);
  return content.hash(`${text.value}\n${reason}`);
};

/** Returns why a record does not count in the ledger. Returns undefined if it counts, waits or is unknown. */
export const refusalOf = (
  { ledger }: Pick<QuarantineOptions, 'ledger'>,
  { id, topic, author }: SignedRecord,
): { readonly status: QuarantineStatus; readonly detail: string } | undefined => {
  const [verdict, standing] = [ledger.verdict(id), ledger.standing(id)];
  // A waiting record may have a verdict already, based on its form. It is decided only when its ancestors have arrived.
  if (!verdict || standing === undefined) return undefined;
  if (verdict.status === 'accepted') {
    if (standing === 'stands') return undefined;
    const [fork] = ledger.conflicts(topic, new Set([author]));
    const { previous, children = [] } = fork ?? {};
    const after = previous ?? 'the start';
    const detail = `its author signed ${children.length} records after ${after}: ${children.join(', ')}`;
    return { status: 'fork', detail };
  }
  if (REASON_OF[verdict.status] === null) return undefined;
  return { status: verdict.status as QuarantineStatus, detail: verdict.reason };
};

/** A record that went to the ledger, and the peer that sent it, if that is known. */
interface Received {
  readonly record: SignedRecord;
  readonly peer: Did | undefined;
}

/** The authors of entries, by topic. */
const authorsIn = (
  decided: ReadonlyMap<RecordId, Received>,
): ReadonlyMap<Topic, ReadonlySet<Did>> => {
  const authors = new Map<Topic, Set<Did>>();
  for (const { record } of decided.values()) {
    const { topic, author } = record;
    authors.getOrInsertComputed(topic, () => new Set()).add(author);
  }
  return authors;
};

/**
 * The pairs of conflicting entries that prove a fork. The winner is the entry that the council (the members who make
 * final decisions) has chosen, which is called _settled_, or else the one that stands. If an earlier fork excludes them
 * all (`below_fork`), the winner is the one with the smallest id.
 */
const pairsOf = (
  { topic, author, previous, children }: Conflict,
  { standing, isSettled }: Pick<Ledger, 'standing' | 'isSettled'>,
): ConflictPair[] => {
  const settled = children.find((id) => isSettled(id));
  const winner = settled ?? children.find((id) => standing(id) === 'stands') ?? children[0]!;
  const byRule = standing(winner) === 'stands' ? 'smaller_id' : 'below_fork';
  const resolution = settled === undefined ? byRule : 'settled';
  return children
    .filter((id) => id !== winner)
    .map((loser) => ({ topic, author, previous, winner, loser, resolution }));
};

/**
 * Begins a batch. The caller must call `added` for each entry that it adds to the ledger, and then `close` once.
 * `close` passes the result to `finish`, and returns the value that `finish` returns.
 */
export const createBatch = <Result>(
  options: QuarantineOptions,
  finish: (now: number, result: BatchResult) => Result,
): Omit<MergeBatch, 'close'> & { close(now: number): Result } => {
  const { ledger, content, read } = options;
  /** The entries of this batch, and earlier ones that waited for them. */
  const received = new Map<RecordId, Received>();
  const displaced = new Set<RecordId>();
  const discarded: Discard[] = [];
  /** The entries that gossip has held back because an ancestor was missing. */
  const waited: RecordId[] = [];
  const refusedByGossip: ((now: number) => Candidate)[] = [];

  const itemOf = (
    now: number,
    claim: Json,
    fields: Pick<QuarantineItem, 'id' | 'proven' | 'status'>,
    peer: Did | undefined,
    detail: string,
  ): Candidate => {
    const reason = REASON_OF[fields.status];
    const { topic, author } = claim as { readonly topic: Topic; readonly author: Did };
    const key = keyOf(content, claim, reason);
    const about = { key, topic, author, peer: peer ?? null, reason };
    const item = { ...fields, ...about, detail: detail.slice(0, DETAIL_MAX), observedAt: now };
    return { item, claim };
  };

  const itemIfRefused = (now: number, { record, peer }: Received): Candidate | undefined => {
    const refusal = refusalOf(options, record);
    if (!refusal) return undefined;
    const fields = { id: record.id, proven: true, status: refusal.status };
    return itemOf(now, asJson(record), fields, peer, refusal.detail);
  };

  /** The conflicting pairs that include one of the decided entries. Most batches have none, and skip the search. */
  const conflictsIn = (decided: ReadonlyMap<RecordId, Received>): ConflictPair[] => {
    const forked = [...decided.keys()].some((id) => ledger.standing(id) === 'fork');
    if (!forked && displaced.size === 0) return [];
    return [...authorsIn(decided)]
      .flatMap(([topic, authors]) => ledger.conflicts(topic, authors))
      .flatMap((conflict) => pairsOf(conflict, ledger))
      .filter(({ winner, loser }) => decided.has(winner) || decided.has(loser));
  };

  const tipsOf = (decided: ReadonlyMap<RecordId, Received>): AuthorTips[] =>
    [...authorsIn(decided)].flatMap(([topic, authors]) =>
      [...ledger.tips(topic, authors)].map(([author, ids]) => ({ topic, author, ids })),
    );

  return {
    added(record, change, peer) {
      if (change.verdicts[0]?.verdict.status === 'duplicate') {
        discarded.push({ id: record.id, status: 'duplicate' });
        return;
      }
      received.set(record.id, { record, peer });
      for (const { id } of change.verdicts) {
        const released = received.has(id) ? undefined : read(id);
        if (released) received.set(id, { record: released, peer: undefined });
      }
      for (const id of change.displaced) displaced.add(id);
    },

    // A certificate of the council has changed the standing of these entries.
    moved(ids) {
      for (const id of ids) displaced.add(id);
    },

    // Gossip did not deliver this claim to the ledger. `DISPOSITIONS` gives the list of the report in which it belongs.
    note(event, claim, peer, detail) {
      const disposition = DISPOSITIONS[event];
      const id = idIn(claim);
      if (disposition.kind === 'discarded') discarded.push({ id, status: disposition.status });
      if (id === null) return;
      if (disposition.kind === 'pending') waited.push(id);
      if (disposition.kind !== 'quarantined') return;
      const { status, proven } = disposition;
      refusedByGossip.push((now) => itemOf(now, claim, { id, status, proven }, peer, detail));
    },

    // Each entry of the batch goes into exactly one list.
    close(now) {
      const accepted: RecordId[] = [];
      // An entry that waited is not pending if its missing ancestor came later in the same batch.
      const pending = waited.filter((id) => !received.has(id));
      const items = refusedByGossip.map((make) => make(now));
      for (const [id, each] of received) {
        const item = itemIfRefused(now, each);
        if (item) items.push(item);
        else if (ledger.standing(id) === 'stands') accepted.push(id);
        else if (ledger.verdict(id)) pending.push(id);
        else discarded.push({ id, status: 'given_up' });
      }
      const quarantined = items.map(({ item }) => item);
      // These entries are from before this batch, and their standing has changed. Those that a fork now excludes go to
      // quarantine.
      const earlier = [...displaced].filter((id) => !received.has(id)).sort();
      for (const id of earlier) {
        const record = ledger.verdict(id)?.status === 'accepted' ? read(id) : undefined;
        const item = record && itemIfRefused(now, { record, peer: undefined });
        if (item) items.push(item);
      }
      const decided = new Map([...received].filter(([id]) => ledger.standing(id) !== undefined));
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
