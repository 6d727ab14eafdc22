/**
 * The adapter of lab 11 (discovery): builds the node's discovery layer from the learner's table of addresses.
 *
 * The reference does the rest. It filters out the node's own announcements, malformed DIDs and addresses that cannot be
 * dialled, and it reports the changes of the table to the node.
 */
import { discoveryWith, type TableRules } from '#reference/layers/discovery/discovery.ts';
import type { Adapter } from '../checkpoint.ts';
import { functionsOf } from './parts.ts';

export const adapter: Adapter = (parts) => ({
  discovery: discoveryWith(functionsOf(parts) as unknown as TableRules),
});
