/** The date of an entry that this node has just signed, for the answers of commands that sign one. */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { clockView } from './clock-view.ts';
import { dateText } from './phrases.ts';

/** `dated`: a sentence that says why the date is not the time of this computer; null if it is. */
export const dateOf = (
  node: Node,
  entry: RecordId,
): { readonly timestamp: number; readonly dated: string | null } => {
  const { timestamp, cause } = node.dated(entry);
  const dated = cause ? dateText(timestamp, cause, clockView(node, node.clock())) : null;
  return { timestamp, dated };
};
