/**
 * The record store: defines the keys under which a node stores its records and the data that belongs to them. "Own"
 * means signed with this node's key, and a topic "with a retention" deletes its old records.
 *
 *   format                    version of this layout, network and owner (store-identity.ts)
 *   record/ID                 the record, canonical JSON
 *   arrival/000000000042      ID: the order in which records were stored, parents first
 *   forgotten/ID              SHA-256 of a record that was removed on purpose, so that it does not count as lost
 *   aside/ID                  marks a record whose ancestors were lost. It has no arrival until they are back
 *   added/record/ID ...       the same four for the currencies that the stewards added (archive.ts)
 *   balance/TOPIC/ACCOUNT     minor units. Only used to check the founding ledger, never as the source of a balance
 *   heads/TOPIC               ids that no record refers to yet. Used in the same way to check the graph of records
 *   point, point/NUMBER       state that was computed from the older records, for a quick start (resume-point.ts)
 *   council/accepted          how many certificates this node accepted
 *   council/timer             when the current timeout of ordering began (../steward/automatic-ordering.ts)
 *   council/turn              when a steward's node began to wait for its turn (../steward/automatic-votes.ts)
 *   recovery/witnesses        the peers that a restored node does not believe (../authoring/witnesses.ts)
 *   confirmed/TOPIC           the newest own records that a peer is known to have (../delivery/confirmations.ts)
 *   tag/ID                    the tags of an own payment (../authoring/tags.ts)
 *   peers/forgotten           learned addresses that are not dialled (../peer-exchange/peer-exchange.ts)
 *   own/TOPIC                 the last own record in a topic with a retention, so that no sequence is used twice
 *   said/ID, left/TOPIC/AUTHOR  the current data of topics with a retention (recent-records.ts)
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
  matchesId,
  valueOf,
  type Found,
  type RecordSource,
  type Visit,
} from './reading-back.ts';
import { createRecentRecords, type Recalled } from './recent-records.ts';
import type { OwnEnd, Tallies, AcknowledgedCount } from './tally.ts';

/**
 * The maximum number of cached records, not counting those that are not durable yet. A peer that pulls asks for
 * neighbouring records.
 */
const CACHE_MAX = 4_096;

const ACCEPTED = 'council/accepted';

/**
 * The store of a node's records. No method commits anything: the caller must commit the writes that a method returns.
 */
export interface RecordStore {
  /**
   * Visits the stored records of the founding ledger and the council in the order of arrival, so parents come first.
   * Those of added currencies are left for `entries`. Of the records before a resume point, it visits only those that
   * no layer has packed into the point. Returns the other stored data, for a check of the result. The caller must call
   * it at start, before it keeps a record.
   */
  load(visit: Visit, resumed?: Resumed): Promise<Noted>;
  /**
   * Returns the ids and topics of the records that were visited or kept since the last result, except those of added
   * currencies and of topics with a retention. Returns undefined while there are fewer than `countMin`.
   */
  arrivals(countMin: number): Arrivals | undefined;
  /**
   * Whether all arrivals that a resume point covers are present and unchanged. Reads each of them. Until this check has
   * succeeded, `read` and `stored` return a record only if its text still matches its id.
   */
  holds(tally: AcknowledgedCount): Promise<boolean>;
  /**
   * The stored entries of an added currency, in the order of arrival. A second call for the topic returns an empty
   * list, unless `closed` was called in between.
   */
  entries(topic: Topic): readonly SignedRecord[];
  /** Remembers the entries of an added currency whose ledger is being closed. `entries` returns them in this order. */
  closed(topic: Topic, ids: readonly RecordId[]): void;
  /** The tallies (counts and checksums) of all records, uncommitted ones included. */
  tallies(): Tallies;
  /** The archive that has the records of a durable topic, for reading. */
  archiveOf(topic: Topic): Pick<Archive, 'tally' | 'arrival' | 'digest' | 'forgotten'>;
  /** The last own record in a topic according to the tally, even if the store has lost it. */
  ownEnd(topic: Topic): OwnEnd | undefined;
  /** The number of records that were acknowledged and are lost, and an upper bound for their timestamps. */
  missing(): AcknowledgedCount['missing'];
  /**
   * Accepts the loss of the missing records, so that nothing counts as lost. `ends` gives the last own record of each
   * topic.
   */
  accept(ends: ReadonlyMap<Topic, OwnEnd | undefined>): void;
  /** A stored record, uncommitted ones included. */
  read(id: RecordId): SignedRecord | undefined;
  /** Works like `read`, but without the cache: it finds committed records, and those that are not durable yet. */
  stored(id: RecordId): SignedRecord | undefined;
  /** Whether `stored` finds a record, or has found it since the start. It is faster, because it parses nothing. */
  isIntact(id: RecordId): boolean;
  /**
   * The writes that store a record, which can be read at once. `depth` is its depth in the topic. The caller must call
   * `durable` when the commit is durable.
   */
  keep(record: SignedRecord, depth: number): readonly Write[];
  /**
   * The writes for a valid record that is not stored. For an own record in a topic with a retention, they prevent the
   * reuse of its sequence number.
   */
  seen(record: SignedRecord): readonly Write[];
  /** The writes that remove a record. */
  forget(id: RecordId): readonly Write[];
  /** The stored data of a topic with a retention. A second call for the topic returns empty lists. */
  recall(topic: Topic): Recalled;
  /**
   * The writes that store the chain marks (each author's last deleted record) of a topic with a retention, and delete
   * the marks that are undefined.
   */
  marks(topic: Topic, marks: ReadonlyMap<Did, ChainMark | undefined>): readonly Write[];
  /** The last own record in a topic with a retention. Undefined if there is none. */
  ownTip(topic: Topic): OwnTip | undefined;
  /** The write that stores a balance. There is none for an added currency, whose balances are not compared at start. */
  balance(topic: Topic, account: Did, balance: bigint): readonly Write[];
  heads(topic: Topic, heads: readonly RecordId[]): readonly Write[];
  accepted(certificates: number): Write;
  /** How many certificates this node accepted in earlier runs. */
  acceptedCount(): number;
  /** Moves these records to the cache. The caller must call it when the writes of `keep` are durable. */
  durable(ids: readonly RecordId[]): void;
}

