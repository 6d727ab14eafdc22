/**
 * Group commit: commits that arrive while one batch is being made durable are collected into the next batch. A sync
 * costs the same for one commit as for sixty, so a busy store becomes faster, and an idle one adds no delay. A batch is
 * atomic, so if several of its commits write the same key, only the last value goes to the disk. Four of the six writes
 * of an entry are to such keys.
 *
 * Commits keep their order, within a batch and between batches, and so do their `done` calls. After the first failure,
 * nothing more is written: what a failed sync has left on the disk is unknown, and a later success would promise an
 * order that no longer holds (the fsync error of PostgreSQL, 2018). All waiting and later commits get that error.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Write } from '#contracts/host.ts';
import { diskAdvice, type DiskAdviceOptions } from './disk-advice.ts';

export interface GroupCommit {
  commit(writes: readonly Write[], done: (error?: Error) => void): void;
  /** Waits until all commits are answered, and refuses later ones. */
  close(): Promise<void>;
}

const ADVICE: DiskAdviceOptions = {
  again: 'start the node or type the command again',
  otherwise: 'look at the disk, then start the node again',
};

interface Commit {
  readonly writes: readonly Write[];
  readonly done: (error?: Error) => void;
}

/** What is left when all of these are written in order: the last write of each key. */
const lastOfEach = (batch: readonly Commit[]): readonly Write[] => {
  const [first] = batch;
  if (batch.length === 1) return first!.writes;
  const last = new Map<string, Write>();
  for (const { writes } of batch) for (const write of writes) last.set(write.key, write);
  return [...last.values()];
};

/** `writeDurably` must write one batch atomically. Its calls never overlap. */
export const createGroupCommit = (
  writeDurably: (writes: readonly Write[]) => Promise<void>,
): GroupCommit => {
  let waiting: Commit[] = [];
  let running: Promise<void> | undefined;
  let broken: Fault | undefined;

  const write = async (batch: readonly Commit[]): Promise<void> => {
    try {
      if (broken === undefined) await writeDurably(lastOfEach(batch));
    } catch (cause) {
      broken = new Fault(
        'store_failed',
        `The store could not write (${messageOf(cause).trimEnd()}). Nothing is written any more: ` +
          `${diskAdvice(cause, ADVICE)}.`,
        { cause },
      );
    }
    for (const { done } of batch) done(broken);
  };

  const run = async (): Promise<void> => {
    // The caller's synchronous code ends first, so that the commits of one step are one batch.
    await Promise.resolve();
    while (waiting.length > 0) {
      const batch = waiting;
      waiting = [];
      await write(batch);
    }
    running = undefined;
  };

  return {
    commit(writes, done) {
      waiting.push({ writes: writes.slice(), done });
      running ??= run();
    },
    async close() {
      await running;
      broken ??= new Fault('store_failed', 'The store is closed.');
    },
  };
};
