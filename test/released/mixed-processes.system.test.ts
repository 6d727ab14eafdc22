/**
 * Old and new nodes as people run them: real processes, links over QUIC on loopback, found by their addresses.
 * Two run today's program and two a released one. Each is asked by the command line that belongs to it.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  cleanUp,
  inProcessOf,
  launch,
  MAIN,
  resultOf,
  temporary,
  until,
  within,
  type Started,
} from '#test/support/command.ts';
import { REFUSALS } from '#test/support/mixed.ts';
import { releasedWords, VERSIONS } from '#test/support/released.ts';
import { releasedCommands, today, type Commands } from '#test/support/released-commands.ts';

interface Program {
  readonly commands: Commands;
  /** The words after which `node` runs it. */
  readonly words: readonly string[];
}

interface Member {
  readonly name: string;
  readonly home: string;
  did: string;
  program: Program;
  running?: { readonly process: Started; readonly address: string };
}

const ours: Program = { commands: today, words: MAIN };

/** The network of the release that is being tested. */
let members: Member[] = [];

const ask = async <Result = unknown>(
  { program, home }: Member,
  words: string,
  ...more: readonly string[]
): Promise<Result> => {
  const typed = [...words.split(' '), ...more, 'json', 'data', home];
  return resultOf<Result>(await inProcessOf(program.commands)(...typed));
};

const run = async (member: Member): Promise<void> => {
  const peers = members.flatMap(({ running }) => (running ? [running.address] : []));
  const words = [
    'alone',
    'host',
    '127.0.0.1',
    ...(peers.length > 0 ? ['peers', peers.join()] : []),
  ];
  const typed = [...member.program.words, 'node', 'start', 'json', 'data', member.home, ...words];
  const process = launch(globalThis.process.execPath, typed);
  const [, address = ''] = await process.said(/"address":"([^"]+)"/);
  member.running = { process, address };
};

const end = async (member: Member): Promise<void> => {
  const { child, ended } = member.running!.process;
  child.kill('SIGTERM');
  expect(await within(`the end of ${member.name}`, ended)).toMatchObject({ code: 0 });
  delete member.running;
};

const linked = (): Promise<true> =>
  until('everybody to have three links', async () => {
    const peers = await Promise.all(members.map((each) => ask<readonly unknown[]>(each, 'peers')));
    return peers.every(({ length }) => length === 3) || undefined;
  });

/** What must be alike: records, balances, and how many certificates are accepted. */
const booksOf = async (member: Member): Promise<string> => {
  const topics = await ask<readonly { topic: string; fingerprint: string }[]>(member, 'topics');
  const { accounts } = await ask<{ accounts: { did: string; balance: string }[] }>(
    member,
    'balances',
  );
  const { certified, accepted } = await ask<{ certified: number; accepted: number }>(member, 'consensus status'); // prettier-ignore
  return JSON.stringify([
    topics.find(({ topic }) => topic === 'ledger:hours')?.fingerprint,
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
  const blame = members.map(async (member) => {
    const { counters } = await ask<{ counters: object }>(member, 'status');
    const peers = await ask<readonly { name: string; conduct: { value: number } }[]>(member, 'peers'); // prettier-ignore
    return [
      ...Object.keys(counters).filter((event) => REFUSALS.has(event)),
      ...peers.filter(({ conduct }) => conduct.value < 1).map(({ name }) => `conduct of ${name}`),
    ].map((what) => `${member.name}: ${what}`);
  });
  return (await Promise.all(blame)).flat();
};

describe.each(VERSIONS)('two nodes of %s and two new nodes', (version) => {
  let theirs: Program;
  let [anna, ben, cara, dan]: Member[] = [];

  beforeAll(async () => {
    theirs = { commands: await releasedCommands(version), words: await releasedWords(version) };
    const root = temporary();
    members = [];
    for (const [name, program] of Object.entries({
      anna: ours,
      ben: theirs,
      cara: ours,
      dan: theirs,
    })) {
      const member: Member = { name, program, home: join(root, name), did: '' };
      member.did = (await ask<{ did: string }>(member, 'init')).did;
      members.push(member);
    }
    [anna, ben, cara, dan] = members;
    // The old program founds it. Dan comes later, and may owe nothing at first.
    const names = `anna=${anna!.did},cara=${cara!.did}`;
    await ask(ben!, 'init network coop name ben stewards anna,ben members', names);
    for (const member of [anna!, cara!, dan!]) {
      await ask(member, 'join', join(ben!.home, 'network.json'));
    }
    for (const member of members) await run(member);
    await linked();
  });
  afterAll(cleanUp);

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
    const { id } = await ask<{ id: string }>(anna!, 'consensus propose grant', dan!.did);
    await until('the proposal to reach ben', async () => {
      const { open } = await ask<{ open: readonly { id: string }[] }>(ben!, 'consensus status');
      return open.some((each) => each.id === id) || undefined;
    });
    await ask(ben!, 'consensus vote', id);
    expect(await blameOnceAgreed(1)).toEqual([]);
    await ask(dan!, 'pay anna 6 hours');
    expect(await blameOnceAgreed(1)).toEqual([]);
  });

  it('are restarted, updated and put back, and go on', async () => {
    // Anna goes back to the release and upgrades again. Ben upgrades and goes back.
    for (const member of [anna!, ben!, anna!, ben!]) {
      await end(member);
      member.program = member.program === ours ? theirs : ours;
      await run(member);
      await linked();
      await ask(member, 'pay cara 1 hours');
      expect(await blameOnceAgreed(1)).toEqual([]);
    }
  });
});
