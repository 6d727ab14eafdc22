/** `npm run sim history` as a process in a script. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { start, temporary } from '#test/support/command.ts';

it('keeps the exit code of a violation if its reader closes the pipe', async () => {
  const file = join(temporary(), 'history.txt');
  writeFileSync(file, '0 :invoke :read nil\n0 :ok :read 1\n');
  const { child, ended } = start(['sim', 'history', file]);
  child.stdout!.destroy();
  expect(await ended).toMatchObject({ code: 1, err: '' });
});
