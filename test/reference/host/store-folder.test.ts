/** A store whose CURRENT or MANIFEST is damaged is repaired or reported, and keeps its tables. */
import { readdirSync, renameSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import type { DurableStore, Write } from '#contracts/host.ts';
import { openStore } from '#reference/host/level-store.ts';
import { cleanUp, temporary } from '#test/support/cleanups.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';

let store: string;
beforeEach(() => void (store = temporary()));
afterAll(cleanUp);

const commit = (opened: DurableStore, writes: readonly Write[]): Promise<unknown> =>
  new Promise((resolve) => opened.commit(writes, resolve));

/** Opens the store, which turns its log into a table, and writes one key to the new log. */
const filled = async (key: string): Promise<void> => {
  const opened = await openStore(store);
  await commit(opened, [{ key, value: key }]);
  await opened.close();
};

const current = (): string => join(store, 'CURRENT');
const named = (part: string): string[] => readdirSync(store).filter((name) => name.includes(part));
const manifest = (): string => join(store, named('MANIFEST')[0]!);

it.each([
  ['is lost', () => rmSync(current())],
  ['is empty', () => writeFileSync(current(), '')],
  ['is garbled', () => writeFileSync(current(), 'MANIFEST-0\0\0')],
])('has all its keys if CURRENT %s', async (_what, spoil) => {
  await filled('a');
  await filled('b');
  spoil();
  const opened = await openStore(store);
  expect(['a', 'b'].map((key) => opened.get(key))).toEqual(['a', 'b']);
  await opened.close();
});

it.each([
  ['MANIFEST is lost', () => rmSync(manifest())],
  ['MANIFEST is empty', () => writeFileSync(manifest(), '')],
  ['CURRENT and MANIFEST are lost', () => [current(), manifest()].forEach((path) => rmSync(path))],
  [
    'CURRENT is lost beside two manifests',
    () => renameSync(current(), join(store, 'MANIFEST-000001')),
  ],
])('reports it and keeps its tables if %s', async (_what, spoil) => {
  await filled('a');
  await filled('b');
  const tables = named('.ldb');
  spoil();
  await expect(openStore(store)).rejects.toThrow(/files are damaged: restore a backup/);
  expect([named('.ldb'), tables.length]).toEqual([tables, 1]);
});

it('reports it and keeps its tables if MANIFEST has lost its end', async () => {
  const opened = await openStore(store);
  // The second write finds the buffer of 4 MiB full, and LevelDB writes a table.
  await commit(opened, [{ key: 'a', value: 'x'.repeat(5 * 2 ** 20) }]);
  await commit(opened, [{ key: 'b', value: '' }]);
  await vi.waitFor(() => expect(named('.log')).toHaveLength(1), DEADLINE_MS);
  await opened.close();
  truncateSync(manifest(), statSync(manifest()).size - 1);
  await expect(openStore(store)).rejects.toThrow(/older than the other files/);
  expect(named('.ldb')).toHaveLength(1);
});
