/** A device or a pipe in the place of a key file. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readKeyFile } from '#reference/host/key-file.ts';
import { cleanUp, temporary, within } from '#test/support/command.ts';

afterAll(cleanUp);

it('refuses a key file that never ends', async () => {
  const pipe = join(temporary(), 'node.key');
  execFileSync('mkfifo', [pipe]);
  for (const path of ['/dev/zero', pipe]) {
    await expect(within('its refusal', readKeyFile(path))).rejects.toMatchObject({
      code: 'key_unreadable',
      message: expect.stringContaining(path),
    });
  }
});
