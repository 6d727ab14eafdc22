/** Moving a node: a backup of the running one, restored elsewhere; and every file and directory that is refused. */
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { openStore } from '#reference/host/level-store.ts';
import {
  cleanUp,
  inProcess,
  refusal,
  resultOf,
  start,
  temporary,
  until,
  type Ran,
  type Started,
} from '#test/support/command.ts';

const root = temporary();
const at = (name: string): string => join(root, name);
const say = (who: string, ...words: readonly string[]): Promise<Ran> =>
  inProcess(...words, 'data', at(who));
const ask = async <Result>(who: string, ...words: readonly string[]): Promise<Result> =>
  resultOf<Result>(await say(who, ...words, 'json'));

/** What makes a node that node. */
const selfOf = async (who: string) => ({
  did: (await ask<{ did: string }>(who, 'status')).did,
  balances: await ask(who, 'balances'),
  export: (await say(who, 'export')).out,
});

const backup = at('alice.backup');
let made: unknown;
let bobDid: string;
let alice: Started;
let bob: Awaited<ReturnType<typeof startNode>>;
let wanted: Awaited<ReturnType<typeof selfOf>>;

/** Runs a node that knows these peers; gives its address too. */
const startNode = async (who: string, ...peers: readonly string[]) => {
  const words = ['host', '127.0.0.1', 'alone', ...(peers[0] ? ['peers', peers.join()] : [])];
  const started = start(['node', 'start', 'data', at(who), ...words]);
  const [, address = ''] = await started.said(/listening at (\S+)[^]*Ctrl-C stops it/);
  return { ...started, address };
};

beforeAll(async () => {
  ({ did: bobDid } = await ask<{ did: string }>('bob', 'init'));
  await ask('alice', 'init', 'network', 'corner', 'name', 'alice', 'members', `bob=${bobDid}`);
  await ask('bob', 'join', join(at('alice'), 'network.json'));
  bob = await startNode('bob');
  alice = await startNode('alice', bob.address);
  await ask('alice', 'pay', 'bob', '7', 'memo', 'größe\u2028');
  wanted = await selfOf('alice');
  await ask('alice', 'snapshot', 'save');
  made = await ask('alice', 'backup', backup);
});

afterEach(() => vi.unstubAllEnvs());
afterAll(cleanUp);

describe('a backup of a running node', () => {
  it('is that node again elsewhere, and signs once a peer has said what it misses', async () => {
    expect(made).toMatchObject({ owner: wanted.did, key: 'plain', file: backup });
    if (process.platform !== 'win32') expect(statSync(backup).mode & 0o777).toBe(0o600);
    // This payment is not in the backup.
    const { id } = await ask<{ id: string }>('alice', 'pay', 'bob', '1');
    await until('the payment to reach bob', async () =>
      (await say('bob', 'export')).out.includes(id) ? true : undefined,
    );
    alice.child.kill('SIGTERM');
    await alice.ended;

    expect((await say('moved', 'restore', backup)).out).toContain(`start data ${at('moved')}`);
    expect(readdirSync(at('moved')).sort()).toEqual(
      readdirSync(at('alice')).filter((name) => !['snapshot.previous', 'home-mark'].includes(name)),
    );
    expect(await selfOf('moved')).toEqual(wanted);
    expect(await say('moved', 'pay', 'bob', '1', 'offline')).toEqual(
      refusal(1, 'home_copied', /peer/),
    );
    const moved = await startNode('moved', bob.address);
    await until('a peer to answer', async () =>
      (await say('moved', 'pay', 'bob', '1')).code === 0 ? true : undefined,
    );
    moved.child.kill('SIGTERM');
    await moved.ended;
    expect((await say('moved', 'verify')).code).toBe(0);
    expect(await ask('moved', 'ledger', 'conflicts')).toEqual([]);
    expect((await say('moved', 'export')).out.match(/"sequence":\d/g)).toHaveLength(3);
  });
});

describe('a backup of a node that never ran', () => {
  it('asks a peer too: the node may have signed since', async () => {
    await ask('early', 'init', 'network', 'village', 'name', 'early', 'members', `bob=${bobDid}`);
    await ask('early', 'backup', at('early.backup'));
    expect((await say('early', 'pay', 'bob', '1')).code).toBe(0);
    await ask('late', 'restore', at('early.backup'));
    expect(await say('late', 'pay', 'bob', '1')).toEqual(refusal(1, 'home_copied', /peer/));
    // A copy that somebody made by hand also has to ask a peer.
    await ask('new', 'init', 'network', 'village', 'name', 'new', 'members', `bob=${bobDid}`);
    cpSync(at('new'), at('copied'), { recursive: true });
    expect((await say('new', 'pay', 'bob', '1')).code).toBe(0);
    expect(await say('copied', 'pay', 'bob', '1')).toEqual(refusal(1, 'home_copied', /peer/));
  });
});

