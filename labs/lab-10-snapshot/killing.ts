/**
 * Ends a node with SIGKILL in the middle of a save, at a call of the disk that the story of the graft chooses.
 *
 * The order is a file beside the node's snapshot, and the node ends itself: a signal from outside does not hit a
 * certain call. SIGKILL leaves a process no time for anything, whoever sends it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { removeFile } from '#start/busy-files.mjs';

const orderOf = (snapshotPath: string): string => `${snapshotPath}.kill`;

const readOrder = (snapshotPath: string): string | undefined => {
  try {
    return readFileSync(orderOf(snapshotPath), 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
};

/** From now on, a save ends the node at this call, counted from 1, if it makes so many. */
export const killAt = (snapshotPath: string, count: number): void =>
  writeFileSync(orderOf(snapshotPath), String(count));

/** Takes the order back. Gives the call at which the node was killed, if it was. */
export const killedAt = (snapshotPath: string): string | undefined => {
  const order = readOrder(snapshotPath);
  removeFile(orderOf(snapshotPath));
  return order === undefined || /^\d+$/.test(order) ? undefined : order;
};

/** For the node: carries the order out in one save. Tell it of each call. */
export const killerOf = (snapshotPath: string): ((call: string) => void) => {
  let left = Number(readOrder(snapshotPath) ?? Infinity);
  return (call) => {
    left -= 1;
    if (left !== 0) return;
    writeFileSync(orderOf(snapshotPath), call);
    process.kill(process.pid, 'SIGKILL');
  };
};
