/** `npm run lab 17 play` shows how the learner's own two-phase commit blocks, and how a restart ends that. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { browserMissing } from '#test/support/browser.ts';
import { cleanUp, ROOT } from '#test/support/command.ts';
import { startPlay } from './play-page.ts';

afterAll(cleanUp);

const lab = findLab('lab-17-two-phase-commit');

it.skipIf(browserMissing)(
  'a read waits while c1 is down, and another payment goes on',
  async () => {
    const { page, showing, take } = await startPlay(
      lab,
      '17 play',
      join(ROOT, 'solutions', lab.name),
    );
    await showing('c1 is down, and a request has waited at valley for 1 s. That breaks no law');
    await take('Pay ben eli 2: c2', 'All arrive');
    await showing('amount: 2} → commit');
    await showing('has waited at valley for 11 s');
    await take('Restart: c1', 'All arrive');
    await showing('read {account: ann} → 0');
    expect(page.complaints).toEqual([]);
  },
);
