/** `npm run lab 16 play` as it is typed, in a real browser. Every lab on the world of `explore` has this page. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { editsOf } from '#test/labs/lab-16-register/edits.ts';
import { folderWith } from '#test/labs/harness/play/raft-folder.ts';
import { browserMissing } from '#test/support/browser.ts';
import { cleanUp, ROOT } from '#test/support/command.ts';
import { startPlay } from './play-page.ts';

afterAll(cleanUp);

const lab = findLab('lab-16-register');
const SOLUTION = join(ROOT, 'solutions', lab.name);
const filesOf = (mutant) => folderWith(editsOf(mutant), SOLUTION, lab.files);

it.skipIf(browserMissing)(
  'shows how a run would end, keeps it, and plays it after a save',
  async () => {
    const { page, click, folder, showing, take } = await startPlay(
      lab,
      '16 play',
      filesOf('asks-once'),
    );
    await take('Lose', 'Lose', 'Write 6: ben', 'Stop: s1');
    await showing('ann never answers "write 5"');
    await click('.news .buttons button:last-child');
    await showing('schedules.txt has this line now');
    expect(readFileSync(join(folder, 'schedules.txt'), 'utf8')).toMatch(
      /^ask ann write 5, lose ann s1, lose ann s2, calm\n$/,
    );
    cpSync(join(SOLUTION, 'register.ts'), join(folder, 'register.ts'));
    await showing('Played again with your new code: no law is broken');
    expect(page.complaints).toEqual([]);
  },
);

it.skipIf(browserMissing)('begins with the failing run of a check', async () => {
  const { page, showing } = await startPlay(lab, '16.3 play', filesOf('no-write-back'));
  await showing('exchange cleo s2 s3');
  await showing('cleo: read → 0 This breaks the law');
  expect(page.complaints).toEqual([]);
});

it.skipIf(browserMissing)('begins with the last kept schedule, if none of them fails', async () => {
  const files = filesOf('no-write-back');
  writeFileSync(join(files, 'schedules.txt'), 'stop s1\n5 replicas: ask ben write 7, stop s5\n');
  const { page, showing } = await startPlay(lab, '16.8 play', files);
  await showing('s5 crashes');
  expect(await page.evaluate("document.querySelector('.turn ol').innerText")).toContain('write 7');
});
