/**
 * Worked examples of the manual: commands are run in this process, and their output becomes a block of a page. Ids,
 * keys, dates and directories differ in each run, so the block has fixed ones in their place.
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { readSettings } from '#reference/config.ts';
import { startDaemon, type Daemon } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { cleanUp, inProcess, resultOf, temporary, until, type Ran } from '#test/support/command.ts';
import { quoted } from '#reference/terminal/text.ts';

const NAMES = ['alice', 'bob', 'charlie'] as const;
type Name = (typeof NAMES)[number];

/** The fixed ids. They are sorted, because some commands print ids in ascending order. */
const IDS = Array.from({ length: 4 }, (_, index) =>
  createHash('sha256').update(`example ${index}`).digest('hex'),
).sort();

/** The words of a command line, as a shell splits them. */
const wordsIn = (command: string): string[] =>
  [...command.matchAll(/"(.*?)"|\S+/g)].map(([word, inQuotes]) => inQuotes ?? word);

/** The first id in a text. */
export const idIn = (text: string): string => /\b[0-9a-f]{16}/.exec(text)![0];

/** Starts a node in this process, on the loopback interface and without mDNS. */
export const startHere = (directory: string, peers: readonly Daemon[] = []): Promise<Daemon> =>
  startDaemon({
    home: homeAt(directory),
    layers: referenceLayers,
    settings: readSettings(),
    listen: '127.0.0.1:0',
    peers: peers.map(({ address }) => ({ address, did: undefined })),
    multicast: undefined,
    logLevel: 'error',
  });

export interface Cooperative {
  readonly dids: { readonly [Who in Name]: string };
  /** Runs a command for a member. */
  run(who: Name, command: string): Promise<Ran>;
  /** Runs a command that must succeed, and returns its output. */
  must(who: Name, command: string): Promise<string>;
  /** Runs a command that must end with this exit code, and adds it to the block. Gives its output. */
  show(who: Name, command: string, code?: number): Promise<string>;
  /** Everything that was shown since the last call, as an indented block. */
  block(): string;
  /** Gives the records of one stopped node to another. */
  carry(from: Name, to: Name): Promise<void>;
  /** Starts a node. It dials those that run already. */
  start(who: Name): Promise<Daemon>;
  /** Stops all nodes, and removes their directories. */
  close(): Promise<void>;
}

/** Alice founds a cooperative with Bob and Charlie. Their DIDs have the order of their names, as lists show them. */
export const found = async (stewards = 'alice'): Promise<Cooperative> => {
  const made: { did: string; directory: string }[] = [];
  for (const directory of NAMES.map(() => temporary())) {
    const { did } = resultOf<{ did: string }>(await inProcess('init', 'data', directory, 'json'));
    made.push({ did, directory });
  }
  made.sort((left, right) => (left.did < right.did ? -1 : 1));
  const of = (who: Name) => made[NAMES.indexOf(who)]!;
  const dids = { alice: of('alice').did, bob: of('bob').did, charlie: of('charlie').did };
  const daemons: Daemon[] = [];
  let shown = '';

  const run: Cooperative['run'] = (who, command) =>
    inProcess(...wordsIn(command), 'data', of(who).directory);

  const must = async (who: Name, command: string, expected = 0): Promise<string> => {
    // On a slow machine, a steward may be asked before its peer has answered.
    const { code, out, err } = await until(command, async () => {
      const ran = await run(who, command);
      return ran.err.startsWith('council_unheard') ? undefined : ran;
    });
    if (code !== expected) throw new Error(`${command} ended with ${code}: ${out}${err}`);
    return out + err;
  };

  const members = `bob=${dids.bob},charlie=${dids.charlie}`;
  await must(
    'alice',
    `init network corner-coop name alice members ${members} stewards ${stewards}`,
  );
  await must('bob', `join "${join(of('alice').directory, 'network.json')}"`);

  return {
    dids,
    run,
    must,
    async show(who, command, code) {
      const out = await must(who, command, code);
      shown += `$ npm run node ${command} data ./${who}\n${out}`;
      return out;
    },
    block() {
      const seen: string[] = [];
      const fixed = (id: string): string => {
        if (!seen.includes(id.slice(0, 8))) seen.push(id.slice(0, 8));
        return IDS[seen.indexOf(id.slice(0, 8))]!.slice(0, id.length);
      };
      const text = NAMES.reduce(
        (all, who) =>
          all
            .replaceAll(quoted(of(who).directory), `./${who}`)
            .replaceAll(of(who).directory, `./${who}`),
        shown.trimEnd(),
      );
      shown = '';
      return text
        .replaceAll(/did:key:\w+/g, 'did:key:z6Mk...')
        .replaceAll(/\b[0-9a-f]{8,64}\b/g, fixed)
        .replaceAll(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g, '2026-05-04 09:30:00')
        .replaceAll(/until \d{4}-\d\d-\d\d/g, 'until 2027-05-04')
        .replaceAll(/^(?=.)/gm, '    ');
    },
    async carry(from, to) {
      const file = join(temporary(), 'books');
      await must(from, `export "${file}"`);
      await must(to, `import "${file}"`);
    },
    async start(who) {
      const daemon = await startHere(of(who).directory, daemons);
      daemons.push(daemon);
      return daemon;
    },
    async close() {
      await Promise.all(daemons.map((daemon) => daemon.stop()));
      cleanUp();
    },
  };
};

/** A text with each run of white space as one space, so that a sentence can be found wherever its lines break. */
export const inOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** A formula of a page, such as `floor(n / 2)`, as a function of the named numbers. */
export const formulaOf = (text: string, ...names: readonly string[]) =>
  runInNewContext(`(${names.join()}) => ${text}`, {
    min: Math.min,
    max: Math.max,
    floor: Math.floor,
  }) as (...values: readonly number[]) => number;
