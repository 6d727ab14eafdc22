/**
 * Old and new nodes as people run them: real processes, links over QUIC on loopback, found by their addresses.
 * Two run today's program and two the released one, with its own binding.
 * Each is asked by the command line that belongs to it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { cleanUp, until } from '#test/support/command.ts';
import {
  ask,
  blameBy,
  councilOf,
  createMembers,
  fingerprintOf,
  found,
  linked,
  ours,
  proposeGrant,
  released,
  start,
  stop,
  type,
  vote,
  type Member,
  type Program,
} from '#test/support/processes.ts';
import { installBinding } from './binding.ts';
import { signersOfSteps } from './ordering-steps.ts';

let members: Member[] = [];

/** What must be alike: records, balances, and how many certificates are accepted. */
const booksOf = async (member: Member): Promise<string> => {
  const { accounts } = await ask<{ accounts: { did: string; balance: string }[] }>(
    member,
    'balances',
  );
  const { certified, accepted } = await councilOf(member);
  return JSON.stringify([
    await fingerprintOf(member, 'ledger:hours'),
    accounts.map(({ did, balance }) => `${did} ${balance}`),
    [certified, accepted],
  ]);
};

/** Waits until all have the same books with so many certificates; gives who blames anybody for anything. */
const blameOnceAgreed = async (certificates: number): Promise<readonly string[]> => {
  let books: readonly string[] = [];
  await until(
    () => `all to agree: ${books.join('\n')}`,
    async () => {
      books = await Promise.all(members.map(booksOf));
      const isAccepted = books[0]?.endsWith(`[${certificates},${certificates}]]`);
      return (isAccepted && new Set(books).size === 1) || undefined;
    },
  );
  return blameBy(members);
};

/** Starts a node again with another program, and lets it pay. */
const change = async (member: Member, program: Program): Promise<void> => {
  await stop(member);
  member.program = program;
  await start(member, members);
  await linked(members);
  await ask(member, 'pay cara 1 hours');
};

describe('two released nodes and two new nodes', () => {
  let theirs: Program;
  let binding: string;
  let [anna, ben, cara, dan, eva]: Member[] = [];

  beforeAll(async () => {
    binding = await installBinding();
    theirs = await released();
    ({ anna, ben, cara, dan, eva } = await createMembers({
      anna: ours,
      ben: theirs,
      cara: ours,
      dan: theirs,
      eva: ours,
    }));
    members = [anna, ben, cara, dan];
    // The old program founds it. Dan comes later, and may owe nothing at first.
    await found([ben, anna, cara], 'anna,ben');
    await ask(dan, 'join', join(ben.home, 'network.json'));
    for (const member of members) await start(member, members);
    await linked(members);
  });
  afterAll(cleanUp);

  it.runIf(process.platform === 'linux')('link, each with its own QUIC binding', () => {
    const hasOldBinding = ({ running }: Member) =>
      readFileSync(`/proc/${running!.process.child.pid}/maps`, 'utf8').includes(binding);
    expect(members.map(hasOldBinding)).toEqual([false, true, false, true]);
  });

  it('pay each other, also while one is cut off, and agree again', async () => {
    await ask(anna!, 'pay ben 3 hours');
    await ask(ben!, 'pay cara 2 hours');
    expect(await blameOnceAgreed(0)).toEqual([]);
    await ask(anna!, 'fault cut ben cara', dan!.did);
    await ask(anna!, 'pay cara 1 hours');
    await ask(cara!, 'pay anna 4 hours');
    await ask(ben!, 'pay anna 5 hours');
    await ask(anna!, 'fault heal');
    expect(await blameOnceAgreed(0)).toEqual([]);
  });

  it('admit a newcomer by a certificate that both kinds voted for', async () => {
    await vote(ben!, await proposeGrant(anna!, dan!));
    expect(await blameOnceAgreed(1)).toEqual([]);
    await ask(dan!, 'pay anna 6 hours');
    expect(await blameOnceAgreed(1)).toEqual([]);
    const both = [anna!.did, ben!.did].sort();
    const lines = (await type(anna!, 'export')).out.trim().split('\n');
    expect(signersOfSteps(lines, 1)).toMatchObject({ prevote: both, precommit: both });
  });

  it('are restarted, put back and updated, and go on', async () => {
    for (const [member, program] of [
      [anna!, theirs],
      [ben!, ours],
      [anna!, ours],
    ] as const) {
      await change(member, program);
      expect(await blameOnceAgreed(1)).toEqual([]);
    }
  });

  it('accept a certificate that the updated stewards have ordered', async () => {
    await vote(anna!, await proposeGrant(ben!, eva!));
    expect(await blameOnceAgreed(2)).toEqual([]);
    expect(await councilOf(dan!)).toMatchObject({ open: [], evidence: [] });
  });

  it('go on when a steward who has ordered is put back', async () => {
    await change(ben!, theirs);
    expect(await blameOnceAgreed(2)).toEqual([]);
  });
});
