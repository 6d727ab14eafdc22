/**
 * A real home on a disk that changes a byte: its records are complete, or somebody is told. No number that was
 * acknowledged is signed again.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { homeAt } from '#reference/daemon/home/home.ts';
import { readControl, sceneOf } from '#reference/daemon/serving/client.ts';
import { startHere } from '#test/docs/manual/worked.ts';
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

describe('a home whose store is gone', () => {
  it('gets no new one from a command that reads', async () => {
    const { home } = await paidHome();
    const store = join(home, 'store');
    rmSync(store, { recursive: true });
    for (const words of ['balances', 'history', 'status', 'topics', 'export', 'council status']) {
      expect(await inProcess(...words.split(' '), 'data', home)).toMatchObject({ code: 0 });
    }
    expect(existsSync(store)).toBe(false);
    mkdirSync(store);
    await inProcess('verify', 'data', home);
    await inProcess('backup', `${home}.backup`, 'data', home);
    expect(readdirSync(store)).toEqual([]);
  });

  it('marks its figures in text, JSON, tables and on the page, stopped and running', async () => {
    const { home } = await paidHome();
    rmSync(join(home, 'store'), { recursive: true });
    const say = (...words: readonly string[]) => inProcess(...words, 'data', home);
    const warning = /^records_missing: 4 acknowledged records are missing[^\n]+\n$/;
    const expectMarks = async (): Promise<void> => {
      for (const words of [['balances'], ['history'], ['export'], ['export', `${home}.jsonl`]]) {
        expect((await say(...words)).err).toMatch(warning);
        const { code, out } = await say(...words, 'json');
        expect([code, JSON.parse(out)]).toMatchObject([0, { ok: true, loss: { records: 4 } }]);
      }
      expect((await say('balances', 'csv')).out).toMatch(/\nrecords_missing: [^,]+,,,,\r\n$/);
      expect((await say('history', 'file', `${home}.csv`)).err).toMatch(warning);
      expect(readFileSync(`${home}.csv`, 'utf8')).toContain('the store lacks 4 records');
    };
    await expectMarks();
    const daemon = await startHere(home);
    try {
      await expectMarks();
      const scene = await sceneOf((await readControl(homeAt(home).controlPath))!, {});
      expect(JSON.stringify(scene)).toContain('has lost 4 records, so the balances');
      await say('claim', 'anyway');
      const { out, err } = await say('balances', 'json');
      expect([Object.keys(JSON.parse(out) as object), err]).toEqual([['ok', 'result'], '']);
    } finally {
      await daemon.stop();
    }
  });
});

it.each(['.log', '.ldb'])(
  'a changed byte in a file %s is reported, or costs nothing',
  async (ending) => {
    expect(await changeBytes(ending, 6)).toEqual([]);
  },
);
