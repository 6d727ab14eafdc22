/** A network of real processes on loopback. Each member runs today's program or the released one. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { COUNCIL_TOPIC, type CertificateFile } from '#contracts/certificates.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import {
  inProcessOf,
  launch,
  MAIN,
  resultOf,
  temporary,
  until,
  within,
  type Ran,
  type Started,
} from './command.ts';
import { REFUSALS } from './mixed.ts';
import { releasedCommands, today, type Commands } from './released-commands.ts';
import { releasedWords } from './released.ts';

export interface Program {
  readonly commands: Commands;
  /** The words after which `node` runs it. */
  readonly words: readonly string[];
}

export interface Member {
  readonly name: string;
  readonly home: string;
  did: string;
  program: Program;
  running?: { readonly process: Started; readonly address: string };
}

export const ours: Program = { commands: today, words: MAIN };

export const released = async (): Promise<Program> => ({
  commands: await releasedCommands(),
  words: await releasedWords(),
});

/** What a command prints for people. */
export const type = ({ program, home }: Member, words: string, ...more: string[]): Promise<Ran> =>
  inProcessOf(program.commands)(...words.split(' '), ...more, 'data', home);

/** The result of a command that must succeed. */
export const ask = async <Result = unknown>(
  member: Member,
  words: string,
  ...more: readonly string[]
): Promise<Result> => resultOf<Result>(await type(member, words, ...more, 'json'));

/** Gives each name a key in a directory of its own. */
export const createMembers = async <Name extends string>(programs: {
  readonly [Each in Name]: Program;
}): Promise<{ readonly [Each in Name]: Member }> => {
  const root = temporary();
  const members: { [name: string]: Member } = {};
  for (const [name, program] of Object.entries<Program>(programs)) {
    const member: Member = { name, program, home: join(root, name), did: '' };
    member.did = (await ask<{ did: string }>(member, 'init')).did;
    members[name] = member;
  }
  return members as { [Each in Name]: Member };
};

/** The first member founds a network, and the others join it. */
export const found = async (members: readonly Member[], stewards: string): Promise<void> => {
  const [founder, ...others] = members as [Member, ...Member[]];
  const names = others.map(({ name, did }) => `${name}=${did}`).join();
  await ask(founder, `init network coop name ${founder.name} stewards ${stewards} members`, names);
  for (const member of others) await ask(member, 'join', join(founder.home, 'network.json'));
};

/** Starts the node of a member. It dials those of `others` that run, and nobody finds it by mDNS. */
export const start = async (member: Member, others: readonly Member[]): Promise<void> => {
  const peers = others.flatMap(({ running }) => (running ? [running.address] : []));
  const process = launch(globalThis.process.execPath, [
    ...member.program.words,
    ...'node start json alone host 127.0.0.1 data'.split(' '),
    member.home,
    ...(peers.length > 0 ? ['peers', peers.join()] : []),
  ]);
  const [, address = ''] = await process.said(/"address":"([^"]+)"/);
  member.running = { process, address };
};

/** Resolves when the process has ended. */
export const stop = async (member: Member): Promise<void> => {
  const { child, ended } = member.running!.process;
  child.kill('SIGTERM');
  expect(await within(`the end of ${member.name}`, ended)).toMatchObject({ code: 0 });
  delete member.running;
};

/** Waits until each of these members has as many links as there are others. */
export const linked = (members: readonly Member[]): Promise<true> =>
  until(`${members.length} nodes to be linked`, async () => {
    const peers = await Promise.all(members.map((each) => ask<readonly unknown[]>(each, 'peers')));
    return peers.every(({ length }) => length === members.length - 1) || undefined;
  });

/** Equal for two members if they hold the same records of a topic. */
export const fingerprintOf = async (member: Member, topic: string): Promise<string | undefined> => {
  const topics = await ask<readonly { topic: string; fingerprint: string }[]>(member, 'topics');
  return topics.find((each) => each.topic === topic)?.fingerprint;
};

/** The refusals that these members have counted, and the peers whose conduct they have lowered. */
export const blameBy = async (members: readonly Member[]): Promise<readonly string[]> => {
  const blame = members.map(async (member) => {
    const { counters } = await ask<{ counters: object }>(member, 'status');
    const peers = await ask<readonly { name: string; conduct: { value: number } }[]>(
      member,
      'peers',
    );
    return [
      ...Object.keys(counters).filter((event) => REFUSALS.has(event)),
      ...peers.filter(({ conduct }) => conduct.value < 1).map(({ name }) => `conduct of ${name}`),
    ].map((what) => `${member.name}: ${what}`);
  });
  return (await Promise.all(blame)).flat();
};

export type CouncilStatus = ResultOf<'council.status'>;

export const councilOf = (member: Member): Promise<CouncilStatus> => ask(member, 'council status');

/** Waits until all these members hold the same records of the council, and each status passes the check. */
export const councilsAgree = (
  members: readonly Member[],
  check: (status: CouncilStatus) => boolean = () => true,
): Promise<true> => {
  let statuses: readonly CouncilStatus[] = [];
  const fingerprints = () => Promise.all(members.map((each) => fingerprintOf(each, COUNCIL_TOPIC)));
  return until(
    () => `${check.toString()}: ${JSON.stringify(statuses)}`,
    async () => {
      // The statuses are about these records only if nothing was signed in between.
      const before = await fingerprints();
      statuses = await Promise.all(members.map(councilOf));
      const isSame = new Set([...before, ...(await fingerprints())]).size === 1;
      return (isSame && statuses.every(check)) || undefined;
    },
  );
};

/** Proposes credit for a newcomer, and gives the id. After a start, a steward signs only when a peer has answered. */
export const proposeGrant = (steward: Member, { did }: Member): Promise<string> =>
  until(`${steward.name} to hear from a peer`, async () => {
    const ran = await type(steward, 'council propose grant', did, 'json');
    return `${ran.out}${ran.err}`.includes('council_unheard')
      ? undefined
      : resultOf<{ id: string }>(ran).id;
  });

/** Votes for a proposal as soon as it has arrived. */
export const vote = (steward: Member, id: string): Promise<unknown> =>
  until(`the proposal to reach ${steward.name}`, async () => {
    const ran = await type(steward, 'council vote', id, 'json');
    return /council_unheard|proposal_unknown/.test(`${ran.out}${ran.err}`)
      ? undefined
      : resultOf(ran);
  });

/** The accounts of the certified grants, in the order of the certificates. */
export const grantedAt = async (member: Member): Promise<readonly string[]> => {
  const file = join(temporary(), 'certificates.json');
  await ask(member, 'council export', file);
  const { certificates } = JSON.parse(await readFile(file, 'utf8')) as CertificateFile;
  return certificates.flatMap(
    ({
      proposal: {
        body: { decision },
      },
    }) => (decision.kind === 'grant' ? decision.grants.map(({ account }) => account) : []),
  );
};

/** Cuts all links between two groups. */
export const cut = async (left: readonly Member[], right: readonly Member[]): Promise<void> => {
  for (const member of left) await ask(member, 'fault cut', ...right.map(({ did }) => did));
  await linked(left);
  await linked(right);
};
