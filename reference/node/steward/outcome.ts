/**
 * Lets a steward's vote that completes a quorum wait until its decision is certified.
 *
 * If enough stewards are online, ordering (their consensus on the next certificate) takes only a moment. The next
 * command of a person or a script then finds the certificate. If too few are online, the wait ends after a few seconds,
 * in which this node has signed its own records for ordering.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { RecordId } from '#contracts/identifiers.ts';

const WAIT_MS_MAX = 4_000;

export interface Outcomes {
  /**
   * Resolves as soon as this proposal is not waiting for ordering, after `WAIT_MS_MAX` at the latest, or when the node
   * stops.
   */
  whenOrdered(proposal: RecordId): Promise<void>;
  stop(): void;
}

export const createOutcomes = (
  host: Pick<Host, 'after'>,
  council: Pick<CouncilLayer, 'chain' | 'ordering' | 'onChange'>,
): Outcomes => {
  const waiting = new Map<() => void, { readonly proposal: RecordId; readonly cancel: Cancel }>();

  const isOrdering = (proposal: RecordId): boolean =>
    council.ordering
      .agenda()
      .some(
        ({ record, approvers }) =>
          record.id === proposal && approvers.length >= council.chain.office.quorum,
      );

  const end = (resolve: () => void): void => {
    waiting.get(resolve)?.cancel();
    waiting.delete(resolve);
    resolve();
  };

  council.onChange(() => {
    for (const [resolve, { proposal }] of waiting) if (!isOrdering(proposal)) end(resolve);
  });

  return {
    whenOrdered: (proposal) =>
      new Promise((resolve) => {
        if (!isOrdering(proposal)) return resolve();
        waiting.set(resolve, { proposal, cancel: host.after(WAIT_MS_MAX, () => end(resolve)) });
      }),
    stop: () => [...waiting.keys()].forEach(end),
  };
};
