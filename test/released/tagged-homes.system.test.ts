/** In the homes of 80a13833, Bob has paid a list whose lines have tags, and Alice has withdrawn a proposal. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { inProcess, resultOf, temporary } from '#test/support/command.ts';
import { ownedHome, releasedHomes, stoppedAtMs } from '#test/support/released-commands.ts';

const VERSION = '80a13833';
const LINES = 40;

const type = (home: string, ...words: readonly string[]) =>
  inProcess(...words, 'json', 'data', home);
const ask = async (home: string, ...words: readonly string[]) =>
  resultOf(await type(home, ...words));

beforeEach(() => void vi.setSystemTime(stoppedAtMs(VERSION)));
afterEach(() => void vi.useRealTimers());

describe(`the list that ${VERSION} has paid`, () => {
  let bob: string;
  let list: string;
  const pay = async (...words: readonly string[]): Promise<unknown> => {
    const { code, out } = await type(bob, 'pay', 'from', list, ...words);
    return { ...JSON.parse(out), code };
  };
  beforeEach(async () => {
    // The payments are then more than 12 hours old.
    vi.useRealTimers();
    bob = await ownedHome(VERSION, 'bob');
    list = join(bob, '../list.csv');
  });

  it('is not paid twice, and an added line is paid', async () => {
    const before = await ask(bob, 'balances');
    expect(await pay('as-paid', 'all')).toMatchObject({
      code: 0,
      result: { ids: [], skipped: LINES },
    });
    expect(await ask(bob, 'balances')).toEqual(before);

    // The second line repeats a paid one, and one payment covers only one line.
    appendFileSync(list, 'alice,0.01,egg 41,2026-12-30\nalice,0.01,egg 1,2026-12-30\n');
    const ids = [expect.any(String), expect.any(String)];
    expect(await pay('as-paid', 'all')).toMatchObject({ code: 0, result: { ids, skipped: LINES } });
  });

  it('has tags that tell equal lines from one with another date', async () => {
    writeFileSync(list, readFileSync(list, 'utf8').replace('2026-12-30', '2026-12-31'));
    const doubts = Array.from({ length: LINES }, (_, at) => ({
      earlier: [{ differs: at === 0 ? 'columns' : null }],
    }));
    expect(await pay()).toMatchObject({ code: 1, status: 'list_doubtful', doubts });
  });
});

describe(`the proposal that was withdrawn in ${VERSION}`, () => {
  const STATUS = {
    certified: 7,
    accepted: 7,
    open: [],
    withdrawn: [
      { id: '578616235db4c7f235865c01bb93673b2c5b1eeb64381623fb2468e3bba21852', by: 'alice' },
    ],
    // With version 2 of the ordering records, each steward has announced that it honours withdrawals.
    ordering: { mode: 'ordered', unannounced: [] },
    evidence: [],
  };

  it('stays withdrawn in the directory of another steward', async () => {
    const bob = join(releasedHomes(VERSION), 'bob');
    expect(await ask(bob, 'council', 'status')).toMatchObject(STATUS);
  });

  it('stays withdrawn after an import of the export', async () => {
    const [homes, home] = [releasedHomes(VERSION), temporary()];
    await ask(home, 'join', join(homes, 'alice/network.json'));
    await ask(home, 'import', join(homes, 'export.jsonl'));
    expect(await ask(home, 'council', 'status')).toMatchObject(STATUS);
  });

  it('stays withdrawn in the restored backup, which has all records', async () => {
    const [homes, home] = [releasedHomes(VERSION), join(temporary(), 'alice')];
    await ask(home, 'restore', join(homes, 'alice.backup'));
    expect(await ask(home, 'council', 'status')).toMatchObject(STATUS);
    const { out } = await inProcess('export', 'data', home);
    expect(out).toBe(readFileSync(join(homes, 'export.jsonl'), 'utf8'));
  });
});
