/**
 * Finds the proposed checkpoints (decisions that make ledger entries final) that a steward's node can skip because a
 * newer one *covers* them, so that checkpoints do not queue up.
 *
 * A node skips a checkpoint if a newer one settles all its entries and has all its approvals. Without the second
 * condition, stewards who are online at different times could each approve a different newest checkpoint, and none
 * would get a quorum.
 */
import type { Checkpoint, Decision } from '#contracts/certificates.ts';
import type { CouncilLayer, Validity } from '#contracts/council.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { AgendaItem } from '#contracts/ordering.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Ledgers } from '../currencies/ledgers.ts';

export interface CoveringOptions extends Pick<Validity, 'isValid'> {
  readonly council: Pick<CouncilLayer, 'ordering' | 'succession' | 'decides'>;
  readonly ledger: Pick<Ledgers, 'carriedBy' | 'isSettled'>;
  readonly read: (id: RecordId) => SignedRecord | undefined;
}

export interface Covering extends Required<Pick<Validity, 'covered'>> {
  /** Whether both decisions are checkpoints, and the newer one goes at least as far in every chain. */
  covers(newer: Decision, older: Decision): boolean;
}

/** How far a checkpoint goes: for each topic and author, the sequence number of its head. */
type Extent = ReadonlyMap<string, number>;

export const createCovering = ({ council, ledger, read, isValid }: CoveringOptions): Covering => {
  const { ordering, succession } = council;
  const extents = new WeakMap<Decision, Extent>();

  const checkpointIn = (decision: Decision): Checkpoint | undefined => {
    const inner = ledger.carriedBy(decision)?.decision ?? decision;
    return inner.kind === 'checkpoint' ? inner : undefined;
  };

  /** The extent of a checkpoint. Undefined for any other decision, and while this node lacks one of the heads. */
  const extentOf = (decision: Decision): Extent | undefined => {
    if (extents.has(decision)) return extents.get(decision);
    const heads = checkpointIn(decision)?.heads.map((id) => read(id));
    if (!heads?.every((head) => head !== undefined)) return undefined;
    const extent = new Map(heads.map((head) => [`${head.topic} ${head.author}`, head.sequence]));
    extents.set(decision, extent);
    return extent;
  };

  const covers: Covering['covers'] = (newer, older) => {
    const [outer, inner] = [extentOf(newer), extentOf(older)];
    return !!outer && !!inner && [...inner].every(([chain, end]) => end <= (outer.get(chain) ?? 0));
  };

  /**
   * Whether nodes approve a checkpoint automatically. Such a checkpoint stops before every undecided fork, so it covers
   * no checkpoint that chooses a branch.
   */
  const isPlain = ({ record, approvers: voters }: AgendaItem): boolean => {
    const { decision } = record.body;
    const isExpected =
      decision.kind === 'checkpoint' || succession.isExpected({ record, state: 'open', voters });
    return isExpected && isValid(decision) && council.decides(decision).length === 0;
  };

  const covered: Covering['covered'] = () => {
    const ids = new Set<RecordId>();
    const newestFirst = ordering
      .agenda()
      .flatMap((item) => {
        const { decision } = item.record.body;
        const checkpoint = checkpointIn(decision);
        return checkpoint ? [{ ...item, ...checkpoint, decision }] : [];
      })
      .sort((a, b) => b.count - a.count);
    const standing: typeof newestFirst = [];
    for (const older of newestFirst) {
      const isCovered =
        (older.heads.length > 0 && older.heads.every((id) => ledger.isSettled(id))) ||
        standing.some(
          (newer) =>
            newer.count > older.count &&
            older.approvers.every((steward) => newer.approvers.includes(steward)) &&
            covers(newer.decision, older.decision),
        );
      if (isCovered && !ordering.isBeingOrdered(older.decision)) ids.add(older.record.id);
      else if (older !== newestFirst.at(-1) && isPlain(older)) standing.push(older);
    }
    return ids;
  };

  // A sole steward has one proposal for each number, and cannot skip it.
  return { covers, covered: () => (ordering.signsDirectly() ? new Set() : covered()) };
};
