/**
 * Version 1 of the backup, the resume point and the acknowledged records, as ca7307d wrote them, version 2 of the
 * ordering records, and version 1 of the invitation, of `start.json` and of the feed's cursor.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openOffline } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { readStartFile } from '#reference/daemon/home/start-file.ts';
import { openStore } from '#reference/host/level-store.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { inProcess, resultOf, temporary } from '#test/support/command.ts';
import { releasedHomes, runIn, stoppedAtMs, today } from '#test/support/released-commands.ts';
import { RELEASED, storedJson } from '#test/support/released.ts';
import { commitDurably } from '#test/support/rig.ts';

const VERSION = 'ca7307d';

const BALANCES = {
  hours: { alice: '-2.25', bob: '+6.50', charlie: '-4.25' },
  eur: { alice: '-11.50', bob: '+2.00', charlie: '+9.50' },
};

const ask = async <Result>(home: string, ...words: readonly string[]): Promise<Result> =>
  resultOf(await inProcess(...words, 'json', 'data', home));

const balancesIn = async (home: string, currency: string) => {
  type Balances = { readonly accounts: readonly { name: string; balance: string }[] };
  const { accounts } = await ask<Balances>(home, 'balances', currency);
  return Object.fromEntries(accounts.map(({ name, balance }) => [name, balance]));
};

const notesIn = async (home: string, topic: string): Promise<readonly string[]> => {
  const { said } = await ask<{ readonly said: readonly { text: string }[] }>(home, 'read', topic);
  return said.map(({ text }) => text);
};

/** Runs the node of a directory, and compares what it has with what Alice and Bob had. */
const expectWhole = async (home: string): Promise<void> => {
  await runIn(today, home);
  expect({ hours: await balancesIn(home, 'hours'), eur: await balancesIn(home, 'eur') }).toEqual(
    BALANCES,
  );
  expect(await notesIn(home, 'garden:plans')).toEqual(['beans in May']);
  expect(await notesIn(home, 'board:keys')).toEqual(['the key is under the mat', 'I took it']);
  expect(await ask(home, 'council', 'status')).toMatchObject({ certified: 5, accepted: 5 });
  expect(await ask(home, 'verify')).toMatchObject({ problems: [] });
};

beforeEach(() => void vi.setSystemTime(stoppedAtMs(VERSION)));
afterEach(() => void vi.useRealTimers());

it('the backup is restored whole, with the added member and currency, and the private topic', async () => {
  const home = join(temporary(), 'alice');
  const backup = join(releasedHomes(VERSION), 'alice.backup');
  expect(await ask(home, 'restore', backup)).toMatchObject({ directory: home });
  await expectWhole(home);
});

it.each(['alice', 'bob'])(
  'the node of %s starts from its resume point, and has everything',
  async (member) => {
    const home = join(releasedHomes(VERSION), member);
    const node = await openOffline(today.homeAt(home), today.referenceLayers, today.readSettings());
    // Only a node that resumed has records that it has not read.
    expect(node.isChecking()).toBe(true);
    expect(await node.check()).toBe(true);
    await node.stop();
    await expectWhole(home);
  },
);

it('the acknowledged records show that a directory is a copy', async () => {
  expect(await ask(join(releasedHomes(VERSION), 'alice'), 'status')).toMatchObject({
    home: { signs: false, objection: { status: 'home_copied' }, loss: null },
  });
});

it('the acknowledged records show that the store has lost its last record', async () => {
  const home = join(releasedHomes(VERSION), 'charlie');
  const store = await openStore(today.homeAt(home).storePath);
  let last: readonly string[] = [];
  for await (const [key, id] of store.load('arrival/')) last = [key, `record/${id}`];
  await commitDurably(
    store,
    last.map((key) => ({ key, value: undefined })),
  );
  await store.close();
  expect(await ask(home, 'status')).toMatchObject({ home: { loss: { records: 1 } } });
});

