/**
 * Serves the change feed of an account (`contracts/feed.ts`). The feed stores nothing: it reads two append-only lists.
 *
 *   arrivals      the records in the order in which they were stored. Each yields an entry, and may reveal a fork
 *   certificates  the final decisions that this node has accepted. Each yields a ruling on a dispute, or the heads
 *                 of a checkpoint (the entries up to which it settles the authors' chains)
 *
 * After a fork or a checkpoint's head, a range of that author's chain is reported again (ranges.ts). A cursor is a
 * position in both lists (cursor.ts). A restored or damaged store may have other records before that position, which
 * the reader would never get, or lack records whose effect the reader has seen. To detect this, the cursor depends on
 * the ids of the records at its position and at the ends of both lists, and has a checksum of the arrivals.
 */
import type { Decision } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import type { FeedItem, FeedQuery, ReadFeed } from '#contracts/feed.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { ledgerTopic, type RecordId, type Topic } from '#contracts/identifiers.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { netsOf, type SignedRecord } from '#contracts/records.ts';
import type { Ledgers } from '../currencies/ledgers.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { judgedBy } from '../operator/history.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { decodeCursor, encodeCursor, type ChainRange, type Position, type Seal } from './cursor.ts';
import { displacedBy, settledBy } from './ranges.ts';

export interface FeedOptions {
  readonly founding: Genesis;
  readonly content: Pick<Content, 'hash'>;
  readonly store: Pick<RecordStore, 'read' | 'archiveOf'>;
  readonly gossips: Gossips;
  readonly ledger: Ledgers;
  readonly council: Pick<CouncilLayer, 'accepted'>;
  /** Resolves when all earlier steps of the node are durable. */
  readonly whenDurable: () => Promise<void>;
}

const BEGIN_AGAIN = 'Empty your book, and leave out "after" to read the feed from its beginning';
const OTHER_FEED = `after: expected a cursor that this node gave for this account and currency. If it is one, the store was restored or repaired since, or a key of the account was replaced. ${BEGIN_AGAIN}`;
const OTHER_STORE = `after: the store was restored or repaired since this cursor was made. ${BEGIN_AGAIN}`;

const checksum = (sum: bigint): bigint => BigInt.asUintN(64, sum);

const headsOf = (decision: Decision | undefined): readonly RecordId[] =>
  decision?.kind === 'checkpoint' ? decision.heads : [];

