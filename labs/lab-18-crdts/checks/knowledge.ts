/**
 * Computes which updates an operation _must know_, for the laws of lab 18 (CRDTs). The run itself records which updates
 * it _may know_: those from which a chain of messages leads to it. A message need not carry all that its sender knows,
 * and a replica may hold back what has arrived, so the laws allow everything between the two.
 */
import type { ProtocolCall } from '#contracts/protocol.ts';

export const isRead = ({ input }: ProtocolCall): boolean =>
  (input as { kind: string }).kind === 'read';

export const isAnsweredBefore = (first: ProtocolCall, second: ProtocolCall): boolean =>
  first.response !== undefined && first.invokedAt < second.invokedAt;

/**
 * Facts about updates that a replica has revealed in its reads, such as that it knows an update. A replica need not
 * store what it receives, so a fact holds only until the replica crashes.
 */
export class Facts {
  /** For each update, the reads that have shown the fact. */
  private readonly reads = new Map<ProtocolCall, readonly ProtocolCall[]>();

  add(update: ProtocolCall, read: ProtocolCall): void {
    if (!this.has(update, read)) this.reads.set(update, [...(this.reads.get(update) ?? []), read]);
  }

  /** Whether the fact holds at this call. */
  has(update: ProtocolCall, { node, earlierCrashes, invokedAt }: ProtocolCall): boolean {
    return (this.reads.get(update) ?? []).some(
      (read) =>
        read.node === node && read.earlierCrashes === earlierCrashes && read.invokedAt <= invokedAt,
    );
  }
}

export interface Knowledge {
  readonly updates: readonly ProtocolCall[];
  /** The reads that have an answer, in order. */
  readonly reads: readonly ProtocolCall[];
  /** The updates that replicas have learned of. A law adds those without which it cannot explain a read. */
  readonly learned: Facts;
  /** A call must know the answered updates of its own replica, and what that replica has learned. */
  readonly mustKnow: (update: ProtocolCall, call: ProtocolCall) => boolean;
}

/** At the end of a `calm` (a time without faults), each replica has learned of every answered update. */
export const knowledgeOf = (history: readonly ProtocolCall[]): Knowledge => {
  const updates = history.filter((call) => !isRead(call));
  const reads = history.filter((call) => isRead(call) && call.response);
  const learned = new Facts();
  for (const read of reads.filter(({ last }) => last))
    for (const update of updates) if (isAnsweredBefore(update, read)) learned.add(update, read);
  const mustKnow: Knowledge['mustKnow'] = (update, call) =>
    (update.node === call.node && isAnsweredBefore(update, call)) || learned.has(update, call);
  return { updates, reads, learned, mustKnow };
};
