/** Finds how far the stewards' checkpoints had settled the chain of one key before a given certificate. */
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';

/** The records of a key from this sequence on, on all branches. */
export const idsFrom = (
  node: Node,
  topic: Topic,
  author: Did,
  sequence: number,
): readonly RecordId[] => {
  const held = node.knowledge(topic);
  return held.run(author, sequence, held.clock().get(author) ?? 0);
};

/** The sequence of the key's last record that a certificate before this number has settled; 0 if there is none. */
export const settledBefore = (node: Node, topic: Topic, author: Did, number: number): number => {
  const ids = new Set(idsFrom(node, topic, author, 1));
  for (const { proposal } of node.council.certificates().toReversed()) {
    if (proposal.body.number >= number) continue;
    const decision = node.decisions.carriedBy(proposal.body.decision) ?? proposal.body.decision;
    const head = decision.kind === 'checkpoint' && decision.heads.find((id) => ids.has(id));
    if (head) return node.judged(head).record.sequence;
  }
  return 0;
};