/** The result of `load`, with the stored balances and heads against which the ledger and gossip are checked. */
export interface Noted extends Found {
  /** False if records were lost. Then the balances and heads describe the state before the loss. */
  readonly isWhole: boolean;
  readonly balances: ReadonlyMap<string, string>;
  readonly heads: ReadonlyMap<Topic, string>;
  /**
   * The keys of damaged values in topics with a retention. If not all values could be read, `failure` is the reason.
   */
  readonly damaged: readonly string[];
  readonly failure?: string;
}

/** The stored form of a list of heads. */
export const headsText = (heads: readonly RecordId[]): string => JSON.stringify(heads);

/** The key of a balance in `Noted.balances`. */
export const balanceKey = (topic: Topic, account: Did): string => `${topic}/${account}`;

/** The account in a key of `Noted.balances`. Undefined if the key belongs to another topic. */
export const accountIn = (topic: Topic, key: string): Did | undefined =>
  key.startsWith(`${topic}/`) ? (key.slice(topic.length + 1) as Did) : undefined;

/** The canonical JSON of a record. Every validated or signed record has one, so a failure is a bug and throws. */
const canonical = (content: Content, record: SignedRecord): string => {
  const text = content.canonicalize(record);
  if (!text.ok) throw new Error(`a record has no canonical form: ${text.reason}`);
  return text.value;
};

export interface RecordStoreOptions extends Pick<RecordSource, 'content' | 'owner' | 'open'> {
  readonly store: DurableStore;
  /** The tallies that were kept outside the store (`acknowledging.ts`). */
  readonly noted: Tallies | undefined;
  /** Whether a topic keeps all its records. */
  readonly isDurable: (topic: Topic) => boolean;
  /** Whether a topic is the ledger of a currency that the stewards added. */
  readonly isAdded: (topic: Topic) => boolean;
  /**
   * The last own record of each topic according to a snapshot. If the store has one too, the higher sequence counts.
   */
  readonly ownTips: { readonly [topic: Topic]: OwnTip } | undefined;
}

export const createRecordStore = (options: RecordStoreOptions): RecordStore => {
  const { store, content, owner, open, isDurable, isAdded, noted } = options;
  /** The records that were passed to `keep` and may not be durable yet. */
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
  /** The own records that were read and found intact while `isChecked` was false. */
  const intact = new Set<RecordId>();
  let arrivals: Arrivals = { ids: [], topics: [] };

  const arrived = ({ id, topic }: SignedRecord): void => {
    arrivals.ids.push(id);
    arrivals.topics.push(topic);
  };

  /** Remembers the last own record of a topic. Returns false if one with the same or a higher sequence is known. */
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

  const textOf = (id: RecordId): string | undefined => founding.text(id) ?? added.text(id);

  const stored = (id: RecordId): SignedRecord | undefined => {
    const underWay = recent.get(id) ?? uncommitted.get(id);
    if (underWay) return underWay;
    const text = textOf(id);
    if (text === undefined) return undefined;
    if (!isChecked && !matchesId(content, id, text)) return undefined;
    const record = valueOf<SignedRecord>(`record/${id}`, text);
    if (!isChecked && record.author === owner) intact.add(id);
    return record;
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
        closed.getOrInsertComputed(topic, () => []).push(id);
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
      intact.clear();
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
    isIntact: (id) =>
      intact.has(id) || uncommitted.has(id) || matchesId(content, id, textOf(id) ?? ''),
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
        // The newest records are likely to be read soon: by their author, whose next record refers to them, and by
        // peers.
        if (record) addToCache(record);
        uncommitted.delete(id);
      }
    },
  };
};
