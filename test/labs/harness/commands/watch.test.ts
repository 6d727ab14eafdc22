/** A folder that is watched: by the system's reports, and by looking where there are none. */
import { EventEmitter } from 'node:events';
import {
  mkdirSync,
  mkdtempSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  watch,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { watchFolder, type FolderWatch } from '#labs/harness/context/saves.ts';
import { until } from '#test/support/command.ts';
import { itOnLinux, itOnUnix } from '#test/support/systems.ts';

let folder: string;
let watched: FolderWatch | undefined;
let changes: number;
let notes: string[];
const save = (name: string, text: string): void => writeFileSync(join(folder, name), text);
const open = (system?: unknown): void => {
  const changed = (): void => void (changes += 1);
  const note = (line: string): void => void notes.push(line);
  watched = watchFolder(folder, changed, note, ...(system ? [system as typeof watch] : []));
};
const changed = (): Promise<true> => until('a change', () => changes > 0 || undefined);

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'murmuration-watch-'));
  changes = 0;
  notes = [];
  // Each save has another size, because two writes can get the same time.
  save('clock.ts', 'at first');
});
afterEach(() => {
  watched?.close();
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
});

describe('a watched folder', () => {
  it('tells of a save, and of one by renaming, as editors do', async () => {
    open();
    expect(watched!.how()).toBe('watching');
    save('clock.ts', 'two');
    await changed();
    changes = 0;
    save('clock.ts~', 'three');
    renameSync(join(folder, 'clock.ts~'), join(folder, 'clock.ts'));
    await changed();
  });

  it('tells of saves in a new subfolder', async () => {
    open();
    mkdirSync(join(folder, 'lib'));
    for (const text of ['one', 'three']) {
      changes = 0;
      save('lib/larger.ts', text);
      await changed();
      expect(changes).toBe(1);
    }
  });

  // The link stands for a short name of Windows.
  itOnUnix('is named to the system by its real path', () => {
    const [long, short] = [join(folder, 'Jürgen Müller'), join(folder, 'JURGEN~1')];
    mkdirSync(long);
    symlinkSync(long, short);
    const system = vi.fn<typeof watch>(watch);
    watched = watchFolder(
      short,
      () => {},
      () => {},
      system as typeof watch,
    );
    expect(system.mock.calls.map(([path]) => path)).toEqual([realpathSync.native(long)]);
  });

  // A watcher starts late on macOS, and fails on Windows when its folder is removed. Then the folder is polled.
  itOnLinux('needs no polling for renamed files, or for subfolders that come and go', async () => {
    mkdirSync(join(folder, 'lib'));
    open();
    const savings = [
      () => save('helper.ts', 'one'),
      () => renameSync(join(folder, 'helper.ts'), join(folder, 'clock.ts')),
      () => save('lib/larger.ts', 'one'),
      () => save('lib/larger.ts', 'two!'),
      () => {
        mkdirSync(join(folder, 'lib/deep'));
        save('lib/deep/queue.ts', 'one');
      },
      () => save('lib/deep/queue.ts', 'two!'),
      () => rmSync(join(folder, 'lib'), { recursive: true }),
      () => {
        mkdirSync(join(folder, 'lib'));
        save('lib/larger.ts', 'three');
      },
      () => save('lib/larger.ts', 'four'),
    ];
    for (const saving of savings) {
      changes = 0;
      saving();
      await changed();
    }
    // Nothing was found by looking.
    expect({ how: watched!.how(), notes }).toEqual({ how: 'watching', notes: [] });
  });

  it('tells of several steps of one save once', async () => {
    open();
    for (let step = 0; step < 5; step += 1) save('clock.ts', 'x'.repeat(step));
    await changed();
    expect(changes).toBe(1);
  });

  it('is looked at where the system refuses, and says so', async () => {
    open(() => {
      throw Object.assign(new Error('no watchers left'), { code: 'ENOSPC' });
    });
    expect(notes).toEqual([expect.stringMatching(/looking every 0\.25 s.*ENOSPC/)]);
    save('clock.ts', 'two');
    await changed();
  });

  it('is looked at once the watcher fails', async () => {
    const watcher = Object.assign(new EventEmitter(), { close: () => {} });
    open(() => watcher);
    watcher.emit('error', Object.assign(new Error('gone'), { code: 'EPERM' }));
    expect(watched!.how()).toContain('EPERM');
    save('clock.ts', 'two');
    await changed();
  });

  it('is looked at once a save went unreported', async () => {
    open(() => Object.assign(new EventEmitter(), { close: () => {} }));
    save('clock.ts', 'two');
    await changed();
    await until('the note', () => notes[0]);
    expect(watched!.how()).toContain('one was missed');
  });
});