export const createFeed = (options: FeedOptions): ReadFeed => {
  const { content, store, gossips, ledger, council, whenDurable } = options;
  const foundingTopics = options.founding.currencies.map(({ name }) => ledgerTopic(name));
  const read = (id: RecordId): SignedRecord => store.read(id)!;

  /**
   * The decision of an accepted certificate, as it applies to the ledger `topic`. A decision about an added currency is
   * wrapped in a notice (a ruling that changes no balance), and is unwrapped here.
   */
  const decisionFor = (topic: Topic, number: number): Decision | undefined => {
    const decision = council.accepted[number - 1]?.decision;
    if (!decision || foundingTopics.includes(topic)) return decision;
    const carried = ledger.carriedBy(decision);
    return carried?.topic === topic ? carried.decision : undefined;
  };

  /** Maps each head to the number of the certificate that lists it, for the first `indexed` certificates. */
  const headNumbers = new Map<RecordId, number>();
  let indexed = 0;
  const isHeadBefore = (number: number, id: RecordId): boolean => {
    for (; indexed < number; indexed++) {
      const { decision } = council.accepted[indexed]!;
      const heads = headsOf(ledger.carriedBy(decision)?.decision ?? decision);
      for (const head of heads) headNumbers.set(head, indexed + 1);
    }
    return (headNumbers.get(id) ?? number) < number;
  };

  /**
   * Reads one page synchronously. `end` is the number of arrivals, and the caller must make sure that all are
   * committed.
   */
  const readPage = ({ topic, accounts, stepsMax }: FeedQuery, start: Position, end: number) => {
    const archive = store.archiveOf(topic);
    const held = gossipOf(gossips, topic).knowledge;
    const chains = { held, ledger, read };
    const items = new Map<RecordId, FeedItem>();

    const report = (record: SignedRecord): void => {
      const isNamed =
        'accounts' in record.body &&
        record.body.accounts.some(({ account }) => accounts.includes(account));
      if (isNamed) items.set(record.id, judgedBy(ledger, record));
    };

    const nextOfRange = (at: Position, range: ChainRange): Position => {
      const { author, from, to } = range;
      const ids = held.run(author, from, from);
      for (const id of ids) report(read(id));
      const isLast = from >= to || ids.length === 0;
      return { ...at, range: isLast ? undefined : { ...range, from: from + 1 } };
    };

    const nextArrival = (at: Position): Position => {
      const id = archive.arrival(at.arrivals);
      const arrivals = at.arrivals + 1;
      const digest = id && arrivals > at.summed ? archive.digest(id) : undefined;
      const sum = checksum(at.sum + BigInt(`0x${digest ?? 0}`));
      const record = id && held.has(id) ? read(id) : undefined;
      if (record) report(record);
      const range = record && displacedBy(chains, record);
      return { ...at, arrivals, summed: Math.max(at.summed, arrivals), sum, range };
    };

    const nextHead = (at: Position, head: RecordId): Position => {
      const isEarlierHead = (id: RecordId): boolean => isHeadBefore(at.certificate, id);
      // The founding currencies share their checkpoints, so the head may belong to another topic.
      const range = held.has(head) ? settledBy(chains, read(head), isEarlierHead) : undefined;
      return { ...at, heads: at.heads + 1, range };
    };

    const nextCertificate = (at: Position): Position | undefined => {
      const certificate = at.certificate + 1;
      const id = council.accepted[certificate - 1]?.id;
      const decision = decisionFor(topic, certificate);
      const isWaiting = id && decision && !foundingTopics.includes(topic) && ledger.isWaiting(id);
      if (!id || isWaiting) return undefined;
      if (decision?.kind === 'ruling' && decision.topic === topic) {
        const nets = netsOf(decision.accounts);
        const isMoved = accounts.some((account) => (nets.get(account) ?? 0n) !== 0n);
        if (isMoved) items.set(id, { record: read(id), ruling: decision });
      }
      return { ...at, certificate, heads: 0 };
    };

    /** Advances the position by one step. Returns undefined at the end of the feed. */
    const step = (at: Position): Position | undefined => {
      if (at.range) return nextOfRange(at, at.range);
      if (at.arrivals < end) return nextArrival(at);
      const head = headsOf(decisionFor(topic, at.certificate))[at.heads];
      return head ? nextHead(at, head) : nextCertificate(at);
    };

    let position = start;
    let more = true;
    for (let steps = 0; more && steps < stepsMax; steps++) {
      const next = step(position);
      more = next !== undefined;
      position = next ?? position;
    }
    return { items: [...items.values()], position, more };
  };

  return async (query) => {
    const { topic, accounts, after } = query;
    const archive = store.archiveOf(topic);
    const tally = archive.tally();
    const [end, sum] = [tally.arrival + 1, checksum(tally.sum)];
    // The tally also counts arrivals that are not in the store yet.
    await whenDurable();
    if (!gossips.has(topic)) return refused('currency_unknown', `this node has left ${topic}`);

    const seal: Seal = (text, { position, seen }) => {
      const named = [
        ...[position.arrivals, seen.arrivals].map((count) => archive.arrival(count - 1)),
        ...[position.certificate, seen.certificates].map(
          (count) => council.accepted[count - 1]?.id,
        ),
      ];
      return content.hash([text, topic, ...accounts, ...named].join(' ')).slice(0, 16);
    };
    const start =
      after === undefined
        ? { arrivals: 0, summed: end, sum, certificate: 0, heads: 0, range: undefined }
        : decodeCursor(after, seal)?.position;
    if (!start) return refused('cursor_unknown', OTHER_FEED);
    const { items, position, more } = readPage(query, start, end);
    if (position.summed >= end && position.sum !== sum) {
      return refused('cursor_unknown', OTHER_STORE);
    }
    const seen = { arrivals: archive.tally().arrival + 1, certificates: council.accepted.length };

    // The ledger in memory is ahead of the store, and the reader must not see a state that a crash could undo.
    await whenDurable();
    const cursor = encodeCursor({ position, seen }, seal);
    const removed = await archive.forgotten(start.arrivals, position.arrivals);
    return accepted({ items, removed, cursor, more });
  };
};
