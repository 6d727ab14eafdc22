/**
 * Layer 11 of the node with the learner's table.
 *
 * The rest is given: own announcements, malformed DIDs and addresses that cannot be dialled never reach the table, and
 * the node is told what has changed in it.
 */
import { discoveryWith, type TableRules } from '#reference/layers/discovery/discovery.ts';
import type { Adapter } from '../checkpoint.ts';
import { functionsOf } from './parts.ts';

export const adapter: Adapter = (parts) => ({
  discovery: discoveryWith(functionsOf(parts) as unknown as TableRules),
});
