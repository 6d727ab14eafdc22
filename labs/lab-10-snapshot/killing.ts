/**
 * Kills a node with SIGKILL in the middle of a save, at a chosen disk call. The graft of lab 10 (snapshot), which runs
 * the learner's code in a real node, chooses the call in `story.ts`.
 *
 * The kill order is a file beside the node's snapshot. The node kills itself, because a signal from outside cannot be
 * timed to hit one particular call. The effect is the same: SIGKILL allows no cleanup, no matter which process sends
 * it.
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

/**
 * Orders the node to kill itself at call number `count` of a save, counted from 1. A save with fewer calls is not
 * interrupted.
 */
export const killAt = (snapshotPath: string, count: number): void =>
  writeFileSync(orderOf(snapshotPath), String(count));

/** Removes the kill order. Returns the call at which the node was killed, if it was. */
export const killedAt = (snapshotPath: string): string | undefined => {
  const order = readOrder(snapshotPath);
  removeFile(orderOf(snapshotPath));
  return order === undefined || /^\d+$/.test(order) ? undefined : order;
};

/**
 * Makes the function that carries out the kill order during one save. The node must call it for each call that changes
 * the disk.
 */
export const killerOf = (snapshotPath: string): ((call: string) => void) => {
  let left = Number(readOrder(snapshotPath) ?? Infinity);
  return (call) => {
    left -= 1;
    if (left !== 0) return;
    writeFileSync(orderOf(snapshotPath), call);
    process.kill(process.pid, 'SIGKILL');
  };
};
