/** Compares what this kit and a release find in a data directory of that release. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { inProcess, inProcessOf, resultOf } from '#test/support/command.ts';
import type { CouncilStatus } from '#test/support/processes.ts';
import { RELEASED, upTo, type Version } from '#test/support/released.ts';
import {
  ownedHome,
  releasedCommands,
  runIn,
  stoppedAtMs,
  today,
} from '#test/support/released-commands.ts';

export const MEMBERS = ['alice', 'bob', 'charlie'];

/**
 * These directories are further samples, with the same thousands of entries as Alice's. For each commit,
 * `ordered-homes.system.test.ts` opens them and lets them go on.
 */
export const NIGHTLY: { readonly [Each in Version]?: readonly string[] } = {
  '9d15d83': ['bob', 'charlie'],
};

/** Together they show everything that a home holds. A release is also asked those of earlier releases. */
const QUESTIONS = {
  '5a07bab': [
    'balances',
    'history alice',
    'history bob',
    'history charlie',
    'verify',
    'topics',
    'trust',
    'disputes',
    'ledger merge-report',
    'ledger conflicts',
    'quarantine list',
    'consensus status',
    'consensus verify',
    'snapshot verify',
  ],
  ca7307d: ['currencies', 'balances eur', 'history all currency eur', 'invitations'],
  '9d15d83': [],
  '80a13833': [],
  a9b2fc60: ['council waiting'],
};

/** The members whose notes in `garden:plans` are compared too. From 9d15d83 on, only Alice has opened that topic. */
const GARDENERS: { readonly [Each in Version]: readonly string[] } = {
  '5a07bab': [],
  ca7307d: ['alice', 'bob', 'charlie'],
  '9d15d83': ['alice'],
  '80a13833': ['alice'],
  a9b2fc60: ['alice'],
};

/** What a program answered, without the sentences in it: those may be written better. */
const factsOf = (answer: unknown) =>
  JSON.parse(JSON.stringify(answer), (name, value: unknown) =>
    name === 'reason' || name === 'gist' ? undefined : value,
  );

/** The balances in a data directory, sorted. */
export const balancesIn = async (home: string, run = inProcess): Promise<readonly string[]> => {
  const answer = await run('balances', 'json', 'data', home);
  const { accounts } = resultOf<{ readonly accounts: readonly { balance: string }[] }>(answer);
  return accounts.map(({ balance }) => balance).sort();
};

/** The balances that the release showed, sorted. */
export const balancesOf = (version: Version): readonly string[] =>
  readFileSync(join(RELEASED, version, 'balances.txt'), 'utf8')
    .match(/[+-]?\d+\.\d+/g)!
    .sort();

/** Expects that the directory of a member opens whole, goes on, and could go back to its release. */
export const expectUpgradable = async (version: Version, member: string): Promise<void> => {
  onTestFinished(() => void vi.useRealTimers());
  const balances = balancesOf(version);
  const released = await releasedCommands(version);
  const [home, untouched] = [await ownedHome(version, member), await ownedHome(version, member)];
  const ask = async <Result>(words: string): Promise<Result> =>
    resultOf(await inProcess(...words.split(' '), 'json', 'data', home));

  vi.setSystemTime(stoppedAtMs(version));
  const [ours, theirs] = [await runIn(today, home), await runIn(released, untouched)];
  expect(await balancesIn(home)).toEqual(balances);
  const notes = GARDENERS[version].includes(member) ? ['read garden:plans'] : [];
  for (const question of [...upTo(version, QUESTIONS), ...notes]) {
    const words = [...question.split(' '), 'json', 'data', untouched];
    const then = factsOf(resultOf(await inProcessOf(released)(...words)));
    const now = factsOf(await ask(question));
    if (question === 'disputes') {
      // The releases called a dispute open although its filer had given everything back.
      for (const [at, { gave, givenBack }] of now.entries()) {
        if (Number(gave) > 0 && givenBack === gave) then[at].state = 'settled';
      }
    }
    expect({ question, answer: now }).toMatchObject({ question, answer: then });
  }
  // Since the first release, an export has the council's records too, before those of the ledger.
  const [then, now] = [
    await inProcessOf(released)('export', 'data', untouched),
    await inProcess('export', 'data', home),
  ];
  expect(then.out).not.toBe('');
  expect(now.out.endsWith(then.out)).toBe(true);
  await theirs.stop();

  vi.useRealTimers();
  await ask(`pay ${MEMBERS.find((name) => name !== member)} 1 hours`);
  const { isSteward, stewards } = await ask<CouncilStatus>('consensus status');
  // One of several stewards waits for a peer after its start, and this node has none.
  if (isSteward && stewards.length > 1) await ask('claim anyway');
  if (isSteward) await ask('consensus propose checkpoint');
  const opened = await ask<readonly { readonly topic: string }[]>('topics');
  if (!opened.some(({ topic }) => topic === 'garden:plans')) await ask('open garden:plans');
  await ask('publish garden:plans carrots');
  expect(JSON.stringify(await ask('read garden:plans'))).toContain('carrots');
  await ours.stop();

  const after = await balancesIn(home);
  expect(after).not.toEqual(balances);
  expect(await balancesIn(home, inProcessOf(released))).toEqual(after);
  for (const run of [inProcess, inProcessOf(released)]) {
    expect(resultOf(await run('verify', 'json', 'data', home))).toMatchObject({ problems: [] });
  }
};
