/** A class with correct and wrong programs of lab 07, and a small one with all labs: twice, with equal bytes. */
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { findLab, LABS } from '#labs/catalog.ts';
import { cleanUp, launch, ROOT, temporary } from '#test/support/command.ts';
import { makeClass, marksFilesIn } from '../classes.ts';

afterAll(cleanUp);

/** Every file of the report with its text. */
const reportOf = async (folder: string, name: string) => {
  const out = join(folder, name);
  const words = ['reference/start/start.mjs', 'labs/harness/class/cli.ts', 'cohort'];
  const { ended } = launch(process.execPath, [...words, join(folder, 'submissions'), out], {
    cwd: ROOT,
  });
  expect(await ended).toMatchObject({ code: 0 });
  return marksFilesIn(out);
};

test.each([
  ['twenty students with lab 07', [findLab('07')!], 20],
  ['three students with all labs', LABS, 3],
])('%s', async (_, labs, size) => {
  const folder = temporary();
  const members = await makeClass(folder, labs, size);
  const first = await reportOf(folder, 'first');
  expect(first.filter(([file]) => file!.endsWith('grade.json'))).toHaveLength(members.length);
  expect(await reportOf(folder, 'second')).toEqual(first);
});
