/** A script that writes the same file every week goes on working after an upgrade. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { run, temporary } from '#test/support/command.ts';
import { RELEASED, VERSIONS } from '#test/support/released.ts';
import { unpack } from './archive.ts';

describe.each(VERSIONS)('a file that %s wrote', (version) => {
  const folder = temporary();
  unpack(join(RELEASED, version, 'outputs.tar.br'), folder);

  beforeAll(async () => {
    // A backup replaces only a backup of the same key, so the data directory comes from the stored one.
    const backup = join(folder, 'outputs/node-backup');
    const words = existsSync(backup) ? ['restore', backup] : ['init', 'network', 'corner'];
    await run(['node', ...words, 'data', join(folder, 'home')]);
  });

  // A file is named by the words of the command that wrote it.
  it.each(readdirSync(join(folder, 'outputs')))('is replaced by %s', async (name) => {
    const more = name.startsWith('node') ? ['data', join(folder, 'home')] : [];
    if (name.includes('invite')) more.push('address', '127.0.0.1:7001');
    const words = [...name.split('-'), join(folder, 'outputs', name), ...more];
    expect(await run(words)).toMatchObject({ code: 0 });
  });
});
