/**
 * The record store: under which keys records are stored, and what is stored with them.
 *
 *   format                    version of this layout, network and owner (store-identity.ts)
 *   record/ID                 the record, canonical JSON
 *   arrival/000000000042      ID: the order in which records were stored, causes first
 *   forgotten/ID              SHA-256 of a record that was given up, so that it does not count as lost
 *   aside/ID                  marks a record whose ancestors were lost. It has no arrival until they are back
 *   added/record/ID ...       the same four for the currencies that the stewards added (archive.ts)
 *   balance/TOPIC/ACCOUNT     minor units. A check on the founding ledger, and never the source of a balance
 *   heads/TOPIC               ids that no record names yet. The same check for the links
 *   point, point/NUMBER       what was computed from the older records, for a quick start (resume-point.ts)
 *   council/accepted          how many certificates this node accepted
 *   council/timer             when the current time-out of ordering began (../steward/automatic-ordering.ts)
 *   recovery/witnesses        the peers that a restored node does not believe (../authoring/witnesses.ts)
 *   confirmed/TOPIC           the newest own records that a peer is known to hold (../delivery/confirmations.ts)
 *   tag/ID                    the tags of an own payment (../authoring/tags.ts)
 *   peers/forgotten           learned addresses that are not dialled (../peer-exchange/peer-exchange.ts)
 *   own/TOPIC                 the end of the own chain in a topic that forgets, so that no number is signed twice
 *   said/ID, left/TOPIC/AUTHOR  what topics that forget still have (recent-records.ts)
 *
 * One step is one commit, so after a crash the store holds whole steps. At start the records are read back in the order
 * of arrival (reading-back.ts) and added to the ledger again. The result is compared with the stored balances and heads
 * (restore.ts). All other keys are ignored: stores of earlier versions have some under `outbox/`.
 */
import type { Content } from '#contracts/content.ts';
import type { ChainMark } from '#contracts/gossip.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { OwnTip } from '#contracts/snapshot.ts';
import { createArchive, type Archive } from './archive.ts';
import type { Arrivals, Resumed } from './resume-point.ts';
import {
  entriesUnder,
  genuine,
  valueOf,
  type Found,
  type RecordSource,
  type Visit,
} from './reading-back.ts';
import { createRecentRecords, type Recalled } from './recent-records.ts';
import type { OwnEnd, Tallies, AcknowledgedCount } from './tally.ts';

/** Records in memory, besides those that are not durable yet. A peer that pulls asks for records that lie together. */
const CACHE_MAX = 4_096;

const ACCEPTED = 'council/accepted';

export interface RecordStore {
  /**
   * At start: visits every stored record in the order of arrival, causes first. Those of added currencies wait for
   * `entries`. Gives what else is stored, for a check of the result. Of the records before a resume point,
   * it visits only those that no layer has packed.
   */
  load(visit: Visit, resumed?: Resumed): Promise<Noted>;
  /** The records that were visited or kept since the last answer; undefined while they are fewer than `countMin`. */
  arrivals(countMin: number): Arrivals | undefined;
  /**
   * Whether the arrivals of a resume point are all there, and unchanged. Reads each of them. Until they are
   * known to be, `read` and `stored` give a record only if its text still has its id.
   */
  holds(tally: AcknowledgedCount): Promise<boolean>;
  /** The stored entries of an added currency, in the order of arrival. */
  entries(topic: Topic): readonly SignedRecord[];
  /** The ledger of an added currency was closed. Its entries stay here, in this order. */
  closed(topic: Topic, ids: readonly RecordId[]): void;
  /** The tallies of all records, uncommitted ones included. */
  tallies(): Tallies;
  /** The archive that has the records of a durable topic, for reading. */
  archiveOf(topic: Topic): Pick<Archive, 'tally' | 'arrival' | 'digest' | 'forgotten'>;
  /** The last own record that was ever noted in a topic. */
  ownEnd(topic: Topic): OwnEnd | undefined;
  /** Records that were acknowledged and are gone. */
  missing(): AcknowledgedCount['missing'];
  /** The owner goes on without the missing records. From now on nothing counts as lost. */
  accept(ends: ReadonlyMap<Topic, OwnEnd | undefined>): void;
  /** A stored record, uncommitted ones included. */
  read(id: RecordId): SignedRecord | undefined;
  /** As `read`, but without the cache: what a restart would find, and what is not durable yet. */
  stored(id: RecordId): SignedRecord | undefined;
  /** The writes that store a record. It can be read from now on. `depth` is its depth in the topic. */
  keep(record: SignedRecord, depth: number): readonly Write[];
  /** The writes for a genuine record that is not stored. If it is an own record, its number must not be used again. */
  seen(record: SignedRecord): readonly Write[];
  /** The writes that give a record up. */
  forget(id: RecordId): readonly Write[];
  /** What was stored of a topic that forgets. Only the first call gives it. */
  recall(topic: Topic): Recalled;
  /** The writes that store the marks of such a topic, and delete those that are undefined. */
  marks(topic: Topic, marks: ReadonlyMap<Did, ChainMark | undefined>): readonly Write[];
  /** The end of the own chain of a topic that forgets, if it has begun. */
  ownTip(topic: Topic): OwnTip | undefined;
  /** No writes for an added currency: nothing is compared with them. */
  balance(topic: Topic, account: Did, balance: bigint): readonly Write[];
  heads(topic: Topic, heads: readonly RecordId[]): readonly Write[];
  accepted(certificates: number): Write;
  /** How many certificates this node accepted in earlier runs. */
  acceptedCount(): number;
  /** The writes of `keep` are durable now. */
  durable(ids: readonly RecordId[]): void;
}