describe('a backup of a node that misses records', () => {
  it('replaces no older one, which may have them', async () => {
    await ask('torn', 'restore', backup);
    const { id } = JSON.parse(wanted.export) as { id: string };
    const store = await openStore(join(at('torn'), 'store'));
    await new Promise((done) => store.commit([{ key: `record/${id}`, value: undefined }], done));
    await store.close();
    const kept = readFileSync(backup);
    const words = /may have records that are missing here: choose another name/;
    expect(await say('torn', 'backup', backup)).toEqual(refusal(64, 'usage', words));
    const torn = await startNode('torn');
    expect(await say('torn', 'backup', backup)).toEqual(refusal(64, 'usage', words));
    expect(readFileSync(backup)).toEqual(kept);
    expect((await say('torn', 'backup', at('torn.backup'))).code).toBe(0);
    torn.child.kill('SIGTERM');
    await torn.ended;
  });

  it('replaces no better one with a sealed key, and needs no passphrase for that', async () => {
    const [home, file] = [at('shut'), at('night.backup')];
    vi.stubEnv('MURMURATION_PASSPHRASE', 'open sesame');
    await ask('shut', 'init', 'network', 'village', 'name', 'shut', 'members', `bob=${bobDid}`);
    const { id } = await ask<{ id: string }>('shut', 'pay', 'bob', '1');
    await ask('stranger', 'init');
    vi.unstubAllEnvs();
    await ask('shut', 'backup', file);
    await ask('shut', 'backup', file);
    const kept = readFileSync(file);
    const lost = refusal(64, 'usage', /has 1 record that is missing or different here: keep it/);
    for (const value of ['damaged', undefined]) {
      const store = await openStore(join(home, 'store'));
      await new Promise((done) => store.commit([{ key: `record/${id}`, value }], done));
      await store.close();
      expect(await say('shut', 'backup', file)).toEqual(lost);
    }
    rmSync(join(home, 'store'), { recursive: true });
    expect(await say('shut', 'backup', file)).toEqual(lost);
    expect(await say('stranger', 'backup', file)).toEqual(refusal(64, 'usage', /of another key/));
    expect(readFileSync(file)).toEqual(kept);
    expect(readdirSync(root).filter((name) => name.endsWith('.tmp'))).toEqual([]);
  });

  it('replaces no newer one after a restore from an older one', async () => {
    await ask('first', 'init', 'network', 'village', 'name', 'first', 'members', `bob=${bobDid}`);
    await ask('first', 'backup', at('monday.backup'));
    await ask('first', 'pay', 'bob', '1');
    await ask('first', 'backup', at('tuesday.backup'));
    await ask('second', 'restore', at('monday.backup'));
    expect(await say('second', 'backup', at('tuesday.backup'))).toEqual(
      refusal(64, 'usage', /has 1 record that is missing/),
    );
  });
});

describe('a backup of a stopped node', () => {
  it('that is interrupted by Ctrl-C leaves nothing, and the older one as it was', async () => {
    const before = [readdirSync(root), readFileSync(backup)];
    const { once } = process;
    const spy = vi.spyOn(process, 'once').mockImplementation((event: string | symbol, listener) => {
      if (event === 'SIGINT') listener();
      return event === 'SIGINT' ? process : once.call(process, event, listener);
    });
    for (const file of [backup, at('interrupted')]) {
      expect(await say('alice', 'backup', file)).toMatchObject({ code: 130, out: '' });
    }
    spy.mockRestore();
    expect([readdirSync(root), readFileSync(backup)]).toEqual(before);
  });

  it('removes the half that a killed one left', async () => {
    const half = at('alice.backup.0123456789ab.tmp');
    writeFileSync(half, 'a key');
    await ask('alice', 'backup', backup);
    expect(readdirSync(root)).not.toContain(basename(half));
  });

  it('replaces an older one of the same node, and no other file', async () => {
    expect((await say('alice', 'backup', backup)).out).toMatch(/can sign as its owner/);
    const key = join(at('alice'), 'key.json');
    const before = readFileSync(key);
    const words = /exists and is not a backup: choose another name/;
    expect(await say('alice', 'backup', key)).toEqual(refusal(64, 'usage', words));
    expect(await say('alice', 'backup', root)).toEqual(refusal(64, 'usage', /is a folder/));
    expect(readFileSync(key)).toEqual(before);
    const older = readFileSync(backup);
    expect(await say('bob', 'backup', backup)).toEqual(
      refusal(64, 'usage', /is the backup of another key, did:key:\w+: choose another name/),
    );
    expect(readFileSync(backup)).toEqual(older);
    expect(await say('nobody', 'backup', at('x'))).toEqual(refusal(1, 'key_missing', /no key/));
    expect(await say('alice', 'backup', at('no/such/x'))).toEqual(
      refusal(4, 'store_failed', /no such folder. Name a file that can be written/),
    );
  });

  it('may seal its key: then the passphrase is asked for, and nothing else is changed', async () => {
    const seed = /"seed":"([0-9a-f]+)"/.exec(
      readFileSync(join(at('alice'), 'key.json'), 'utf8'),
    )![1]!;
    vi.stubEnv('MURMURATION_PASSPHRASE', 'open sesame');
    expect((await say('alice', 'backup', at('sealed'), 'sealed')).out).toMatch(/is encrypted/);
    await ask('sealed-home', 'restore', at('sealed'));
    expect(await selfOf('sealed-home')).toEqual(await selfOf('alice'));
    // A sealed key stays as it is, without its passphrase.
    vi.unstubAllEnvs();
    expect(await ask('sealed-home', 'backup', at('again'))).toMatchObject({ key: 'sealed' });
    const key = readFileSync(join(at('sealed-home'), 'key.json'), 'utf8');
    expect(key).not.toContain(seed);
    expect(gunzipSync(readFileSync(at('again'))).toString()).toContain(
      Buffer.from(key).toString('base64'),
    );
    expect(await say('sealed-home', 'status')).toEqual(refusal(1, 'passphrase_wrong', /sealed/));
  });
});

