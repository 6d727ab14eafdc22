/**
 * Finds the earlier entries that the change feed must report again, because a new record or a checkpoint (a decision
 * that makes entries final) may have changed their state.
 *
 * The ledger's verdict on an entry never changes. Only a fork or a checkpoint changes the state of an entry, and each
 * affects one range of one author's chain. The ranges here may be too wide, because reporting an item again does no
 * harm.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { ChainRange } from './cursor.ts';

/** The records of one ledger. */
export interface Chains {
  readonly held: Pick<Knowledge, 'run'>;
  readonly ledger: Pick<Ledger, 'standing' | 'isSettled'>;
  readonly read: (id: RecordId) => SignedRecord;
}

/** The author's conflicting entries at this sequence number: those that share their `previous` with another one. */
const rivalsAt = ({ held, read }: Chains, author: Did, sequence: number): readonly RecordId[] => {
  const ids = held.run(author, sequence, sequence);
  if (ids.length < 2) return [];
  const previous = ids.map((id) => read(id).previous);
  return ids.filter((_, at) =>
    previous.some((each, other) => other !== at && each === previous[at]),
  );
};

/**
 * The range of entries that a new record may have displaced, if any. Only the first undecided fork of a chain matters.
 * It is recognised by its winner, which counts by the fork choice and is not settled. Any other fork is covered by the
 * range of an earlier fork, or by the range of the checkpoint that decided it.
 */
export const displacedBy = (chains: Chains, record: SignedRecord): ChainRange | undefined => {
  const { id, author, sequence } = record;
  const { ledger } = chains;
  const rivals = rivalsAt(chains, author, sequence);
  const isWinner = (rival: RecordId): boolean =>
    ledger.standing(rival) === 'stands' && !ledger.isSettled(rival);
  return rivals.includes(id) && rivals.some(isWinner)
    ? { author, from: sequence, to: Infinity }
    : undefined;
};

/**
 * The range that one head of a checkpoint settles. It begins after the author's head in an earlier checkpoint. If it
 * contains a fork, the checkpoint also changes which later records count, so the range has no end.
 */
export const settledBy = (
  chains: Chains,
  { author, sequence }: SignedRecord,
  isEarlierHead: (id: RecordId) => boolean,
): ChainRange => {
  let from = sequence + 1;
  let hasFork = false;
  do {
    from -= 1;
    hasFork ||= rivalsAt(chains, author, from).length > 0;
  } while (from > 1 && !chains.held.run(author, from - 1, from - 1).some(isEarlierHead));
  return { author, from, to: hasFork ? Infinity : sequence };
};
