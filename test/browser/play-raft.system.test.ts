/** `npm run lab 15 play` as it is typed, in a real browser: the known faults of Raft are reached by clicks alone. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { writeToken } from '#labs/harness/grading/token.ts';
import { editsOf } from '#test/labs/lab-15-replicated-log/unwritten.ts';
import { folderWith, lab, SOLUTION } from '#test/labs/harness/play/raft-folder.ts';
import { browserMissing } from '#test/support/browser.ts';
import { cleanUp } from '#test/support/command.ts';
import { startPlay } from './play-page.ts';

afterAll(cleanUp);

const start = (words, mutant?) => startPlay(lab, words, mutant && folderWith(editsOf(mutant)));

describe.skipIf(browserMissing)('the page of a play of Raft', () => {
  it('leads to figure 8, which is kept as a test, and gone after a save', async () => {
    const { page, click, folder, showing, take } = await start('15 play', 'figure-8');
    await showing('s1 has timed out and asks for votes');
    await take('Deliver to s2', 'All arrive', 'Propose: s1', 'Lose', 'Lose');
    await take('Cut the connection between s1 and s3', 'Time out: s3', 'All arrive');
    await take('Propose: s3', 'Lose', 'Heartbeat: s1', 'All arrive', 'Time out: s1', 'All arrive');
    await showing('s1 commits entry 1, and a later leader can overwrite it');
    await take('Stop: s1', 'Heartbeat: s3', 'All arrive', 'Time out: s3', 'All arrive');
    await showing('s1 commits entry 1, and a later leader overwrites it');
    await click('.news .buttons button');
    await showing('schedules.txt has this line now');
    expect(readFileSync(join(folder, 'schedules.txt'), 'utf8')).toMatch(
      /^3 servers: .*propose s3.*\n$/,
    );
    cpSync(join(SOLUTION, 'raft.ts'), join(folder, 'raft.ts'));
    await showing('Played again with your new code: no law is broken');
    expect(page.complaints).toEqual([]);
  });

  it('leads to a stale read, and draws the history', async () => {
    const { page, click, showing, take } = await start('15 play', 'leader-reads-at-once');
    await take('All arrive', 'Cut the connection between s1 and s2');
    await take('Time out: s2', 'All arrive');
    await click('.clients .choice button:nth-child(2)');
    await take('Pay ben 5 as ann at s2', 'All arrive');
    await click('.clients .choice button:nth-child(1)');
    await take('Read as ben at s1', 'Deliver to s1');
    await take('Deliver to ben');
    await showing('no order explains the answer to ben');
    await showing('No order explains this');
    expect(page.complaints).toEqual([]);
  });

  it.each([
    [1280, 800],
    [390, 844],
  ])('keeps an old message that waits in view, at %i by %i', async (width, height) => {
    const { page, showing, take } = await start('15 play', 'figure-8');
    await page.resize(width, height);
    await take('Deliver to s2', 'Deliver to s1', 'Propose: s1', 'Propose: s1', 'Heartbeat: s1');
    const seen = await page.evaluate(`(() => {
      const { x, y, width, height } = document.querySelector('.letters button').getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2).closest('button').textContent;
    })()`);
    expect(seen).toBe('s1 → s3 RequestVote');
    await page.click('.letters button:nth-child(2)');
    await page.click('.tray [aria-label^=Lose]');
    await showing('leaderCommit 0) from s1 to s2 is lost');
    expect(page.complaints).toEqual([]);
  });

  it('opens the run of a check before any code is written', async () => {
    const { page, showing } = await start('15.9 play');
    await showing('Task 15.1 is not written yet');
    await page.click('Reference');
    await showing('The logs, step by step');
    expect(page.complaints).toEqual([]);
  });

  it('opens a token with five servers and their logs, on a phone', async () => {
    const token = writeToken({
      check: '15.9',
      seed: 'x',
      choices: [1],
      code: '000000',
      isElective: true,
    });
    const { page, showing, take } = await start(`replay ${token} play`, 'figure-8');
    await page.resize(390, 844);
    await showing('s1 commits entry 2, and a later leader overwrites it');
    await take('Heartbeat: s5');
    await showing('4 messages wait');
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);
  });
});
