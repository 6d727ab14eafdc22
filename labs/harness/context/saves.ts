/**
 * Watches a learner's folder and its subfolders, and reports every save of a source file.
 *
 * It uses the change notifications of the operating system. Where these do not work (no watchers left, some network
 * drives and containers), it polls the folder a few times a second.
 */
import { existsSync, realpathSync, statSync, watch as watchSystem, type FSWatcher } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import { filesIn, foldersIn } from './folder.ts';

/** An editor saves in several steps: this long after the last one the file is whole. */
const SETTLE_MS = 15;
const POLL_MS = 250;
/** The interval at which the folder is checked for a change that the watchers have missed. */
const DOUBT_MS = 1_000;
const DOUBT_SETTLE_MS = 100;

/** Names, sizes and times of the TypeScript and JavaScript files in a folder. */
const signatureOf = (folder: string): string =>
  filesIn(folder)
    .filter((name) => /\.[cm]?[jt]sx?$/.test(name))
    .map((name) => {
      const found = statSync(join(folder, name), { throwIfNoEntry: false });
      return found ? `${name} ${found.size} ${found.mtimeMs} ${found.ino}` : name;
    })
    .join('\n');

type WatchSystem = typeof watchSystem;

interface Watchers {
  /** Watches the subfolders that are new, and no longer those that are gone. */
  renew(): void;
  close(): void;
}

/** Creates one watcher for each folder, because not every system reports changes in subfolders. */
const createWatchers = (
  folder: string,
  reported: () => void,
  failed: (error: unknown) => void,
  system: WatchSystem,
): Watchers => {
  const watchers = new Map<string, FSWatcher>();
  /** A folder that was removed and made anew is another one. */
  const keyOf = (path: string): string =>
    `${path} ${statSync(path, { throwIfNoEntry: false })?.ino}`;
  return {
    renew() {
      const paths = new Map(foldersIn(folder).map((path) => [keyOf(path), path]));
      for (const [key, watcher] of watchers) {
        if (paths.has(key)) continue;
        watcher.close();
        watchers.delete(key);
      }
      for (const [key, path] of paths) {
        if (watchers.has(key)) continue;
        // On Windows, a short name such as JURGEN~1 in a watched path can abort Node.js. `native` expands it.
        watchers.set(key, system(realpathSync.native(path), reported).on('error', failed));
      }
    },
    close() {
      for (const watcher of watchers.values()) watcher.close();
    },
  };
};

export interface FolderWatch {
  /** Tells the user whether the folder is watched or polled. */
  readonly how: () => string;
  close(): void;
}

/** Calls `changed` after every save of a TypeScript or JavaScript file in that folder. */
export const watchFolder = (
  folder: string,
  changed: () => void,
  note: (line: string) => void,
  system: WatchSystem = watchSystem,
): FolderWatch => {
  let last = signatureOf(folder);
  let why: string | undefined;
  let closed = false;
  let close = (): void => {};

  const look = (): boolean => {
    // The folder itself may be gone for a moment, as when a branch is switched.
    const now = existsSync(folder) ? signatureOf(folder) : last;
    if (now === last) return false;
    last = now;
    changed();
    return true;
  };

  const how = (): string =>
    why === undefined
      ? 'watching'
      : `looking every ${POLL_MS / 1_000} s, since saves are not reported here (${why})`;

  const poll = (reason: string): void => {
    if (closed || why !== undefined) return;
    close();
    why = reason;
    const timer = setInterval(look, POLL_MS);
    close = () => clearInterval(timer);
    note(how());
  };
  const failed = (error: unknown): void =>
    poll((error as NodeJS.ErrnoException).code ?? messageOf(error));

  let settling: NodeJS.Timeout | undefined;
  const reported = (): void => {
    clearTimeout(settling);
    settling = setTimeout(settled, SETTLE_MS);
  };
  const watchers = createWatchers(folder, reported, failed, system);
  const settled = (): void => {
    try {
      // The watchers are renewed first, so that any later save in a new folder is reported.
      watchers.renew();
      look();
    } catch (error) {
      failed(error);
    }
  };
  const doubt = setInterval(() => {
    if (!existsSync(folder) || signatureOf(folder) === last) return;
    // A notification may be on its way. If none comes and the folder still differs, notifications do not work here.
    setTimeout(() => {
      if (!closed && why === undefined && look()) poll('one was missed');
    }, DOUBT_SETTLE_MS);
  }, DOUBT_MS);
  close = () => {
    clearTimeout(settling);
    clearInterval(doubt);
    watchers.close();
  };
  settled();

  return {
    how,
    close() {
      closed = true;
      close();
    },
  };
};
