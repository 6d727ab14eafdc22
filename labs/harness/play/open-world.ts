/**
 * Makes the `PlayWorld` for a learner's folder on disk, which `play` uses in a terminal. It runs and judges steps,
 * reloads the code after each save, and writes to `schedules.txt`.
 */
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import type { FolderSubject } from '../context/places.ts';
import { watchFolder } from '../context/saves.ts';
import { diskFiles } from '../grading/node/files.ts';
import { nodeHost } from '../grading/node/host.ts';
import { readText } from '../grading/node/source-text.ts';
import { findSpelled } from '../grading/spelling.ts';
import { withLine } from '../world/schedules-file.ts';
import { createCheckWatcher } from './check-watcher.ts';
import { createPlayer } from './player.ts';
import { createReferee } from './referee.ts';
import type { Rules } from './rules.ts';
import type { PlayWorld } from './world.ts';

export interface PlayWorldOptions {
  readonly lab: Lab;
  readonly subject: FolderSubject;
  readonly rules: Rules;
  /** Receives a line that explains how saves are detected, if the operating system does not report them. */
  readonly note?: (line: string) => void;
}

export const openWorld = (options: PlayWorldOptions): PlayWorld => {
  const { lab, subject, rules, note = () => {} } = options;
  const { name, folder, sandbox, pathOf } = subject;
  const { checkpoint, own } = rules;
  const target = { lab, subject: name, folder, ...(sandbox && { sandbox }) };
  const mine = createPlayer(nodeHost, target, checkpoint);
  const reference = createPlayer(
    nodeHost,
    { lab, subject: 'reference', reference: true },
    checkpoint,
  );
  const referee = createReferee({ lab, rules, mine, reference: reference.ready, pathOf });
  // The code loads while the browser opens. If loading throws, the first run reports the error.
  mine.ready().catch(() => undefined);
  const checkWatcher = createCheckWatcher(lab, subject);
  const listeners = new Set<() => void>();
  const saved = (): void => {
    referee.renew();
    checkWatcher.renew();
    for (const changed of listeners) changed();
  };
  const saves = watchFolder(folder, saved, note);

  return {
    play: referee.play,
    async keep(steps, whose) {
      const line = await referee.lineOf(steps, whose);
      const path = findSpelled(diskFiles, folder, own.file) ?? join(folder, own.file);
      const text = existsSync(path) ? await readText(path) : '';
      const next = withLine(text, line, own);
      if (next !== text) await writeFile(path, next);
      return { line, file: pathOf(own.file) };
    },
    standing: () => checkWatcher.now(),
    saved(changed) {
      listeners.add(changed);
      return () => void listeners.delete(changed);
    },
    async close() {
      saves.close();
      await Promise.all([mine, reference, checkWatcher].map((each) => each.close()));
    },
  };
};
