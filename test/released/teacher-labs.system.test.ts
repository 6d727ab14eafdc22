/**
 * Labs that were written for the release, in a copy of today's kit: the two of `labs/README.md`, as labs 14 and 91, and
 * lab 90, the small lab that teachers copy to begin.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { copyKit } from '#test/labs/small-lab/kit.ts';
import { temporary } from '#test/support/command.ts';
import { npm } from '#test/support/installed.ts';
import { RELEASE, RELEASED } from '#test/support/released.ts';
import { unpack } from './archive.ts';
import { typeErrors } from './type-errors.ts';

const ARCHIVE = join(RELEASED, RELEASE, 'teacher-labs.tgz');
let kit: string;

beforeAll(() => {
  // Its catalogue has the row of lab 90 already.
  kit = copyKit();
  unpack(ARCHIVE, kit);
  const catalog = join(kit, 'labs/catalog.ts');
  const rows = readFileSync(join(kit, 'rows.txt'), 'utf8');
  const endOfLastList = /^(?=\];$(?![^]*^\];$))/m;
  writeFileSync(catalog, readFileSync(catalog, 'utf8').replace(endOfLastList, rows));
});

it('they compile, with their rows of the catalogue', () => {
  const alone = temporary();
  unpack(ARCHIVE, alone);
  const files = readdirSync(alone, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /(?<!\.test)\.ts$/.test(name),
  );
  expect(typeErrors(kit, [...files, 'labs/catalog.ts'])).toEqual([]);
});

it.each(['14', '90', '91'])('the solution of lab %s gets all points', async (lab) => {
  const { code, out } = await npm(kit, 'run', '-s', 'lab', lab, 'of', 'solution', 'json');
  expect([code, JSON.parse(out)]).toMatchObject([0, { lab, points: 100 }]);
});

it('lab 90 passes its matrix', async () => {
  const { code, out } = await npm(kit, 'run', '-s', 'matrix', 'lab', '90', 'seeds', '1');
  expect({ code, out }).toEqual({ code: 0, out: expect.stringMatching(/mutants (\d+)\/\1/) });
});
