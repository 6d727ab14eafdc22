/**
 * The resume point: a stored copy of the state that the ledger and gossip have computed from the older records. With
 * it, a node can start without reading those records. It has these keys in the store:
 *
 *   point/000000 ...   pages: each has the layers' packed state for a run of records (contracts/packing.ts)
 *   point              the hash of each page, and the tally (count and checksum) of the records that the pages cover
 *
 * A page is written once, so the cost per record does not grow with the store. The point is only an optimisation: if it
 * disagrees with the store in any way, the node reads all records. The records that it covers are checked after the
 * start (`resume-point-writer.ts`). It does not cover currencies that were added after the founding of the network.
 */
import type { Content } from '#contracts/content.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Json, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import { noteOf, tallyOf, type AcknowledgedCount } from './tally.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isLedger } from '../topics/policies.ts';

/** The number of records in a page. A start replays fewer records than this after the point. */
export const PAGE_RECORDS = 4_096;

/**
 * Increase this version when the format of a page or the rule for a verdict changes. A point of another version is
 * rebuilt from the records.
 */
export const POINT_VERSION = 1;
const HEAD = 'point';
const PAGES = 'point/';
const PAGE_DIGITS = 6;

/** The write that deletes the point, so that the next start reads all records. */
export const DROP_POINT: Write = { key: HEAD, value: undefined };

/** A summary of the pages that were written so far. */
export interface ResumePoint {
  /** The SHA-256 hash of each page. */
  readonly pages: readonly string[];
  readonly tally: AcknowledgedCount;
}

/** A point from which the layers have resumed. */
export interface Resumed {
  readonly point: ResumePoint;
  /**
   * The records of the stewards (the members who make final decisions) that the point covers, in order. They are not
   * packed, so they must be replayed.
   */
  readonly others: readonly RecordId[];
}

/**
 * Records of the founding currencies and of the stewards, in the order of arrival. `topics[i]` is the topic of
 * `ids[i]`.
 */
export interface Arrivals {
  readonly ids: RecordId[];
  readonly topics: Topic[];
}

type Page = {
  /** The records of the stewards, in order. The council packs nothing. */
  readonly others: readonly RecordId[];
  /** The packed state of the ledger, or null if the page has no ledger entry. */
  readonly ledger: Json;
  readonly logs: { readonly [topic: Topic]: Json };
};

/** The layers whose state a point holds, and the hash function for its pages. */
export interface Packers {
  readonly content: Pick<Content, 'hash'>;
  readonly gossips: Gossips;
  readonly ledger: Pick<Ledger, 'packing'>;
}

const keyOf = (page: number): string => `${PAGES}${String(page).padStart(PAGE_DIGITS, '0')}`;

const idsIn = ({ ids, topics }: Arrivals, isWanted: (topic: Topic) => boolean): RecordId[] =>
  ids.filter((_, index) => isWanted(topics[index]!));

/** Packs these records into a page. Returns undefined if a layer cannot pack them. */
const pageOf = ({ gossips, ledger }: Packers, arrivals: Arrivals): Page | undefined => {
  const entries = idsIn(arrivals, isLedger);
  const packed = entries.length === 0 ? null : ledger.packing?.pack(entries);
  if (packed === undefined) return undefined;
  const logs: { [topic: Topic]: Json } = {};
  for (const topic of [...new Set(arrivals.topics)].filter(isLedger)) {
    const log = gossipOf(gossips, topic).packing?.pack(idsIn(arrivals, (each) => each === topic));
    if (log === undefined) return undefined;
    logs[topic] = log;
  }
  return { others: idsIn(arrivals, (topic) => !isLedger(topic)), ledger: packed, logs };
};

/**
 * Extends the point `before` by the records that arrived after it, in pages of at most `pageRecords`. Returns the new
 * point and the writes that store it, or undefined if a layer cannot pack the records.
 *
 * The caller must pass the tally of all arrivals, including those that `before` covers.
 */
export const advancePoint = (
  packers: Packers,
  before: ResumePoint | undefined,
  { ids, topics }: Arrivals,
  tally: AcknowledgedCount,
  pageRecords: number,
): { readonly point: ResumePoint; readonly writes: readonly Write[] } | undefined => {
  const pages = [...(before?.pages ?? [])];
  const writes: Write[] = [];
  for (let from = 0; from < ids.length; from += pageRecords) {
    const to = from + pageRecords;
    const page = pageOf(packers, { ids: ids.slice(from, to), topics: topics.slice(from, to) });
    if (!page) return undefined;
    const value = JSON.stringify(page);
    writes.push({ key: keyOf(pages.length), value });
    pages.push(packers.content.hash(value));
  }
  const head = JSON.stringify({ version: POINT_VERSION, pages, tally: noteOf(tally) });
  return { point: { pages, tally }, writes: [...writes, { key: HEAD, value: head }] };
};

export const hasPoint = (store: Pick<DurableStore, 'get'>): boolean =>
  store.get(HEAD) !== undefined;

/**
 * Fills gossip and the ledger from the stored point. The caller must pass empty layers. Throws if the point cannot be
 * used, and the caller must then discard the layers.
 */
export const resumeFromPoint = (packers: Packers, store: Pick<DurableStore, 'get'>): Resumed => {
  const { content, gossips, ledger } = packers;
  const head = JSON.parse(store.get(HEAD)!) as Omit<ResumePoint, 'tally'> & {
    readonly version: number;
    readonly tally: Json;
  };
  if (head.version !== POINT_VERSION)
    throw new Error(`it has version ${head.version}, not ${POINT_VERSION}`);
  const others: RecordId[] = [];
  for (const [index, sha256] of head.pages.entries()) {
    const text = store.get(keyOf(index)) ?? '';
    // The hash is checked before unpacking, because a damaged length in the packed data could use up all memory.
    if (content.hash(text) !== sha256) throw new Error(`${keyOf(index)} is damaged or missing`);
    const page = JSON.parse(text) as Page;
    if (page.ledger !== null) packingOf(ledger).unpack(page.ledger);
    for (const [topic, log] of Object.entries(page.logs)) {
      packingOf(gossipOf(gossips, topic)).unpack(log);
    }
    others.push(...page.others);
  }
  return { point: { pages: head.pages, tally: tallyOf(head.tally) }, others };
};

const packingOf = ({ packing }: Pick<Ledger, 'packing'>): NonNullable<Ledger['packing']> => {
  if (!packing) throw new Error('a layer of this node cannot unpack');
  return packing;
};
