/** The data directories and the export of each release open whole, and go on. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { inProcess, inProcessOf, resultOf, temporary } from '#test/support/command.ts';
import type { CouncilStatus } from '#test/support/processes.ts';
import {
  ownedHome,
  releasedCommands,
  releasedHomes,
  runIn,
  stoppedAtMs,
  today,
} from '#test/support/released-commands.ts';
import {
  RELEASE,
  RELEASED,
  releasesWith,
  storedJson,
  VERSIONS,
  type Version,
} from '#test/support/released.ts';
import { itSampled } from '#test/support/variants.ts';
import { expectAnswers, MEMBERS, type RecordedHomes } from './home-answers.ts';

/** The balances in a data directory, sorted. */
const balancesIn = async (home: string, run = inProcess): Promise<readonly string[]> => {
  const answer = await run('balances', 'json', 'data', home);
  const { accounts } = resultOf<{ readonly accounts: readonly { balance: string }[] }>(answer);
  return accounts.map(({ balance }) => balance).sort();
};

/** The balances that the release showed, sorted. */
const balancesOf = (version: Version): readonly string[] =>
  readFileSync(join(RELEASED, version, 'balances.txt'), 'utf8')
    .match(/[+-]?\d+\.\d+/g)!
    .sort();

afterEach(() => void vi.useRealTimers());

describe.each(VERSIONS)('homes of %s', (version) => {
  const balances = balancesOf(version);
  /** Each of these directories has the same thousands of entries. */
  const isLarge = releasesWith('homes.tar.br').includes(version);
  const isInSample = (member: string): boolean => member === 'alice' || !isLarge;

  itSampled(MEMBERS, isInSample)('%s opens whole, and goes on', async (member) => {
    const home = await ownedHome(version, member);
    const ask = async <Result>(words: string): Promise<Result> =>
      resultOf(await inProcess(...words.split(' '), 'json', 'data', home));

    vi.setSystemTime(stoppedAtMs(version));
    const daemon = await runIn(today, home);
    expect(await balancesIn(home)).toEqual(balances);
    await expectAnswers(home, storedJson<RecordedHomes>(version, 'homes.json.gz')[member]!);

    vi.useRealTimers();
    await ask(`pay ${MEMBERS.find((name) => name !== member)} 1 hours`);
    const { isSteward, stewards } = await ask<CouncilStatus>('council status');
    // One of several stewards waits for a peer after its start, and this node has none.
    if (isSteward && stewards.length > 1) await ask('claim anyway');
    if (isSteward) await ask('council propose checkpoint');
    const opened = await ask<readonly { readonly topic: string }[]>('topics');
    if (!opened.some(({ topic }) => topic === 'garden:plans')) await ask('open garden:plans');
    await ask('publish garden:plans carrots');
    expect(JSON.stringify(await ask('read garden:plans'))).toContain('carrots');
    await daemon.stop();

    const after = await balancesIn(home);
    expect(after).not.toEqual(balances);
    // An operator can go back to the release.
    const back = version === RELEASE ? [inProcessOf(await releasedCommands())] : [];
    for (const run of [inProcess, ...back]) {
      expect(await balancesIn(home, run)).toEqual(after);
      expect(resultOf(await run('verify', 'json', 'data', home))).toMatchObject({ problems: [] });
    }
  });

  it('are imported from an export into a fresh one, with the same balances', async () => {
    const [homes, fresh] = [releasedHomes(version), temporary()];
    const network = join(homes, 'alice/network.json');
    resultOf(await inProcess('join', network, 'json', 'data', fresh));
    resultOf(await inProcess('import', join(homes, 'export.jsonl'), 'json', 'data', fresh));
    expect(await balancesIn(fresh)).toEqual(balances);
  });
});
