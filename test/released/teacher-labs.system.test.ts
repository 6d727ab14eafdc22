/**
 * Labs that were written for a release, in a copy of today's kit: lab 14 of a teacher, and lab 90, the small lab that
 * teachers copy to begin.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { copyKit } from '#test/labs/small-lab/kit.ts';
import { temporary } from '#test/support/command.ts';
import { npm } from '#test/support/installed.ts';
import { RELEASED, releasesWith, storedJson } from '#test/support/released.ts';
import { unpack } from './archive.ts';
import { importsOf, typeErrors, type Names } from './type-errors.ts';

describe.each(releasesWith('teacher-labs.tgz'))('labs written for %s', (version) => {
  const archive = join(RELEASED, version, 'teacher-labs.tgz');
  let kit: string;

  beforeAll(() => {
    // Its catalogue has the row of lab 90 already.
    kit = copyKit();
    unpack(archive, kit);
    const catalog = join(kit, 'labs/catalog.ts');
    const rows = readFileSync(join(kit, 'rows.txt'), 'utf8');
    const endOfLastList = /^(?=\];$(?![^]*^\];$))/m;
    writeFileSync(catalog, readFileSync(catalog, 'utf8').replace(endOfLastList, rows));
  });

  it('compile, with their rows of the catalogue, and find all that labs imported', () => {
    const alone = temporary();
    unpack(archive, alone);
    const files = readdirSync(alone, { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.ts'),
    );
    writeFileSync(join(kit, 'old-paths.ts'), importsOf(storedJson<Names>(version, 'imports.json')));
    expect(typeErrors(kit, [...files, 'labs/catalog.ts', 'old-paths.ts'])).toEqual([]);
  });

  it('give all points to the solution of lab 90', async () => {
    const { code, out } = await npm(kit, 'run', '-s', 'lab', '90', 'of', 'solution', 'json');
    expect([code, JSON.parse(out)]).toMatchObject([0, { lab: '90', points: 100 }]);
  });

  it('pass the matrix of lab 14, also if they name moved files by a relative path and in their row', async () => {
    const edit = (file: string, change: (text: string) => string): void =>
      writeFileSync(join(kit, file), change(readFileSync(join(kit, file), 'utf8')));
    edit(
      'labs/lab-14-g-counter/checkpoint.ts',
      (text) => `${text}export * from '../world/answering.ts';\n`,
    );
    edit(
      'labs/lab-14-g-counter/reference.ts',
      (text) => `${text}export * from '../../reference/records/did.ts';\n`,
    );
    edit('labs/catalog.ts', (text) =>
      text.replace(
        "'labs/lab-14-g-counter/reference.ts'",
        "$&, 'clock.ts': 'reference/gossip/vector-clock.ts'",
      ),
    );
    // The matrix grades the reference too.
    const { code, out } = await npm(kit, 'run', '-s', 'matrix', 'lab', '14', 'seeds', '1');
    expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('mutants 2/2') });
    expect(await npm(kit, 'run', '-s', 'lab', '14', 'of', 'solution')).toMatchObject({ code: 0 });
  });
});
