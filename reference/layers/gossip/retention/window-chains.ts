/**
 * The chains of a topic that forgets: what is held of each author's records, and the mark that stays of those
 * that have left, so that they are not fetched again.
 *
 *   author's chain   1 ... 40 | 41 42 __ 44 45
 *                    left       held, one passed over      high: 45
 */
import type { ChainMark } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Tip } from '#contracts/knowledge.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { LogEntry } from './graph.ts';

export interface WindowEntry extends LogEntry {
  readonly timestamp: number;
}

export interface Chain {
  readonly author: Did;
  /** The highest sequence that nobody need send us. */
  high: number;
  /** The last one that has left: what comes before it is not taken any more. */
  left: Tip | undefined;
  /** The first that its author asks anybody to wait for. */
  floor: number;
  /** The last one seen: it stays when the record has left. */
  tip: Tip;
  /** By sequence; those of one sequence as they came. */
  readonly held: WindowEntry[];
}

/** What a chain remembers of a record, held or not. */
type Seen = Pick<SignedRecord, 'author' | 'sequence' | 'id' | 'floor'>;

/** Chains of which nothing is held any more, remembered by their marks. */
const EMPTY_CHAINS_MAX = 10_000;

export const createWindowChains = () => {
  const chains = new Map<Did, Chain>();
  /** Authors whose marks have changed. */
  const marked = new Set<Did>();
  let heldCount = 0;
  let gapsOpened = 0;

  /** Up to which sequence a chain has left. */
  const leftTo = (author: Did): number => chains.get(author)?.left?.sequence ?? 0;

  /** The chain of a record that was seen, held or not. */
  const see = ({ author, sequence, id, floor = 1 }: Seen): Chain => {
    let chain = chains.get(author);
    if (!chain) {
      chain = {
        author,
        high: 0,
        left: undefined,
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

  /** Forgets the oldest marks of chains of which nothing is held, while there are too many. */
  const dropMarks = (): void => {
    let surplus = chains.size - heldCount - EMPTY_CHAINS_MAX;
    for (const [author, { held }] of chains) {
      if (surplus <= 0) return;
      if (held.length > 0) continue;
      chains.delete(author);
      marked.add(author);
      surplus -= 1;
    }
  };

  /** This record has left its chain, and all before it. */
  const leave = (chain: Chain, { author, sequence, id }: Seen): void => {
    if (sequence < leftTo(author)) return;
    chain.left = { author, sequence, id };
    marked.add(author);
  };

  const remove = (entry: WindowEntry): void => {
    const { held } = chains.get(entry.author)!;
    held.splice(held.indexOf(entry), 1);
    heldCount -= 1;
  };

  /** Runs between what is held of a chain, and up to its end. */
  const gapsIn = ({ author, high, held }: Chain): SequenceRange[] => {
    const gaps: SequenceRange[] = [];
    let from = leftTo(author) + 1;
    for (const { sequence } of [...held, { sequence: high + 1 }]) {
      if (sequence > from) gaps.push({ author, from, to: sequence - 1 });
      from = Math.max(from, sequence + 1);
    }
    return gaps;
  };

  return {
    of: (author: Did): Chain | undefined => chains.get(author),
    all: (): readonly Chain[] => [...chains.values()],
    leftTo,
    /** The chain of which most is held. */
    fullest(): Chain | undefined {
      let most: Chain | undefined;
      for (const chain of chains.values()) {
        if (chain.held.length > (most?.held.length ?? 0)) most = chain;
      }
      return most;
    },

    /** A record is held from now on. */
    add(record: SignedRecord, entry: WindowEntry): void {
      if (record.sequence > (chains.get(record.author)?.high ?? 0) + 1) gapsOpened += 1;
      const { held } = see(record);
      // Nearly always the last one.
      const before = held.findLastIndex(({ sequence }) => sequence <= record.sequence);
      held.splice(before + 1, 0, entry);
      heldCount += 1;
    },
    /** A record was taken out: it does not count as one that has left. */
    remove,
    /** A held record leaves. */
    giveUp(entry: WindowEntry): void {
      remove(entry);
      leave(chains.get(entry.author)!, entry);
    },
    /** A record that is not held counts as one that has left. */
    skip: (record: Seen): void => leave(see(record), record),

    /** See Gossip. */
    restoreMark(mark: ChainMark): void {
      const { author, sequence, id } = mark;
      see(mark).left = { author, sequence, id };
    },
    marks(): ReadonlyMap<Did, ChainMark | undefined> {
      const changed = new Map<Did, ChainMark | undefined>();
      for (const author of marked) {
        const chain = chains.get(author);
        changed.set(author, chain?.left && { ...chain.left, floor: chain.floor });
      }
      marked.clear();
      return changed;
    },
    gaps: (): readonly SequenceRange[] => [...chains.values()].flatMap(gapsIn),
    get gapsOpened(): number {
      return gapsOpened;
    },
  };
};
