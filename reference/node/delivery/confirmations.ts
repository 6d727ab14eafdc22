/**
 * Tracks which of this node's own records in a ledger are _confirmed_: some other node is known to have them.
 *
 * A node has all ancestors of each record that it stores, so one confirmed record confirms the chain before it. A
 * record is confirmed if a peer has shown that it has the record (in a digest or a response), if a record of another
 * author refers to it, or if another steward has voted to settle it. Only the first kind needs to be stored, under
 * `confirmed/TOPIC`. If that value is lost, the records are unconfirmed again.
 */
import type { NodeCouncil } from '#contracts/certificates.ts';
import type { Write } from '#contracts/host.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { Ledger } from '#contracts/ledger.ts';
import { linksOf } from '#contracts/records.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';

const PREFIX = 'confirmed/';

export interface ConfirmationsOptions {
  readonly self: Did;
  readonly gossips: Gossips;
  readonly ledger: Pick<Ledger, 'isSettled'>;
  readonly council: Pick<NodeCouncil, 'certificates'>;
  readonly read: RecordStore['read'];
  readonly ownEnd: RecordStore['ownEnd'];
  readonly load: (key: string) => string | undefined;
  readonly save: (write: Write) => void;
}

export interface Confirmations {
  /** Marks these records of this node as confirmed, because a peer has them. The topic must be open. */
  confirm(topic: Topic, ids: readonly RecordId[]): void;
  /**
   * The tips of this node's chain (the last record of each branch) that no peer has shown. The cost does not grow with
   * the ledger.
   */
  tipsNotShown(topic: Topic): readonly RecordId[];
  /** This node's unconfirmed records. The cost grows with the number of records since the newest confirmed one. */
  unconfirmed(topic: Topic): ReadonlySet<RecordId>;
}

/** The tips of an author's chain. There is exactly one, unless the chain is empty or forked. */
export const tipsBy = (knowledge: Knowledge, author: Did): readonly RecordId[] =>
  knowledge.tips().flatMap((tip) => (tip.author === author ? tip.id : []));

export const createConfirmations = (options: ConfirmationsOptions): Confirmations => {
  const { self, gossips, ledger, council, read, load, save } = options;
  /** For each topic and each branch of this node's chain, the newest record that a peer has shown. */
  const shown = new Map<Topic, readonly string[]>();
  const cache = new Map<Topic, { readonly version: string; readonly ids: ReadonlySet<RecordId> }>();

  const shownIn = (topic: Topic): readonly string[] =>
    shown.getOrInsertComputed(topic, () => load(PREFIX + topic)?.split(' ') ?? []);

  const linksIn = (knowledge: Knowledge, id: RecordId): readonly RecordId[] =>
    knowledge.links?.(id) ?? linksOf(read(id)!);

  /**
   * Follows each branch of this node's chain back to its newest record that `isEnd` accepts. Returns those records as
   * `ends`, and the records after them as `newer`, which contains no ancestor of an end.
   */
  const walkBack = (knowledge: Knowledge, isEnd: (id: RecordId) => boolean) => {
    const newer = new Set<RecordId>();
    const ends: RecordId[] = [];
    for (const tip of knowledge.tips().filter(({ author }) => author === self)) {
      let id: RecordId | undefined = tip.id;
      for (let sequence = tip.sequence - 1; id !== undefined && !isEnd(id); sequence -= 1) {
        newer.add(id);
        const before = knowledge.run(self, sequence, sequence);
        id =
          before.length > 1
            ? linksIn(knowledge, id).find((link) => before.includes(link))
            : before[0];
      }
      if (id !== undefined) ends.push(id);
    }
    if (newer.size > 0 && knowledge.forked().includes(self)) {
      // Branches share their beginning, so the walk along one branch may have put ancestors of another branch's end
      // into `newer`.
      const covered = new Set(ends);
      for (const id of knowledge.run(self, 1, Infinity).toReversed()) {
        if (!covered.has(id)) continue;
        newer.delete(id);
        for (const link of linksIn(knowledge, id)) covered.add(link);
      }
    }
    return { newer, ends };
  };

  /**
   * Makes a test for whether a record of another author refers to a given record. The test reads the other chains back
   * only to the depth of that record.
   */
  const createIsNamed = (knowledge: Knowledge): ((id: RecordId) => boolean) => {
    const named = new Set<RecordId>();
    const cursors = [...knowledge.clock()]
      .filter(([author]) => author !== self)
      .map(([author, sequence]) => ({ author, sequence, depth: Infinity }));
    return (id) => {
      const depth = knowledge.depth(id);
      for (const cursor of cursors) {
        for (; cursor.sequence > 0 && cursor.depth > depth; cursor.sequence -= 1) {
          const ids = knowledge.run(cursor.author, cursor.sequence, cursor.sequence);
          for (const link of ids.flatMap((each) => linksIn(knowledge, each))) named.add(link);
          cursor.depth = Math.max(...ids.map((each) => knowledge.depth(each)));
        }
      }
      return named.has(id);
    };
  };

  const tipsNotShown = (topic: Topic): readonly RecordId[] =>
    tipsBy(gossipOf(gossips, topic).knowledge, self).filter((id) => !shownIn(topic).includes(id));

  /**
   * The unconfirmed records in a currency that this node has left. The ledger is closed, so they come from the store.
   */
  const unconfirmedInStore = (topic: Topic): ReadonlySet<RecordId> => {
    const ids = new Set<RecordId>();
    let id: RecordId | null | undefined = options.ownEnd(topic)?.id;
    for (; id && !shownIn(topic).includes(id); id = read(id)?.previous) ids.add(id);
    return ids;
  };

  return {
    tipsNotShown,

    confirm(topic, ids) {
      const before = shownIn(topic);
      if (ids.every((id) => before.includes(id))) return;
      const known = new Set([...before, ...ids]);
      const { ends } = walkBack(gossipOf(gossips, topic).knowledge, (id) => known.has(id));
      if (ends.every((id) => before.includes(id))) return;
      shown.set(topic, ends);
      save({ key: PREFIX + topic, value: ends.join(' ') });
    },

    unconfirmed(topic) {
      if (!gossips.has(topic)) return unconfirmedInStore(topic);
      if (tipsNotShown(topic).length === 0) return new Set();
      const { knowledge } = gossipOf(gossips, topic);
      const certificates = council.certificates();
      const version = [certificates.length, shownIn(topic), knowledge.heads()].join(' ');
      const cached = cache.get(topic);
      if (cached?.version === version) return cached.ids;
      // A sole steward can settle payments that have never left its computer, and that confirms nothing.
      const isWitnessed = certificates.every(({ votes }) =>
        votes.some(({ author }) => author !== self),
      );
      const isNamed = createIsNamed(knowledge);
      const { newer } = walkBack(
        knowledge,
        (id) => shownIn(topic).includes(id) || (isWitnessed && ledger.isSettled(id)) || isNamed(id),
      );
      cache.set(topic, { version, ids: newer });
      return newer;
    },
  };
};
