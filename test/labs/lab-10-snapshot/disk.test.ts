/** The simulated disk of lab 10: what a power cut leaves, and the order in which the reference saves on it. */
import { describe, expect, it } from 'vitest';
import { createDisk } from '#labs/lab-10-snapshot/disk.ts';
import { cutsOf } from '#labs/lab-10-snapshot/programs.ts';
import * as reference from '#labs/lab-10-snapshot/reference/store.ts';
import { createSnapshotFile } from '#reference/host/snapshot-file.ts';
import { createFiles } from '#reference/sim/files.ts';
import { snapshot, stateOf } from '#test/support/snapshots.ts';

const after = (program: string): readonly string[] =>
  cutsOf(program.split(', ')).at(-1)!.toSorted();

describe('a power cut', () => {
  it.each([
    ['write new, rename new state', 'empty new old part zeros'],
    ['write new, rename new state, sync folder', 'empty new part zeros'],
    ['write new, sync new, rename new state', 'new old'],
    ['write new, sync new, rename new state, sync folder', 'new'],
    ['write state', 'new old part zeros'],
    ['rename state old', 'missing old'],
  ])('after "%s" leaves: %s', (program, contents) => {
    expect(after(program)).toEqual(contents.split(' '));
  });

  it('leaves what a failed sync has lost, also after a second one', () => {
    const disk = createDisk({ failing: 1 });
    const text = new TextEncoder().encode('state');
    const lengths = () =>
      new Set(disk.cut().map((image) => [...image.contents.values()][0]?.length));
    disk.write('new', text);
    expect(() => disk.sync('new')).toThrow(/cannot sync new/);
    disk.sync('new');
    disk.syncFolder();
    expect(lengths().size).toBeGreaterThan(1);
    disk.write('new', text);
    disk.sync('new');
    expect([...lengths()]).toEqual([text.length]);
  });

  it('can still take what a killed program has written', () => {
    const disk = createDisk();
    disk.write('state', new TextEncoder().encode('state'));
    const next = disk.handOver();
    expect(next.read('state')).toHaveLength(5);
    expect(next.steps).toEqual([]);
    expect(next.cut().some(({ names }) => names.size === 0)).toBe(true);
    next.sync('state');
    next.syncFolder();
    expect(next.cut()).toHaveLength(1);
    expect(disk.cut().length).toBeGreaterThan(1);
  });

  it('can be listed for a program that never syncs the folder', () => {
    const disk = createDisk();
    for (let file = 0; file < 40; file++) disk.write(`file ${file}`, new Uint8Array(9));
    expect(disk.cut().length).toBeLessThan(10_000);
  });
});

it('refuses names that lead out of the folder', () => {
  for (const name of ['../state', 'a/b', '..', '']) {
    expect(() => createDisk().write(name, new Uint8Array(1))).toThrow(/no name of a file/);
  }
});

it('sees the reference save in the order in which a node does', async () => {
  const files = createFiles();
  const node = createSnapshotFile({ path: '/home/snapshot', snapshot, files });
  const disk = createDisk();
  for (const generation of [1, 2, 3]) {
    await node.save(stateOf(generation));
    reference.save(disk, `generation ${generation}`);
  }
  const verbs = files.operations.map(({ operation }) => operation);
  const ofNode = verbs.filter((verb) => verb !== 'create');
  const ofLab = disk.steps.map((step) => (step === 'sync folder' ? step : step.split(' ')[0]));
  expect(ofLab).toEqual(ofNode);
});