describe('a restore', () => {
  const text = (): string => gunzipSync(readFileSync(backup)).toString();
  const spoilt: { readonly [what: string]: readonly [() => string | Uint8Array, string, RegExp] } =
    {
      'cut off': [() => readFileSync(backup).subarray(0, -20), 'backup_damaged', /unexpected end/],
      'without its last line': [
        () => text().replace(/(?<=\n).*\n$/, ''),
        'backup_damaged',
        /cut off/,
      ],
      'with another byte': [
        () => text().replace('arrival/000000000000', 'arrival/000000000009'),
        'backup_damaged',
        /checksum/,
      ],
      'with more': [() => `${text()}["a","b"]\n`, 'backup_damaged', /follows its end/],
      'of a file that no home has': [() => text().replace('"key.json"', '"../key.json"'), 'backup_damaged', /not a part of a data directory/], // prettier-ignore
      'of a newer version': [() => text().replace('backup/1', 'backup/2'), 'backup_newer', /version 2, this program knows 1: update/], // prettier-ignore
      'which is an export': [
        () => wanted.export,
        'backup_damaged',
        /is not a backup: .*node import/,
      ],
      'which is a letter': [() => 'Dear Anna,\n', 'backup_damaged', /is not a backup/],
      'which is empty': [() => '', 'backup_damaged', /cut off/],
    };
  it.each(Object.entries(spoilt))(
    'of a file %s writes nothing',
    async (_, [spoil, status, words]) => {
      const file = at('spoilt');
      writeFileSync(file, spoil());
      expect(await say('spoilt-home', 'restore', file)).toEqual(refusal(1, status, words));
      expect(readdirSync(root)).not.toContain('spoilt-home');
    },
  );

  it('takes a file that somebody unpacked, and one that is not there is named', async () => {
    writeFileSync(at('unpacked'), text());
    await ask('unpacked-home', 'restore', at('unpacked'));
    expect((await selfOf('unpacked-home')).did).toBe(wanted.did);
    expect(await say('x', 'restore', at('nowhere'))).toEqual(
      refusal(64, 'usage', /nowhere: there is no such file.*"npm run node backup FILE" wrote/),
    );
  });

  it('goes into a new directory only', async () => {
    mkdirSync(at('full'));
    writeFileSync(join(at('full'), 'letter'), 'dear');
    // A node has run there since a restore that left its mark, and the key was lost.
    mkdirSync(at('keyless'));
    for (const name of ['restoring', 'home-mark']) writeFileSync(join(at('keyless'), name), '');
    for (const who of ['full', 'alice', 'keyless']) {
      const words = /is not empty, and a restore overwrites nothing/;
      expect(await say(who, 'restore', backup)).toEqual(refusal(1, 'home_not_empty', words));
    }
    expect(readdirSync(at('full'))).toEqual(['letter']);
  });

  it('that was interrupted leaves no home, and can be repeated', async () => {
    // The folder is as a power cut leaves it: it has everything but the key, and half of the store.
    const half = at('half');
    mkdirSync(join(half, 'store'), { recursive: true });
    writeFileSync(join(half, 'store', 'CURRENT'), 'MANIFEST-');
    writeFileSync(join(half, 'restoring'), '');
    writeFileSync(join(half, 'network.json'), readFileSync(join(at('alice'), 'network.json')));
    const words =
      /not restored to its end in .*: type the same "npm run node restore FILE data \S+half" again/;
    for (const command of ['init', 'status']) {
      expect(await say('half', command)).toEqual(refusal(1, 'restore_unfinished', words));
    }
    await ask('half', 'restore', backup);
    expect((await selfOf('half')).did).toBe(wanted.did);
    expect(readdirSync(half)).not.toContain('restoring');
  });
});
