/**
 * The warnings of `node start` about replaced keys, each printed once: that the node's own key is replaced, and each
 * unmoved payment (a payment of a replaced key whose debt has not moved to the new key).
 */
import type { Did } from '#contracts/identifiers.ts';
import type { Node, NodeEvent } from '#contracts/node.ts';
import { keyWarningLines, unmovedLines } from '#reference/operations/credit/advice.ts';
import { keyWarningOf } from '#reference/operations/credit/forks.ts';
import { unmovedFor, unmovedViews } from '#reference/operations/credit/unmoved.ts';
import { allPrintable } from '#reference/terminal/text.ts';

/** Gives a function for the lines that are new after an event, or at the start. */
export const createKeyWarnings = (node: Node): ((event?: NodeEvent) => readonly string[]) => {
  const told = new Set<string>();
  const isNew = (id: string): boolean => !told.has(id) && Boolean(told.add(id));
  const isReplaced = (did: Did): boolean => node.council.successorOf(did) !== undefined;
  /** A node that catches up reports many certificates at once, and one search serves them all. */
  let searchedAt = 0;

  const mayChange = (event: NodeEvent): boolean => {
    if (event.event === 'merged')
      return event.decision.tips.some(({ author }) => isReplaced(author));
    return event.event === 'certified' && event.certified.number > searchedAt;
  };

  return (event) => {
    if (event && !mayChange(event)) return [];
    searchedAt = node.council.view().accepted;
    const isOwn = isReplaced(node.did) && isNew(node.did);
    const unmoved = unmovedFor(node).map((each) => ({
      ...each,
      records: each.records.filter(({ id }) => isNew(id)),
    }));
    return [
      ...(isOwn ? keyWarningLines(keyWarningOf(node).keyWarning) : []),
      ...unmovedLines(allPrintable(unmovedViews(node, unmoved))),
    ];
  };
};
