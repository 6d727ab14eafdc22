/**
 * Chooses the heads of the checkpoint that this node would propose to the council. A head is the last record that the
 * checkpoint settles (makes final) in one author's chain.
 *
 * Usually the head is the end of the chain. A chain whose end is settled already gets no head. Only people decide
 * forks, so in a chain with an undecided fork the head is the record before the fork. A person may instead choose a
 * record on one branch, which then becomes the head.
 */
import { HEADS_MAX, type Checkpoint, type NodeCouncil } from '#contracts/certificates.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Conflict, Ledger } from '#contracts/ledger.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { Merkle } from '#contracts/swarm.ts';
import { checkpointOf } from './checkpoint.ts';

export interface HeadsOptions {
  /** The ledger topics that a checkpoint covers, one for each currency. */
  readonly topics: readonly Topic[];
  readonly ledger: Ledger;
  readonly merkle: Pick<Merkle, 'root'>;
}

export interface Heads extends Pick<NodeCouncil, 'checkpoint'> {
  /** The branches that a checkpoint would choose in undecided forks, each by the id of its first record. */
  decides(checkpoint: Checkpoint): readonly RecordId[];
}

export const createHeads = ({ topics, ledger, merkle }: HeadsOptions): Heads => {
  const undecidedForks = (topic: Topic): readonly Conflict[] =>
    ledger.conflicts(topic).filter(({ children }) => !children.some((id) => ledger.isSettled(id)));

  /** The last record of each chain that can be settled without deciding a fork. */
  const endsIn = (topic: Topic): ReadonlyMap<Did, RecordId> => {
    const ends = new Map<Did, RecordId>();
    for (const [author, tips] of ledger.tips(topic)) {
      const end = tips.find((id) => ledger.standing(id) === 'stands');
      if (end !== undefined) ends.set(author, end);
    }
    for (const { author, previous, children } of undecidedForks(topic)) {
      if (!children.some((id) => ledger.standing(id) === 'stands')) continue;
      if (previous === null) ends.delete(author);
      else ends.set(author, previous);
    }
    return ends;
  };

  /** The fork that each chosen record decides. Refuses a record that is not on a branch of an undecided fork. */
  const forksBefore = (
    chosen: readonly RecordId[],
  ): Outcome<readonly Conflict[], 'decision_invalid'> => {
    const forks = topics.flatMap(undecidedForks);
    const found: Conflict[] = [];
    for (const id of chosen) {
      const cut = ledger.cut([id]);
      if (!cut.ok) return refused('decision_invalid', `${cut.status}: ${cut.reason}`);
      const way = new Set(cut.value.ids);
      const fork = forks.find(({ children }) => children.some((child) => way.has(child)));
      if (!fork)
        return refused('decision_invalid', `${id} is not on a branch of an undecided fork`);
      found.push(fork);
    }
    return accepted(found);
  };

  const cutAt = (heads: readonly RecordId[]): Outcome<Checkpoint, 'decision_invalid'> => {
    const cut = ledger.cut(heads);
    return cut.ok
      ? accepted(checkpointOf(merkle, heads, cut.value))
      : refused('decision_invalid', `${cut.status}: ${cut.reason}`);
  };

  return {
    checkpoint(chosen) {
      const forks = forksBefore(chosen);
      if (!forks.ok) return forks;
      const ends = new Map<string, RecordId>();
      for (const topic of topics) {
        for (const [author, id] of endsIn(topic)) {
          if (!ledger.isSettled(id)) ends.set(`${topic} ${author}`, id);
        }
      }
      for (const { topic, author } of forks.value) ends.delete(`${topic} ${author}`);
      const heads = [...new Set(chosen), ...ends.values()].slice(0, HEADS_MAX);
      return heads.length === 0
        ? refused('nothing_new', 'all entries on this node are settled')
        : cutAt(heads);
    },
    decides({ heads }) {
      const forks = topics.flatMap(undecidedForks);
      if (forks.length === 0) return [];
      const cut = ledger.cut(heads);
      const ids = new Set(cut.ok ? cut.value.ids : []);
      return forks.flatMap(({ children }) => children.filter((id) => ids.has(id)));
    },
  };
};