it('an earlier backup of version 1, of a directory of the first release, is restored whole', async () => {
  const home = join(temporary(), 'alice');
  await ask(home, 'restore', join(RELEASED, 'backup-1'));
  // Notes expire: this is the day on which the backup was made.
  vi.setSystemTime(Date.parse('2026-12-18'));
  await runIn(today, home);
  expect(Object.values(await balancesIn(home, 'hours')).sort()).toEqual([
    '+10.00',
    '-5.00',
    '-5.00',
  ]);
  expect(await notesIn(home, 'board:a')).toContain('the key is under the mat');
  expect(await notesIn(home, 'garden:plans')).toContain('beans in May');
  expect(await ask(home, 'verify')).toMatchObject({ problems: [] });
});

it('version 2 of the ordering records has a withdrawal, and two of three announcements', async () => {
  vi.setSystemTime(new Date('2026-12-30'));
  const home = temporary();
  await ask(home, 'join', join(RELEASED, 'ordering-2-network.json'));
  await ask(home, 'import', join(RELEASED, 'ordering-2.jsonl'));
  expect(await ask(home, 'council', 'status')).toMatchObject({
    withdrawn: [{ by: 'alice', gist: expect.stringContaining('owe 900.00') }],
    open: [{ gist: expect.stringContaining('owe 90.00') }],
    ordering: { unannounced: ['carol'] },
  });
});

it('the invitation of a9b2fc60 leads into its network, to the address that its start.json remembers', async () => {
  vi.useRealTimers();
  const [homes, home] = [releasedHomes('a9b2fc60'), temporary()];
  const jsonIn = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));
  const remembered = await readStartFile(homeAt(join(homes, 'bob')));
  expect(remembered).toEqual(jsonIn(homes, 'bob/start.json'));

  await ask(home, 'join', join(homes, 'invitation.txt'));
  expect(jsonIn(home, 'network.json')).toEqual(jsonIn(homes, 'alice/network.json'));
  expect((await readStartFile(homeAt(home))).peers).toEqual(remembered.peers);
});

it('a start.json of version 1 may also have the host and the choice to share the address', async () => {
  const home = temporary();
  const text =
    '{"kind":"murmuration/start/1","listening":"0.0.0.0:7001","peers":[],"wishedName":null,"host":"10.77.0.1","isShared":false}';
  writeFileSync(join(home, 'start.json'), text);
  expect(await readStartFile(homeAt(home))).toEqual(JSON.parse(text));
});

it('a cursor of version 1 goes on in the store that it was made for', async () => {
  const home = join(releasedHomes(VERSION), 'alice');
  const node = await openOffline(today.homeAt(home), today.referenceLayers, today.readSettings());
  const idsAfter = async (after) => {
    const answer = await runMethod(node, 'ledger.feed', { after });
    return answer.ok ? answer.value.items.map(({ id }) => id.slice(0, 8)) : answer;
  };
  const place = '1.18.5.18.18.5207869028881463216.5.3';
  const range = 'did:key:z6Mkm8pqC3w2ohsoC2SvjLpqQRFr3Z4m6GqV7hNazy7J5ga1.2.2';
  expect(await idsAfter(`${place}.${range}.1dc7797200f85455`)).toEqual(['dba76f0d']);
  expect(await idsAfter(`${place}.e873d669f92fcaf3`)).toEqual([]);
  await node.stop();
});

it('the cursors that e7ad1ffc gave to a till go on with the same items', async () => {
  const home = join(releasedHomes('e7ad1ffc'), 'alice');
  const node = await openOffline(today.homeAt(home), today.referenceLayers, today.readSettings());
  // One cursor stands before the last page, and one at the end.
  const pages = storedJson<readonly { after: string }[]>('e7ad1ffc', 'cursor.json');
  expect(pages).toHaveLength(2);
  for (const page of pages) {
    const { after } = page;
    const { items } = (await runMethod(node, 'ledger.feed', { after })).value;
    expect({ after, count: items.length, firstId: items[0]?.id ?? null }).toEqual(page);
  }
  await node.stop();
});