/** What was found at start, with the balances and heads that the ledger and gossip are compared with. */
export interface Noted extends Found {
  /** False if records were lost. Then balances and heads fit what there was, and not what is left. */
  readonly isWhole: boolean;
  readonly balances: ReadonlyMap<string, string>;
  readonly heads: ReadonlyMap<Topic, string>;
  /** Keys of topics that forget whose values are damaged, and why not all could be read. */
  readonly damaged: readonly string[];
  readonly failure?: string;
}

/** Heads as they are stored. */
export const headsText = (heads: readonly RecordId[]): string => JSON.stringify(heads);

/** Key of a balance in `Noted.balances`. */
export const balanceKey = (topic: Topic, account: Did): string => `${topic}/${account}`;

/** The account of such a key, if it is one of this topic. */
export const accountIn = (topic: Topic, key: string): Did | undefined =>
  key.startsWith(`${topic}/`) ? (key.slice(topic.length + 1) as Did) : undefined;

/** Every record that was opened or signed has a canonical form. If one has none, that is a bug here. */
const canonical = (content: Content, record: SignedRecord): string => {
  const text = content.canonicalize(record);
  if (!text.ok) throw new Error(`a record has no canonical form: ${text.reason}`);
  return text.value;
};

export interface RecordStoreOptions extends Pick<RecordSource, 'content' | 'owner' | 'open'> {
  readonly store: DurableStore;
  /** What was noted outside of the store. */
  readonly noted: Tallies | undefined;
  /** As `open`, without the check of the signature. */
  readonly openUnsigned: RecordSource['open'];
  /** Whether a topic keeps all its records. */
  readonly isDurable: (topic: Topic) => boolean;
  /** Whether a topic is the ledger of a currency that the stewards added. */
  readonly isAdded: (topic: Topic) => boolean;
  /** Ends of the own chain that a snapshot kept. Of two ends, the longer chain counts. */
  readonly ownTips: { readonly [topic: Topic]: OwnTip } | undefined;
}

