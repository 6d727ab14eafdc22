/**
 * The chains of the authors in a retention window, which gossip uses for a topic that removes old records. A chain has
 * the held records of one author, and a _mark_ at the last evicted one, so that evicted records are not fetched again.
 *
 *   author's chain   1 ... 40 | 41 42 __ 44 45
 *                    evicted    held, with one gap         high: 45
 */
import type { ChainMark } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Tip } from '#contracts/knowledge.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { LogEntry } from '../log-entry.ts';

export interface WindowEntry extends LogEntry {
  readonly timestamp: number;
}

export interface WindowChain {
  readonly author: Did;
  /** The highest sequence seen: the author's counter in the version vector. Peers need not send records up to it. */
  high: number;
  /** The mark: the last evicted record. Records up to its sequence are refused. */
  lastEvicted: Tip | undefined;
  /** The first sequence that, according to the author, a node should wait for. */
  floor: number;
  /** The last record that was seen, even if it was evicted. */
  tip: Tip;
  /** The held records, sorted by sequence and then by arrival. */
  readonly held: WindowEntry[];
}

/** The fields that a chain needs of a record, whether or not the record is held. */
type Seen = Pick<SignedRecord, 'author' | 'sequence' | 'id' | 'floor'>;

/** How many more chains than held records there may be, before chains without a held record are forgotten. */
const EMPTY_CHAINS_MAX = 10_000;

export const createWindowChains = () => {
  const chains = new Map<Did, WindowChain>();
  /** The authors whose marks have changed since the last call of `marks`. */
  const changedMarks = new Set<Did>();
  let heldCount = 0;
  let gapsOpened = 0;

  const evictedUpTo = (author: Did): number => chains.get(author)?.lastEvicted?.sequence ?? 0;

  /** Updates and returns the chain of a record, whether or not the record is held. */
  const observe = ({ author, sequence, id, floor = 1 }: Seen): WindowChain => {
    let chain = chains.get(author);
    if (!chain) {
      chain = {
        author,
        high: 0,
        lastEvicted: undefined,
        floor: 1,
        tip: { author, sequence, id },
        held: [],
      };
      chains.set(author, chain);
      dropMarks();
    }
    chain.floor = Math.max(chain.floor, floor);
    chain.high = Math.max(chain.high, sequence);
    if (sequence >= chain.tip.sequence) chain.tip = { author, sequence, id };
    return chain;
  };

  /** Forgets the oldest chains without a held record, and their marks, while there are too many chains. */
  const dropMarks = (): void => {
    let surplus = chains.size - heldCount - EMPTY_CHAINS_MAX;
    for (const [author, { held }] of chains) {
      if (surplus <= 0) return;
      if (held.length > 0) continue;
      chains.delete(author);
      changedMarks.add(author);
      surplus -= 1;
    }
  };

  /** Counts this record and all before it as evicted. */
  const moveMark = (chain: WindowChain, { author, sequence, id }: Seen): void => {
    if (sequence < evictedUpTo(author)) return;
    chain.lastEvicted = { author, sequence, id };
    changedMarks.add(author);
  };

  const remove = (entry: WindowEntry): void => {
    const { held } = chains.get(entry.author)!;
    held.splice(held.indexOf(entry), 1);
    heldCount -= 1;
  };

  /** The ranges of a chain that are neither held nor evicted. */
  const gapsIn = ({ author, high, held }: WindowChain): SequenceRange[] => {
    const gaps: SequenceRange[] = [];
    let from = evictedUpTo(author) + 1;
    for (const { sequence } of [...held, { sequence: high + 1 }]) {
      if (sequence > from) gaps.push({ author, from, to: sequence - 1 });
      from = Math.max(from, sequence + 1);
    }
    return gaps;
  };

  return {
    of: (author: Did): WindowChain | undefined => chains.get(author),
    all: (): readonly WindowChain[] => [...chains.values()],
    evictedUpTo,
    /** The chain with the most held records. */
    fullest(): WindowChain | undefined {
      let most: WindowChain | undefined;
      for (const chain of chains.values()) {
        if (chain.held.length > (most?.held.length ?? 0)) most = chain;
      }
      return most;
    },

    add(record: SignedRecord, entry: WindowEntry): void {
      if (record.sequence > (chains.get(record.author)?.high ?? 0) + 1) gapsOpened += 1;
      const { held } = observe(record);
      // Records nearly always arrive in order, so the search begins at the end.
      const before = held.findLastIndex(({ sequence }) => sequence <= record.sequence);
      held.splice(before + 1, 0, entry);
      heldCount += 1;
    },
    /** Removes a held record without moving the mark, so that the record can be added again. */
    remove,
    /** Removes a held record, and moves the mark forward to it. */
    evict(entry: WindowEntry): void {
      remove(entry);
      moveMark(chains.get(entry.author)!, entry);
    },
    /** Moves the mark forward to a record that was never held. */
    skip: (record: Seen): void => moveMark(observe(record), record),

    /** Restores a mark after a restart. See `Gossip.restoreMark` in contracts/gossip.ts. */
    restoreMark(mark: ChainMark): void {
      const { author, sequence, id } = mark;
      observe(mark).lastEvicted = { author, sequence, id };
    },
    /** Returns the marks that have changed since the last call. A forgotten mark is undefined. */
    marks(): ReadonlyMap<Did, ChainMark | undefined> {
      const changed = new Map<Did, ChainMark | undefined>();
      for (const author of changedMarks) {
        const chain = chains.get(author);
        changed.set(author, chain?.lastEvicted && { ...chain.lastEvicted, floor: chain.floor });
      }
      changedMarks.clear();
      return changed;
    },
    gaps: (): readonly SequenceRange[] => [...chains.values()].flatMap(gapsIn),
    get gapsOpened(): number {
      return gapsOpened;
    },
  };
};
