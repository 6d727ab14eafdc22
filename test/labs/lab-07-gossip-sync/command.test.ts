/** `npm run lab 07` from the command to the verdict: the bundler, the sandbox and all checks. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { launch, ROOT, temporary, within } from '#test/support/command.ts';
import { copyAll } from '#test/support/copy.ts';

const LAB = 'lab-07-gossip-sync';

it('the solution passes, is remembered with its hash, and leads to the real node', async () => {
  const home = temporary();
  copyAll(join(ROOT, 'solutions', LAB), join(home, LAB));
  const env = { MURMURATION_STATE: join(home, 'state'), MURMURATION_LABS: home };
  const words = ['reference/start/start.mjs', 'labs/cli.ts', '07'];
  const { code, out } = await within('the verdict', launch(process.execPath, words, { env }).ended);
  expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('100 of 100') });
  expect(out).toMatch(/\nPASS {2}\d+ checks\n/);
  expect(out).toMatch(/npm run lab 07 graft\n$/);
  const { labs } = JSON.parse(readFileSync(join(home, 'state/labs.json'), 'utf8'));
  expect(labs[LAB]).toMatchObject({ passed: true, code: expect.stringMatching(/^[0-9a-f]{64}$/) });
});