export const createRecordStore = (options: RecordStoreOptions): RecordStore => {
  const { store, content, owner, open, openUnsigned, isDurable, isAdded, noted } = options;
  /** Written and perhaps not durable yet. */
  const uncommitted = new Map<RecordId, SignedRecord>();
  const cache = new Map<RecordId, SignedRecord>();
  const recent = createRecentRecords(store, content);
  const ownTips = new Map<Topic, OwnTip>(Object.entries(options.ownTips ?? {}));
  const archive = (prefix: string, tally: AcknowledgedCount | undefined): Archive =>
    createArchive({ store, content, owner, open, noted: tally }, prefix);
  const founding = archive('', noted?.founding);
  const added = archive('added/', noted?.added);
  const archiveOf = (topic: Topic): Archive => (isAdded(topic) ? added : founding);
  /** Entries of added currencies whose ledgers are closed. */
  const closed = new Map<Topic, RecordId[]>();

  /** False while the records before a resume point are not checked. */
  let isChecked = true;
  let arrivals: Arrivals = { ids: [], topics: [] };

  const arrived = ({ id, topic }: SignedRecord): void => {
    arrivals.ids.push(id);
    arrivals.topics.push(topic);
  };

  /** Notes the end of the own chain; false where a longer one is noted already. */
  const noteOwn = (topic: Topic, tip: OwnTip): boolean => {
    if ((ownTips.get(topic)?.sequence ?? 0) >= tip.sequence) return false;
    ownTips.set(topic, tip);
    return true;
  };

  const seen = ({ topic, author, sequence, id, timestamp }: SignedRecord): readonly Write[] => {
    const tip = { sequence, id, timestamp };
    if (isDurable(topic) || author !== owner || !noteOwn(topic, tip)) return [];
    return [{ key: `own/${topic}`, value: JSON.stringify(tip) }];
  };

  const addToCache = (record: SignedRecord): void => {
    cache.set(record.id, record);
    if (cache.size <= CACHE_MAX) return;
    for (const oldest of cache.keys()) {
      cache.delete(oldest);
      return;
    }
  };

  const stored = (id: RecordId): SignedRecord | undefined => {
    const underWay = recent.get(id) ?? uncommitted.get(id);
    if (underWay) return underWay;
    const text = founding.text(id) ?? added.text(id);
    if (!isChecked) return genuine({ content, open: openUnsigned }, id, text);
    return text === undefined ? undefined : valueOf<SignedRecord>(`record/${id}`, text);
  };

  return {
    async load(visit, resumed) {
      isChecked = resumed === undefined;
      for (const id of resumed?.others ?? []) {
        const record = stored(id);
        if (!record) throw new Error(`record ${id} is damaged or missing`);
        visit(record, true);
      }
      const found = await founding.load((record, isWhole) => {
        const isTaken = visit(record, isWhole);
        if (isTaken) arrived(record);
        return isTaken;
      }, resumed?.point.tally);
      const { aside, repairs } = await added.load(({ topic, id }) => {
        const ids = closed.get(topic) ?? [];
        closed.set(topic, ids);
        ids.push(id);
        return true;
      });
      for (const [topic, text] of await entriesUnder(store, 'own/')) {
        noteOwn(topic, valueOf<OwnTip>(`own/${topic}`, text));
      }
      return {
        ...found,
        aside: [...found.aside, ...aside],
        repairs: [...found.repairs, ...repairs],
        balances: new Map(await entriesUnder(store, 'balance/')),
        heads: new Map(await entriesUnder(store, 'heads/')),
        ...(await recent.load()),
      };
    },
    arrivals(countMin) {
      const taken = arrivals;
      if (taken.ids.length < countMin) return undefined;
      arrivals = { ids: [], topics: [] };
      return taken;
    },
    async holds(tally) {
      isChecked = await founding.holds(tally);
      return isChecked;
    },
    entries(topic) {
      const ids = closed.get(topic) ?? [];
      closed.delete(topic);
      return ids.flatMap((id) => stored(id) ?? []);
    },
    closed: (topic, ids) => void closed.set(topic, [...ids]),
    tallies: () => ({ founding: founding.tally(), added: added.tally() }),
    archiveOf,
    ownEnd: (topic) => archiveOf(topic).tally().own.get(topic),
    missing() {
      const [one, other] = [founding.tally().missing, added.tally().missing];
      return { records: one.records + other.records, until: Math.max(one.until, other.until) };
    },
    accept(ends) {
      for (const each of [founding, added]) {
        each.accept(new Map([...ends].filter(([topic]) => archiveOf(topic) === each)));
      }
    },
    stored,
    read(id) {
      const known = cache.get(id);
      if (known) return known;
      const record = stored(id);
      if (record && !uncommitted.has(id) && !recent.get(id)) addToCache(record);
      return record;
    },
    keep(record, depth) {
      if (!isDurable(record.topic)) return [recent.keep(record, depth), ...seen(record)];
      uncommitted.set(record.id, record);
      if (!isAdded(record.topic)) arrived(record);
      return archiveOf(record.topic).add(record, canonical(content, record));
    },
    seen,
    forget(id) {
      const forgotten = recent.forget(id);
      if (forgotten) return [forgotten];
      const record = stored(id);
      uncommitted.delete(id);
      cache.delete(id);
      return record ? archiveOf(record.topic).forget(id, canonical(content, record)) : [];
    },
    recall(topic) {
      const recalled = recent.recall(topic);
      for (const { record } of recalled.kept) seen(record);
      return recalled;
    },
    marks: (topic, marks) => [...marks].map(([author, mark]) => recent.mark(topic, author, mark)),
    ownTip: (topic) => ownTips.get(topic),
    balance: (topic, account, balance) =>
      isAdded(topic)
        ? []
        : [{ key: `balance/${balanceKey(topic, account)}`, value: String(balance) }],
    heads: (topic, heads) =>
      isAdded(topic) ? [] : [{ key: `heads/${topic}`, value: headsText(heads) }],
    accepted: (certificates) => ({ key: ACCEPTED, value: String(certificates) }),
    acceptedCount: () => Number(store.get(ACCEPTED) ?? 0),
    durable(ids) {
      for (const id of ids) {
        const record = uncommitted.get(id);
        // The newest records are read next: by their author, whose next record names them, and by peers.
        if (record) addToCache(record);
        uncommitted.delete(id);
      }
    },
  };
};
