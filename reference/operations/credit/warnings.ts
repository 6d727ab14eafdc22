/** What a running node prints about replaced keys: that its own is one, and each unmoved payment, once. */
import type { Node, NodeEvent } from '#contracts/node.ts';
import { allPrintable } from '#reference/terminal/text.ts';
import { keyWarningLines, unmovedLines } from './advice.ts';
import { keyWarningOf } from './forks.ts';
import { unmovedFor, unmovedViews } from './unmoved.ts';

/** Gives a function for the lines that are new after an event, or at the start. */
export const createKeyWarnings = (node: Node): ((event?: NodeEvent) => readonly string[]) => {
  const told = new Set<string>();
  const isNew = (id: string): boolean => !told.has(id) && Boolean(told.add(id));
  const isReplaced = ({ author }: { readonly author: Node['did'] }): boolean =>
    node.council.successorOf(author) !== undefined;

  return (event) => {
    const mayChange =
      event === undefined ||
      event.event === 'certified' ||
      (event.event === 'merged' && event.decision.tips.some(isReplaced));
    if (!mayChange) return [];
    const isOwn = isReplaced({ author: node.did }) && isNew(node.did);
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
