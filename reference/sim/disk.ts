/**
 * A simulated disk for the store of a node. A crash loses the commits that are not yet durable. The disk outlives the
 * node: `open` gives the store to one owner at a time, and after a `crash` the next owner finds only what was durable.
 *
 * A commit is invisible until its sync delay has passed. Then all its writes appear at once, and only then is `done`
 * called. Commits become durable in the order of the calls, whatever their delays are.
 *
 * The fault model:
 *
 * - The process dies or the power fails (`crash`), at any point between two operations (`atOperation`, `atNext`). Any
 *   prefix of the pending commits may turn out to be durable.
 * - The device reports an error (`failNext`, `fail`). The store then accepts no commit until it is opened again,
 *   because it is unknown whether the failed sync has stored nothing or everything.
 *
 * A commit that is torn by a crash is lost as a whole. The log of the real storage engine promises that, and
 * test/reference/host/stores.test.ts and the kill -9 tests check it there. `load` answers by promises but never waits
 * for virtual time.
 */
import assert from 'node:assert/strict';
import { Fault } from '#contracts/faults.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Random } from './random.ts';
import type { Scheduler } from './scheduler.ts';

export interface DiskOptions {
  readonly scheduler: Scheduler;
  readonly random: Random;
  /** The shortest and longest time from a commit until it is durable. The defaults are 0.1 and 5. */
  readonly syncDelayMsMin?: number;
  readonly syncDelayMsMax?: number;
}

/** The two operations of a commit: it was asked for, and it became durable. */
export type DiskOperation = 'asked' | 'durable';

export interface Disk {
  /** Throws the Fault `store_locked` while another owner has it. */
  open(): DurableStore;
  /**
   * Frees the lock, and calls no further `done`. The first `survivors` of the pending commits (by default 0) become
   * durable anyway. The others are lost completely.
   */
  crash(survivors?: number): void;
  /** A backup: everything that is durable now. */
  copy(): ReadonlyMap<string, string>;
  /** Replaces the content of the disk by a backup. The store must not be open. */
  restore(backup: ReadonlyMap<string, string>): void;
  /** Makes the next commit that would become durable fail with a Fault `store_failed`, whose cause is `error`. */
  failNext(error: Error): void;
  /**
   * Like `failNext`, but for every commit until `repair`. With `kept`, the writes are stored anyway, as after a failed
   * fsync whose pages reached the disk.
   */
  fail(error: Error, kept: boolean): void;
  /** Ends all errors of the device, and removes the callbacks that `atNext` has registered. */
  repair(): void;
  /**
   * The number of operations so far. Each commit is two: it was asked for, and it became durable. Every point at which
   * a crash makes a difference lies between two operations.
   */
  readonly operations: number;
  /** Calls `run` right after operation `count`; for a durable commit that is before its `done`. */
  atOperation(count: number, run: () => void): void;
  /** Calls `run` right after the next operation of this kind. */
  atNext(kind: DiskOperation, run: () => void): void;
}

