/**
 * The queue of the stewards' decisions about one added currency. They are applied to its ledger in the order of their
 * certificates.
 *
 * A checkpoint settles the entries up to certain heads, and waits until this node has those heads. If the node then
 * computes another result from its own entries, it accepts neither this checkpoint nor any later decision about the
 * currency. Other currencies are not affected.
 */
import type { Certified, Checkpoint } from '#contracts/certificates.ts';
import type { Finding } from '#contracts/council.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Ledger, LedgerChange } from '#contracts/ledger.ts';

export interface Queue {
  /**
   * Queues a certified decision, and returns its changes if it can be applied at once. The caller must add decisions in
   * the order of their certificates.
   */
  add(certified: Certified): readonly LedgerChange[];
  /**
   * Applies the decisions that waited for these entries, and returns their changes. The caller must have added the
   * entries to the ledger.
   */
  arrived(ids: readonly RecordId[]): readonly LedgerChange[];
  /** Whether the decision of this certificate is still in the queue. */
  isWaiting(certificate: RecordId): boolean;
  /** The reason why the next decision cannot be applied. Undefined if the queue is empty. */
  readonly hindrance: string | undefined;
}

/**
 * Makes the queue for the ledger of one added currency.
 *
 * @param examine computes a checkpoint again from this ledger, and compares the two.
 */
export const createQueue = (
  ledger: Ledger,
  examine: (checkpoint: Checkpoint) => Finding,
): Queue => {
  const waiting: Certified[] = [];
  /** The missing heads for which the first decision in the queue waits. */
  const awaited = new Set<RecordId>();
  let hindrance: string | undefined;

  /** Whether a decision can be applied. Also updates `hindrance` and `awaited`. */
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
