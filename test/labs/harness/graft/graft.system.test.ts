/** A learner's layer in a real node: three processes, QUIC over loopback, and whatever the layer does. */
import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { stubOf } from '#labs/harness/matrix/subjects.ts';
import { ROOT } from '#start/built.mjs';
import { VARIANT } from '#test/support/variants.ts';
import { LAB, layOut, ownFolder, RECEIVE_LINE } from '#test/labs/lab-07-gossip-sync/variants.ts';

interface Ended {
  readonly code: number | null;
  readonly text: string;
}

const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

/** The loader's cache of the machine is used: without it every process compiles the kit anew. */
const isCache = (name: string): boolean => name.startsWith('tsx-');

/** A place for what the command leaves behind. */
const temporaryIn = (folder: string): string => {
  const temporary = join(folder, 'temporary');
  mkdirSync(temporary);
  for (const cache of readdirSync(tmpdir()).filter(isCache)) {
    symlinkSync(join(tmpdir(), cache), join(temporary, cache), 'junction');
  }
  return temporary;
};

/** Types the command, and Ctrl-C once `until` was said; nothing may be left behind. */
const graft = async (inside: string, of: string, until?: string, env = {}): Promise<Ended> => {
  const temporary = temporaryIn(inside);
  const child = spawn(
    process.execPath,
    ['reference/start/start.mjs', 'labs/cli.ts', LAB.number, 'graft', 'of', of],
    {
      cwd: ROOT,
      env: { ...process.env, TMPDIR: temporary, NO_COLOR: '1', FORCE_COLOR: '0', ...env },
      // The command gets its own process group, so that Ctrl-C reaches all of its processes.
      detached: true,
    },
  );
  let text = '';
  let pressed = false;
  const heard = (chunk: Buffer): void => {
    text += chunk.toString();
    if (until === undefined || pressed || !text.includes(until)) return;
    pressed = true;
    process.kill(-child.pid!, 'SIGINT');
  };
  child.stdout.on('data', heard);
  child.stderr.on('data', heard);
  const code = await new Promise<number | null>((resolve) => child.on('close', resolve));
  const pids = [...text.matchAll(/ as process (\d+)/g)].map(([, pid]) => Number(pid));
  expect(pids.filter(isAlive)).toEqual([]);
  expect(readdirSync(temporary).filter((name) => !isCache(name))).toEqual([]);
  return { code, text };
};

/**
 * Only two grafts run at once. Each starts three processes, and with eight grafts together these wait longer for a core
 * than a story waits for a start.
 */
const lanes: Promise<unknown>[] = [Promise.resolve(), Promise.resolve()];

/** Runs `use` with a new folder when a lane is free, and removes the folder afterwards. */
const inFolder = (use: (folder: string) => Promise<void>): Promise<void> => {
  const inOwn = async (): Promise<void> => {
    const folder = ownFolder();
    try {
      await use(folder);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  };
  const done = lanes.shift()!.then(inOwn);
  lanes.push(done.catch(() => {}));
  return done;
};

describe.concurrent('a graft', () => {
  it('of the solution: finds the others, writes, parts, dies, comes back, agrees', ({ expect }) =>
    inFolder(async (folder) => {
      const { code, text } = await graft(folder, 'solution');
      expect(text).toMatch(/your node runs as process \d+ at 127.0.0.1:\d+ \(your layer\)/);
      expect(text.match(/all 3 agree on the balances \(after \d+ ms\)/g)).toHaveLength(3);
      expect(text).toMatch(/on your node +\+6.00 +-2.00 +-4.00 +0.00\n/);
      expect(text).toContain('each node has verified its stored entries again');
      expect(code).toBe(0);
    }));

  it('of one that throws: names its own line, and no line of the kit', ({ expect }) =>
    inFolder(async (folder) => {
      const layer = layOut(folder, 'throws in receive');
      const { code, text } = await graft(folder, layer);
      const place = `${layer}/gossip.ts:${RECEIVE_LINE + 1}`;
      expect(text).toContain(`${place} throws TypeError: no announcements today\n`);
      expect(text).not.toContain('labs/harness/graft');
      expect(code).toBe(1);
    }));

  it.for(['yours', 'ann'])('does not blame the layer if the disk ends %s', (name, { expect }) =>
    inFolder(async (folder) => {
      const preload = join(folder, 'full-disk.cjs');
      writeFileSync(
        preload,
        `const { promises } = require('node:fs');
        const { rename } = promises;
        promises.rename = async (from, to) => {
          if (to.endsWith('${name}/control.json')) throw new Error('ENOSPC: no space left on device');
          return rename(from, to);
        };`,
      );
      const env = { NODE_OPTIONS: `--require "${preload}"` };
      const { code, text } = await graft(folder, 'solution', undefined, env);
      expect(text.replaceAll('\n', ' ')).toMatch(/Your code is not the cause.*the disk is full/);
      expect(code).toBe(4);
    }),
  );

  it.for(['connect over QUIC', 'killed with SIGKILL'])(
    'is ended by Ctrl-C after "%s"',
    VARIANT,
    (moment, { expect }) =>
      inFolder(async (folder) => {
        const { code, text } = await graft(folder, 'solution', moment);
        expect(text).toMatch(/interrupted\n$/);
        expect(code).toBe(130);
      }),
  );

  it('of a stub is refused with the task that it lacks', ({ expect }) =>
    inFolder(async (folder) => {
      const { code, text } = await graft(folder, stubOf(LAB));
      expect(text).toMatch(
        /\n07\.1 is not written yet: labs\/lab-07-gossip-sync\/stub\/clock.ts:\d+\n/,
      );
      expect(text).not.toContain('process');
      expect(code).toBe(3);
    }));

  it('of one that reaches for the reference is refused by name', ({ expect }) =>
    inFolder(async (folder) => {
      const layer = layOut(folder, 'never pulls');
      const text = "export { create } from '#reference/layers/gossip/gossip.ts';\n";
      writeFileSync(join(layer, 'gossip.ts'), text);
      const ended = await graft(folder, layer);
      expect(ended.text).toContain(
        `${layer}/gossip.ts:1 imports #reference/layers/gossip/gossip.ts`,
      );
      expect(ended.code).toBe(1);
    }));

  it('of one that never pulls: says what yours lacks', ({ expect }) =>
    inFolder(async (folder) => {
      const { code, text } = await graft(folder, layOut(folder, 'never pulls'));
      expect(text).toMatch(/\nyour layer fails 07\.7, .*; running it anyway/);
      expect(text).toMatch(
        /waited 6 s for your node to show the balances yours \+6.00, .*; last seen: /,
      );
      expect(text).toMatch(/your node lacks ann#2\n/);
      expect(text).toMatch(/ben +lacks nothing\n +next +npm run lab 07 of .*layer\n$/);
      expect(code).toBe(1);
    }));

  it('of one that loops for ever: names the function, and what it printed', ({ expect }) =>
    inFolder(async (folder) => {
      const layer = layOut(folder, 'loops for ever');
      const { code, text } = await graft(folder, layer);
      expect(text).toContain(
        `${layer}/gossip.ts:${RECEIVE_LINE} receive was still running after 2 s`,
      );
      expect(text).toContain('  heard announce\n');
      expect(code).toBe(1);
    }));

  it('is ended by Ctrl-C while yours loops', ({ expect }) =>
    inFolder(async (folder) => {
      const layer = layOut(folder, 'loops for ever');
      const { code, text } = await graft(folder, layer, 'connect over QUIC');
      expect(text).toMatch(/interrupted\n$/);
      expect(code).toBe(130);
    }));
});
