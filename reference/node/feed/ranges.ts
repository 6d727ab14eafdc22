/**
 * Which earlier entries can change their state when a record arrives, or when a checkpoint is accepted.
 *
 * A verdict never changes. Only a fork and a checkpoint change the state of an entry, and both affect one range of one
 * author's chain. The ranges here may be too wide, because an item that comes again does no harm.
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

/** The records with this sequence that share their `previous` with another one. */
const rivalsAt = ({ held, read }: Chains, author: Did, sequence: number): readonly RecordId[] => {
  const ids = held.run(author, sequence, sequence);
  if (ids.length < 2) return [];
  const previous = ids.map((id) => read(id).previous);
  return ids.filter((_, at) =>
    previous.some((each, other) => other !== at && each === previous[at]),
  );
};

/**
 * The range that a record may have displaced. Only the first undecided fork of a chain matters: its winner stands, and
 * is not settled. The range of an earlier fork, or of the checkpoint that decided this one, covers all other cases.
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
 * The range that a head of a checkpoint settles: it begins after the author's head in an earlier checkpoint. If a fork
 * lies in it, the checkpoint also changes which of the later records stand.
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
