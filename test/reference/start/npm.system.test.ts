/** A node that `npm run` started ends with npm, whichever shell stands between them. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createActor, NODE_ALONE } from '#reference/commands/node-process.ts';
import { foundTogether } from '#reference/commands/local-cluster.ts';
import { cleanUp, launch, temporary, until } from '#test/support/command.ts';

afterAll(cleanUp);

const directory = join(temporary(), 'ann');

beforeAll(async () => {
  const ann = await createActor({ name: 'ann', directory, program: NODE_ALONE, heard() {} });
  await foundTogether([ann], 'alone');
});

/** Whether a process runs. */
const isThere = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

// npm passes SIGTERM to the shell, which may keep it, and SIGHUP to nobody.
it.skipIf(process.platform === 'win32').each(['SIGTERM', 'SIGHUP', 'SIGKILL'] as const)(
  'ends in order after a %s to npm',
  async (signal) => {
    const words = ['run', '-s', 'node', 'start', 'alone', 'host', '127.0.0.1', 'json'];
    const npm = launch('npm', [...words, 'data', directory]);
    await npm.said(/"control":/);
    const { pid } = JSON.parse(readFileSync(join(directory, 'control.json'), 'utf8')) as {
      readonly pid: number;
    };
    npm.child.kill(signal);
    try {
      await until('the node to end', () => (isThere(pid) ? undefined : true));
    } finally {
      if (isThere(pid)) process.kill(pid, 'SIGKILL');
    }
    expect(existsSync(join(directory, 'control.json'))).toBe(false);
  },
);