export const createDisk = (options: DiskOptions): Disk => {
  const { scheduler } = options;
  const delays = options.random.fork('sync delay');
  const { syncDelayMsMin = 0.1, syncDelayMsMax = 5 } = options;
  const entries = new Map<string, string>();
  const watched = new Map<number, () => void>();
  const awaited: { readonly kind: DiskOperation; readonly run: () => void }[] = [];
  let operations = 0;
  let failure: Error | undefined;
  let lasting: { readonly error: Error; readonly kept: boolean } | undefined;
  let owner: { readonly halt: (survivors: number) => void } | undefined;

  const count = (kind: DiskOperation): void => {
    operations += 1;
    watched.get(operations)?.();
    const due = awaited.findIndex((each) => each.kind === kind);
    if (due >= 0) awaited.splice(due, 1)[0]?.run();
  };

  /** The error of the device at this moment, if any. An error from `failNext` is returned only once. */
  const trouble = (): { readonly error: Error; readonly kept: boolean } | undefined => {
    if (failure === undefined) return lasting;
    const found = { error: failure, kept: false };
    failure = undefined;
    return found;
  };

  const apply = (writes: readonly Write[]): void => {
    for (const { key, value } of writes) {
      if (value === undefined) entries.delete(key);
      else entries.set(key, value);
    }
  };

  const open = (): DurableStore => {
    if (owner !== undefined) {
      throw new Fault(
        'store_locked',
        'The simulated disk is open already: is the node still running?',
      );
    }
    let halted = false;
    let closed = false;
    let broken: Fault | undefined;
    const underWay: (readonly Write[])[] = [];
    let durableAtMs = scheduler.now();
    const closers: (() => void)[] = [];
    const session = {
      halt(survivors: number) {
        halted = true;
        if (broken === undefined) for (const writes of underWay.slice(0, survivors)) apply(writes);
      },
    };
    owner = session;

    const settle = (writes: readonly Write[], done: (error?: Error) => void): void => {
      if (halted) return;
      underWay.shift();
      const found = broken === undefined ? trouble() : undefined;
      if (found !== undefined) {
        broken = failed(found.error);
        if (found.kept) apply(writes);
      } else if (broken === undefined) {
        apply(writes);
        count('durable');
        if (halted) return;
      }
      done(broken);
      if (closed && underWay.length === 0) release();
    };

    const release = (): void => {
      if (owner === session) owner = undefined;
      for (const resolve of closers.splice(0)) resolve();
    };

    const opened = (): void => {
      if (closed || halted) throw new Fault('store_failed', 'The store is closed.');
    };

    return {
      get(key) {
        opened();
        return entries.get(key);
      },
      async *load(prefix) {
        opened();
        yield* listed(entries, prefix);
      },
      commit(writes, done) {
        if (halted) return;
        for (const { key, value = '' } of writes) assertWellFormed(key, value);
        if (closed) {
          scheduler.after(0, () => done(new Fault('store_failed', 'The store is closed.')));
          return;
        }
        const delayMs = syncDelayMsMin + delays.next() * (syncDelayMsMax - syncDelayMsMin);
        durableAtMs = Math.max(durableAtMs, scheduler.now() + delayMs);
        const kept = writes.slice();
        underWay.push(kept);
        scheduler.at(durableAtMs, () => settle(kept, done));
        count('asked');
      },
      close: () =>
        new Promise((resolve) => {
          closed = true;
          closers.push(resolve);
          if (halted || underWay.length === 0) release();
        }),
    };
  };

  return {
    open,
    crash(survivors = 0) {
      owner?.halt(survivors);
      owner = undefined;
    },
    copy: () => new Map(entries),
    restore(backup) {
      assert(owner === undefined, 'a disk in use is not restored');
      entries.clear();
      for (const [key, value] of backup) entries.set(key, value);
    },
    failNext(error) {
      failure = error;
    },
    fail(error, kept) {
      lasting = { error, kept };
    },
    repair() {
      lasting = undefined;
      failure = undefined;
      awaited.length = 0;
    },
    get operations() {
      return operations;
    },
    atOperation(at, run) {
      assert(at > operations, `operation ${at} is over: ${operations} were done`);
      watched.set(at, run);
    },
    atNext(kind, run) {
      awaited.push({ kind, run });
    },
  };
};

const failed = (cause: Error): Fault =>
  new Fault('store_failed', `The simulated disk could not write: ${cause.message}.`, { cause });

/** The entries with this prefix, sorted by UTF-8 bytes as in LevelDB. The order of UTF-16 differs above U+FFFF. */
const listed = (entries: Map<string, string>, prefix: string): [string, string][] =>
  [...entries]
    .filter(([key]) => key.startsWith(prefix))
    .map((entry) => ({ entry, bytes: Buffer.from(entry[0]) }))
    .sort((left, right) => Buffer.compare(left.bytes, right.bytes))
    .map(({ entry }) => entry);

/** Half a surrogate pair would come back from a real store as another character. */
const assertWellFormed = (key: string, value: string): void => {
  const malformed = /\p{Surrogate}/u;
  assert(!malformed.test(key) && !malformed.test(value), `no UTF-8 for ${JSON.stringify(key)}`);
};
