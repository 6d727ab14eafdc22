/**
 * Decides the order of the records in a pull response, and where the response ends.
 *
 * Records are sorted by depth (their Lamport clock) and then by id, so ancestors come first. This order is the same on
 * all nodes, and a new record does not change it. A cursor, which is the position of the last record sent, therefore
 * stays valid, and the responder needs no state between two requests.
 */
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { BATCH_MAX, type SequenceRange } from '#contracts/messages.ts';
import type { Pull, Served } from '#contracts/reconciliation.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';

/** How many records of a range are looked up at a time. */
const LOOKUP_SPAN = 256;
/** The most records that a response can have: a record has at least 256 bytes, and a budget at most 1 MiB. */
export const ANSWER_RECORDS_MAX = 4_096;

/** The position of a record in causal order. */
export interface CausalPosition {
  readonly id: RecordId;
  readonly depth: number;
}

/** Compares two positions: the smaller depth comes first, and then the smaller id. */
export const byCausalOrder = (left: CausalPosition, right: CausalPosition): number =>
  left.depth - right.depth || (left.id < right.id ? -1 : Number(left.id > right.id));

/** Makes a function that returns the position of a record. The caller must pass only ids that the log holds. */
export const positionIn =
  (knowledge: Pick<Knowledge, 'depth'>) =>
  (id: RecordId): CausalPosition => ({ id, depth: knowledge.depth(id) });

/** Serializes a position as a cursor, the text that messages carry. */
export const cursorOf = ({ depth, id }: CausalPosition): string => `${depth} ${id}`;

/** Parses a cursor. Returns undefined if it is absent or malformed, and the response then starts at the beginning. */
export const parseCursor = (cursor: string | undefined): CausalPosition | undefined => {
  const [, depth, id] = /^(\d{1,15}) ([0-9a-f]{64})$/.exec(cursor ?? '') ?? [];
  if (depth === undefined || id === undefined) return undefined;
  return { depth: Number(depth), id: id as RecordId };
};

/** The cursor for the next request, or undefined if the response is complete or its cursor has not advanced. */
export const nextCursor = (
  pull: Pull,
  response: Pick<Served, 'truncated' | 'cursor'>,
): string | undefined => {
  const before = parseCursor(pull.cursor);
  const after = parseCursor(response.cursor);
  const hasAdvanced = after && (!before || byCausalOrder(after, before) > 0);
  return response.truncated && hasAdvanced ? response.cursor : undefined;
};

/** The requested ranges without their overlaps. */
const disjointRanges = ({ ranges }: Pull): SequenceRange[] => {
  /** For each author, the sequence number after the last range so far. */
  const next = new Map<Did, number>();
  const disjoint: SequenceRange[] = [];
  for (const { author, from, to } of ranges.toSorted((left, right) => left.from - right.from)) {
    const begin = Math.max(from, next.get(author) ?? from);
    if (begin > to) continue;
    next.set(author, to + 1);
    disjoint.push({ author, from: begin, to });
  }
  return disjoint;
};

/** The ids of one range, ancestors first. A chain is in order already, unless it has a fork. */
function* idsIn(
  knowledge: Knowledge,
  { author, from, to }: SequenceRange,
  forked: ReadonlySet<Did>,
): Generator<RecordId> {
  if (forked.has(author)) {
    const run = knowledge.run(author, from, to).map(positionIn(knowledge));
    for (const { id } of run.sort(byCausalOrder)) yield id;
    return;
  }
  for (let begin = from; begin <= to; begin += LOOKUP_SPAN) {
    yield* knowledge.run(author, begin, Math.min(to, begin + LOOKUP_SPAN - 1));
  }
}

/** Merges the requested ranges into causal order. It is lazy, because the budget ends most responses early. */
export function* positionsInRanges(knowledge: Knowledge, pull: Pull): Generator<CausalPosition> {
  const forked = new Set(knowledge.forked());
  const clock = knowledge.clock();
  const positionOf = positionIn(knowledge);
  const streams: { readonly ids: Iterator<RecordId>; first: CausalPosition }[] = [];
  for (const range of disjointRanges(pull)) {
    const to = Math.min(range.to, clock.get(range.author) ?? 0); // A peer may ask for any number.
    const ids = idsIn(knowledge, { ...range, to }, forked);
    const first = ids.next();
    if (!first.done) streams.push({ ids, first: positionOf(first.value) });
  }
  while (streams.length > 0) {
    const stream = streams.reduce((least, each) =>
      byCausalOrder(each.first, least.first) < 0 ? each : least,
    );
    yield stream.first;
    const following = stream.ids.next();
    if (following.done) streams.splice(streams.indexOf(stream), 1);
    else stream.first = positionOf(following.value);
  }
}

/** Leaves out the positions up to the cursor, which an earlier response has covered. */
export function* afterCursor(
  after: CausalPosition | undefined,
  positions: Iterable<CausalPosition>,
): Generator<CausalPosition> {
  for (const each of positions) if (!after || byCausalOrder(each, after) > 0) yield each;
}

/**
 * Sorts the ids after the cursor into causal order. It may leave out the last ones, if one response cannot hold them.
 */
export const positionsOfIds = (
  knowledge: Knowledge,
  ids: readonly RecordId[],
  after: CausalPosition | undefined,
): CausalPosition[] => {
  const positions = [...afterCursor(after, ids.map(positionIn(knowledge)))];
  if (positions.length <= ANSWER_RECORDS_MAX) return positions.sort(byCausalOrder);
  // Sorting plain numbers takes a tenth of the time, so the depths are sorted first, to find the positions that can be
  // left out.
  const depths = Float64Array.from(positions, ({ depth }) => depth).sort();
  const deepest = depths[ANSWER_RECORDS_MAX]!;
  return positions.filter(({ depth }) => depth <= deepest).sort(byCausalOrder);
};

/** Reads records until the budget is used up, but at least one. Unreadable records are reported as `skipped`. */
export const withinBytes = (
  positions: Iterable<CausalPosition>,
  bytesMax: number,
  read: (id: RecordId) => SignedRecord | undefined,
): Served => {
  const records: Json[] = [];
  const skipped: RecordId[] = [];
  let last: CausalPosition | undefined;
  let bytes = 0;
  const served = (truncated: boolean): Served => ({
    records,
    truncated,
    ...(truncated && last && { cursor: cursorOf(last) }),
    ...(skipped.length > 0 && { skipped }),
  });
  for (const each of positions) {
    const record = read(each.id);
    if (record) {
      const size = Buffer.byteLength(JSON.stringify(record));
      if (records.length > 0 && bytes + size > bytesMax) return served(true);
      records.push(asJson(record));
      bytes += size;
    } else {
      if (skipped.length >= BATCH_MAX) return served(true);
      skipped.push(each.id);
    }
    last = each;
  }
  return served(false);
};
