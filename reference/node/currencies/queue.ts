/**
 * The queue of decisions about one added currency. They enter its ledger in the order of their certificates.
 *
 * A checkpoint waits until its heads are here. If this node's own fold gives another result, neither this checkpoint nor
 * any later decision about the currency is accepted. Other currencies go on.
 */
import type { Certified, Checkpoint } from '#contracts/certificates.ts';
import type { Finding } from '#contracts/council.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Ledger, LedgerChange } from '#contracts/ledger.ts';

export interface Queue {
  /** A decision was certified. Gives what it changed, if it could enter at once. */
  add(certified: Certified): readonly LedgerChange[];
  /** Entries have come. Gives what the decisions that waited for them changed. */
  arrived(ids: readonly RecordId[]): readonly LedgerChange[];
  /** Whether a decision has not entered the ledger. */
  isWaiting(certificate: RecordId): boolean;
  /** Why the next decision is not accepted; undefined if there is none. */
  readonly hindrance: string | undefined;
}

/** @param examine computes a checkpoint again from this ledger, and compares. */
export const createQueue = (
  ledger: Ledger,
  examine: (checkpoint: Checkpoint) => Finding,
): Queue => {
  const waiting: Certified[] = [];
  /** Heads that the first of them lacks. */
  const awaited = new Set<RecordId>();
  let hindrance: string | undefined;

  /** Whether the first one may enter. */
  const isRight = ({ number, decision }: Certified): boolean => {
    const found = decision.kind === 'checkpoint' && examine(decision);
    hindrance = undefined;
    if (!found || found.finding === 'right') return true;
    if (found.finding === 'waits') for (const id of found.missing) awaited.add(id);
    const reason = found.finding === 'wrong' ? found.reason : `waits for ${awaited.size} entries`;
    hindrance = `certificate ${number}: ${reason}`;
    return false;
  };

  const advance = (): readonly LedgerChange[] => {
    const changes: LedgerChange[] = [];
    for (let [first] = waiting; first && isRight(first); [first] = waiting) {
      waiting.shift();
      changes.push(ledger.certify(first));
    }
    return changes;
  };

  return {
    add(certified) {
      waiting.push(certified);
      return waiting.length === 1 ? advance() : [];
    },
    arrived(ids) {
      const isLast = ids.filter((id) => awaited.delete(id)).length > 0 && awaited.size === 0;
      return isLast ? advance() : [];
    },
    isWaiting: (certificate) => waiting.some(({ id }) => id === certificate),
    get hindrance() {
      return hindrance;
    },
  };
};
