/** What a learner wrote stores the state of a node in a real folder, and survives SIGKILL at each call of a save. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { SnapshotStore } from '#contracts/snapshot.ts';
import type { Parts } from '#labs/checkpoint.ts';
import { adapter } from '#labs/lab-10-snapshot/adapter.ts';
import { killAt, killedAt } from '#labs/lab-10-snapshot/killing.ts';
import * as bytes from '#solutions/lab-10-snapshot/bytes.ts';
import * as store from '#solutions/lab-10-snapshot/store.ts';
import { wordsToRun } from '#start/built.mjs';
import { content, didOf, generationOf, stateOf } from '#test/support/snapshots.ts';

let directory: string;
let path: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'lab-10-'));
  path = join(directory, 'snapshot');
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

const storeOf = (changes: Parts[string] = {}): SnapshotStore =>
  adapter({ bytes: { ...bytes }, store: { ...store, ...changes } }).snapshot!({ content }).storeAt!(
    path,
  );

/** The generation that a start finds, or why it finds none. */
const found = async (): Promise<number | string> => {
  const loaded = await storeOf().load();
  return loaded.ok ? generationOf(loaded.value.state) : loaded.status;
};

describe('a store with the functions of a learner', () => {
  it('gives the newest state after a start', async () => {
    expect(await found()).toBe('none');
    for (const generation of [1, 2, 3]) await storeOf().save(stateOf(generation));
    expect(await found()).toBe(3);
    expect(await storeOf().read('current')).toMatchObject({ ok: true });
    expect(await storeOf().read('previous')).toMatchObject({ ok: false, status: 'none' });
  });

  it('says that files are damaged if load gives nothing for them', async () => {
    await storeOf().save(stateOf(1));
    const blind = await storeOf({ load: () => undefined }).load();
    expect(blind).toMatchObject({ ok: false, status: 'damaged' });
  });

  it('does not replace the state of somebody else', async () => {
    await storeOf().save(stateOf(1));
    await expect(storeOf().save(stateOf(2, didOf(9)))).rejects.toMatchObject({
      code: 'snapshot_other',
    });
    expect(await found()).toBe(1);
  });

  it('rejects if the system refuses, and throws at once if the code is wrong', async () => {
    await storeOf().save(stateOf(1));
    mkdirSync(`${path}.lab-10/new`); // This folder is in the way of the file.
    await expect(storeOf().save(stateOf(2))).rejects.toMatchObject({ code: 'store_failed' });
    expect(await found()).toBe(1);
    const wrong = (): never => {
      throw new TypeError('of the learner');
    };
    expect(() => storeOf({ save: wrong }).save(stateOf(2))).toThrow(TypeError);
  });
});

it('keeps a saved state when a process is killed at any call of the next save', async () => {
  const program = wordsToRun('test/labs/lab-10-snapshot/saver.ts');
  await storeOf().save(stateOf(1));
  const calls: (string | undefined)[] = [];
  for (let count = 1; count <= 5; count++) {
    const before = await found();
    killAt(path, count);
    const { signal, status } = spawnSync(process.execPath, [...program, path, String(count + 1)]);
    calls.push(killedAt(path));
    expect([signal, status]).toEqual(count <= 4 ? ['SIGKILL', null] : [null, 0]);
    expect([before, count + 1]).toContain(await found());
  }
  expect(calls).toEqual(['write new', 'sync new', 'rename new state', 'sync folder', undefined]);
  expect(await found()).toBe(6);
});
