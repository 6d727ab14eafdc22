/** After an upgrade, a student's untouched stub is still no work, so it cannot hide the work that lies beside it. */
import { appendFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { isWritten, takeSubmission } from '#labs/harness/class/submissions/submission.ts';
import { filesIn } from '#labs/harness/context/folder.ts';
import { hashOf, isReleasedStub } from '#labs/harness/context/released-stubs.ts';
import { temporary } from '#test/support/cleanups.ts';
import { RELEASED, VERSIONS } from '#test/support/released.ts';
import { unpack } from './archive.ts';

describe.each(VERSIONS)('%s', (version) => {
  const home = temporary();
  unpack(join(RELEASED, version, 'stubs.tar.br'), home);

  it('has no stub file that the kit has forgotten', () => {
    const files = filesIn(home);
    const isKnown = (file: string) =>
      isReleasedStub(hashOf(readFileSync(join(home, file), 'utf8')));
    expect(files).not.toEqual([]);
    expect(files.filter((file) => !isKnown(file))).toEqual([]);
  });

  it.each(readdirSync(join(home, 'labs')))(
    'the stub of %s is work only when it is changed',
    async (name) => {
      const lab = findLab(name)!;
      const path = temporary();
      const mine = join(path, 'labs', 'mine', name);
      const take = () => takeSubmission([{ path, name: 'ann' }], temporary(), [lab]);
      cpSync(join(home, 'labs', name, 'stub'), mine, { recursive: true });
      writeFileSync(join(mine, 'attempt.ts'), 'export const work = 1;\n');
      const untouched = await take();
      expect(isWritten(untouched.submission, lab)).toBe(false);
      expect(untouched.doubtsOf(lab).join()).toContain('attempt.ts');

      appendFileSync(join(mine, lab.files[0]!), 'export const work = 1;\n');
      expect(isWritten((await take()).submission, lab)).toBe(true);
    },
  );
});
