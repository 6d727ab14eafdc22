/** Homes on real disks: one that is full, and an exFAT stick, which has no modes, no links and other inodes at each mount. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, statfsSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { readSettings } from '#reference/config.ts';
import { startDaemon } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { cleanUp, inProcess, refusal, temporary } from '#test/support/command.ts';

/** The files of a home, without the one that hides it from git. */
const filesIn = (home: string): string[] =>
  readdirSync(home).filter((name) => name !== '.gitignore');

const PEER = 'did:key:z6MkiTBz1ymuepAQ4HEHYSF1H8quG5GLVVQR3djdX3mDooWp';
const has = (command: string): boolean => spawnSync('which', [command]).status === 0;
const isRoot = process.platform === 'linux' && process.getuid?.() === 0;
const missing = ['mkfs.exfat', 'mount.exfat-fuse', 'losetup'].filter((command) => !has(command));
const hasExfat = isRoot && missing.length === 0;
if (!hasExfat) {
  const reason = isRoot ? `not installed: ${missing.join(', ')}` : 'they need Linux and root';
  if (isRoot && process.env['CI'] !== undefined) throw new Error(reason);
  process.stdout.write(`disks of other kinds, skipped: ${reason}\n`);
}

const root = temporary();
const mounted: string[] = [];
afterAll(cleanUp);
afterAll(() => {
  for (const folder of mounted) spawnSync('umount', [folder]);
});

const start = (home: string) =>
  startDaemon({
    home: homeAt(home),
    layers: referenceLayers,
    settings: readSettings(),
    listen: '127.0.0.1:0',
    peers: [],
    multicast: undefined,
    logLevel: 'error',
  });

describe.skipIf(!isRoot)('a disk that is full', () => {
  const disk = join(root, 'small');
  const home = join(disk, 'home');
  const filler = join(disk, 'filler');
  const leave = (bytes: number): void => {
    rmSync(filler, { force: true });
    const { bavail, bsize } = statfsSync(disk);
    writeFileSync(filler, Buffer.alloc(bavail * bsize - bytes));
  };
  beforeAll(() => {
    mkdirSync(disk);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=2m', 'tmpfs', disk]);
    mounted.push(disk);
  });

  it.each([0, 4_096, 8_192])('has no half of a new home on it: %i bytes left', async (bytes) => {
    leave(bytes);
    const { code, err } = await inProcess('init', 'data', home);
    expect(code).not.toBe(0);
    expect(err).toMatch(/small\/home.*the disk is full\. Make room on it/);
    expect(filesIn(home)).toEqual([]);
  });

  it('ends a node, which is whole again once there is room', async () => {
    rmSync(filler);
    expect((await inProcess('init', 'network', 'x', 'data', home)).code).toBe(0);
    const daemon = await start(home);
    leave(0);
    const file = join(disk, 'backup');
    expect(await inProcess('backup', file, 'data', home)).toEqual(
      refusal(4, 'store_failed', /backup.*The disk is full: make room on it/),
    );
    let paid = 0;
    while ((await inProcess('pay', PEER, '0.01', 'anyway', 'data', home)).code === 0) paid += 1;
    expect((await daemon.ended).cause?.message).toMatch(/the disk is full\. Make room on it/);
    expect(await inProcess('status', 'data', home)).toEqual(
      refusal(4, 'store_failed', /home\/store.*the disk is full\. Make room on it/),
    );
    rmSync(filler);
    const { code, out } = await inProcess('verify', 'data', home);
    expect(code).toBe(0);
    expect(Number.parseInt(out, 10)).toBeGreaterThanOrEqual(paid);
    expect((await inProcess('pay', PEER, '0.01', 'anyway', 'data', home)).code).toBe(0);
  });
});

describe.skipIf(!hasExfat)('an exFAT stick', () => {
  const image = join(root, 'image');
  const disk = join(root, 'stick');
  const home = join(disk, 'home');
  let device = '';
  const mount = (): void =>
    void execFileSync('mount.exfat-fuse', [device, disk], { stdio: 'pipe' });
  beforeAll(() => {
    mkdirSync(disk);
    writeFileSync(image, '');
    truncateSync(image, 67_108_864);
    execFileSync('mkfs.exfat', [image], { stdio: 'pipe' });
    device = execFileSync('losetup', ['-f', '--show', image], { encoding: 'utf8' }).trim();
    mount();
    mounted.push(disk);
  });
  afterAll(() => {
    vi.unstubAllEnvs();
    spawnSync('umount', [disk]);
    spawnSync('losetup', ['-d', device]);
  });

  it('takes no plain key, and says what to do', async () => {
    expect(await inProcess('init', 'data', home)).toEqual(
      refusal(1, 'key_unreadable', /keeps no file modes.*Add the word "sealed"/),
    );
    expect(filesIn(home)).toEqual([]);
  });

  it('holds a home with a sealed key, which is no copy after a mount', async () => {
    vi.stubEnv('MURMURATION_PASSPHRASE', 'correct horse');
    const say = async (...words: readonly string[]): Promise<void> => {
      const { code, err } = await inProcess(...words, 'data', home);
      expect({ words, code, err }).toEqual({ words, code: 0, err: '' });
    };
    await say('init', 'sealed', 'network', 'x');
    const daemon = await start(home);
    await say('pay', PEER, '1', 'anyway');
    await say('open', 'garden:plans');
    await say('snapshot', 'verify');
    await say('export', join(disk, 'lines'));
    await say('backup', join(disk, 'backup'));
    await daemon.stop();
    const restored = await inProcess('restore', join(disk, 'backup'), 'data', join(disk, 'new'));
    expect(restored.code).toBe(0);
    for (const names of [[], ['home-mark'], ['store', 'home-mark'], ['acknowledged.json']]) {
      execFileSync('umount', [disk]);
      mount();
      // What is looked at first gets the first inodes.
      for (const name of names) execFileSync('ls', ['-l', join(home, name)]);
      await say('pay', PEER, '1', 'anyway');
    }
  });
});
