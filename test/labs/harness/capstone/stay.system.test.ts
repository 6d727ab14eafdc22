/** `npm run lab capstone stay`: the nodes can be used after the report, and leave neither a process nor a file. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { homeAt } from '#reference/daemon/home/home.ts';
import { callNode, readControl } from '#reference/daemon/serving/client.ts';
import { expectNothingLeft, play } from '#test/reference/commands/demo.ts';
import { browserMissing, openPage } from '#test/support/browser.ts';
import { cleanUp, ROOT, run, within } from '#test/support/command.ts';
import { showing, textsOf } from '#test/support/live-page.ts';
import { folderWith } from './capstone.ts';

afterAll(cleanUp);

const LAB = [process.execPath, join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts'];

/** No simulated node has this layer, so the simulation takes no time. */
const stay = (of: string) => play(LAB, 'capstone', 'stay', 'with', 'snapshot', 'of', of);

const PAY = /npm run (node pay .*)\n/;

it.skipIf(browserMissing)(
  'obeys its command and its buttons, and ends with 0 on Ctrl-C',
  async () => {
    const capstone = stay('solution');
    const [, words] = await capstone.said(PAY);
    const [, address] = await capstone.said(/^PASS {2}capstone[^]*(http:\S+)\n/m);
    const page = await openPage(address!);
    try {
      await showing(page, 'h1', 'All 3 nodes agree');
      expect(await textsOf(page, '.layers .own')).toEqual(['snapshot']);
      expect(await run([...words!.split(' '), 'memo', 'plums'])).toMatchObject({ code: 0 });
      await showing(page, '.payments li', 'yours paid ann 2.50 hours plums');
      await page.click('Cut in two');
      await showing(page, 'h1', 'The network is cut in two');
      await page.click('Pay');
      await showing(page, '.payments em', 'has not reached yours');
      await page.click('Heal');
      await showing(page, 'h1', 'All 3 nodes agree');

      capstone.interrupt();
      expect(await within('its end', capstone.ended)).toMatchObject({ code: 0 });
      await expectNothingLeft(capstone);
    } finally {
      await page.close();
    }
  },
);

it('names the line of a layer that fails after the report', async () => {
  const find = "disk.sync('new');";
  const replace = `if (text.includes('garden:plums')) throw new Error('no plums'); ${find}`;
  const capstone = stay(folderWith('lab-10-snapshot', [{ file: 'store.ts', find, replace }]));
  const [, home] = await capstone.said(/balances data (.*)\n/);
  const control = (await readControl(homeAt(home).controlPath))!;
  // The node saves a new topic before it answers.
  await expect(callNode(control, 'gossip.open', { topic: 'garden:plums' })).rejects.toThrow(
    'stopped answering',
  );
  const { code, out } = await within('its end', capstone.ended);
  expect(out).toMatch(/^FAIL .*\n.*lab-10-snapshot\/store\.ts:7 .*no plums/m);
  expect(code).toBe(1);
  await expectNothingLeft(capstone);
});
