/**
 * A real home on a disk that changes a byte: its records are complete, or somebody is told. No number that was
 * acknowledged is signed again.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { inProcess, refusal } from '#test/support/command.ts';
import { changeBytes, paidHome } from './damaged-home.ts';

describe('the commands on a home whose log is cut short', () => {
  it('say what is missing, refuse to pay, and go on when the owner says so', async () => {
    const { home, fileIn } = await paidHome();
    writeFileSync(join(home, 'store', fileIn('.log').name), '');
    const missing = /1 acknowledged record is missing from the store/;
    const balances = await inProcess('balances', 'data', home);
    expect(balances).toMatchObject({ code: 0, err: expect.stringMatching(missing) as string });
    const status = await inProcess('status', 'data', home);
    expect(status).toMatchObject({ err: '', out: expect.stringMatching(missing) as string });
    expect(await inProcess('verify', 'data', home)).toEqual(refusal(1, 'records_missing', missing));
    expect(await inProcess('pay', 'ben', '1', 'data', home)).toEqual(
      refusal(1, 'records_missing', /import an export, or restore a backup/),
    );
    expect(await inProcess('claim', 'data', home)).toEqual(
      refusal(1, 'claim_risky', /To do it: npm run node claim anyway data/),
    );
    expect(await inProcess('claim', 'now', 'data', home)).toEqual(
      refusal(64, 'usage', /expected anyway or nothing, got now/),
    );
    expect(await inProcess('claim', 'anyway', 'data', home)).toMatchObject({ code: 0, err: '' });
    expect(await inProcess('verify', 'data', home)).toMatchObject({ code: 0, err: '' });
    expect(await inProcess('pay', 'ben', '1', 'data', home)).toMatchObject({ code: 0, err: '' });
    expect((await inProcess('claim', 'data', home)).out).toMatch(/there is nothing to claim/);
  });
});

it.each(['.log', '.ldb'])(
  'a changed byte in a file %s is reported, or costs nothing',
  async (ending) => {
    expect(await changeBytes(ending, 6)).toEqual([]);
  },
);
