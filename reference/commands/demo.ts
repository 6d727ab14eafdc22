/**
 * `npm run demo`: runs three nodes in three processes, which keep one ledger over real QUIC. With `webtransport`, and
 * on a computer without QUIC, they use WebTransport.
 *
 * The demo prints each step as it happens: the nodes find each other and trade; one is cut off and both sides keep
 * trading; the partition heals; one is killed and restarts from its store. Every wait has a deadline, whose error names
 * what was awaited. The demo stops its processes and removes its files, however it ends.
 */
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { dataWords } from '#reference/daemon/home/home.ts';
import { pageOf } from '#reference/daemon/serving/client.ts';
import type { TransportKind } from '#reference/daemon/transports.ts';
import { openInBrowser } from '#reference/picture/show.ts';
import { discardFolder } from '#start/busy-files.mjs';
import { createActor, type Actor } from './node-process.ts';
import { controlsOf, startDemoPage } from './demo-page.ts';
import { EXIT, reportFailure } from '../terminal/exit.ts';
import {
  addressOf,
  agree,
  allLinked,
  balancesOf,
  chooseTransport,
  createTeller,
  foundTogether,
  introduce,
  pad,
  pay,
  tellOfDeliveries,
  type LocalCluster,
} from './local-cluster.ts';
import { commandsHere } from '../terminal/commands-here.ts';
import { printLine } from '../terminal/print.ts';
import { describeWords, readWords, type OptionSpec } from '../terminal/words.ts';

/** The options of the command. */
export const optionSpec: OptionSpec = {
  webtransport: { summary: 'the nodes connect over WebTransport instead of QUIC' },
  stay: { summary: 'keeps the three running until Ctrl-C, and opens their live page' },
};

/** The last lines of `npm start`, which is the first command of a newcomer. */
const NEXT = `
Read the chapter "The Kit Itself":
modules/01-environment.md
Type: npm run lab 00`;

/** mDNS answers within milliseconds where multicast works. After this time, the demo gives the nodes the addresses. */
const MULTICAST_MS = 1_500;

interface Cast extends LocalCluster {
  readonly alice: Actor;
  readonly bob: Actor;
  readonly charlie: Actor;
}

/**
 * Waits until all nodes are connected to each other. They use mDNS if the machine has multicast, and are otherwise
 * given each other's addresses.
 */
const findEachOther = async ({ actors }: LocalCluster): Promise<'mDNS' | 'addresses'> => {
  try {
    await allLinked(actors, MULTICAST_MS);
    return 'mDNS';
  } catch (error) {
    if (!(error instanceof Fault && error.code === 'deadline_exceeded')) throw error;
  }
  await introduce(actors);
  return 'addresses';
};

const firstAct = async (stage: Cast): Promise<void> => {
  const { alice, bob, charlie, actors, say } = stage;
  await Promise.all(actors.map((actor) => actor.start()));
  for (const actor of actors) {
    say(`${pad(actor.name)} runs as process ${actor.pid}, listens at ${await addressOf(actor)}`);
  }
  say(
    (await findEachOther(stage)) === 'mDNS'
      ? `they found each other by mDNS and connected over ${alice.transport}`
      : `no answer by mDNS: they were given addresses, and connected over ${alice.transport}`,
  );
  await pay(stage, bob, alice, '10');
  await pay(stage, charlie, bob, '5');
  await pay(stage, alice, charlie, '3');
  await agree(stage, { alice: '+7.00', bob: '-5.00', charlie: '-2.00', sum: '0.00' });
};

const secondAct = async (stage: Cast): Promise<void> => {
  const { alice, bob, charlie, say } = stage;
  say(chalk.bold('network partition: charlie is cut off, and both sides keep paying'));
  await charlie.ask('network.fault', { cut: ['alice', 'bob'] });
  await pay(stage, alice, bob, '2');
  await pay(stage, charlie, alice, '1');
  const here = await balancesOf(alice);
  const there = await balancesOf(charlie);
  say(
    `charlie's balance is ${here['charlie']} on alice's node, but ${there['charlie']} on his own`,
  );
  await charlie.ask('network.fault', { heal: true });
  say('the partition ends: the nodes can reach each other again');
  await agree(stage, { alice: '+6.00', bob: '-3.00', charlie: '-3.00', sum: '0.00' });
};

const thirdAct = async (stage: Cast): Promise<void> => {
  const { alice, bob, charlie, actors, say } = stage;
  await bob.kill();
  say(chalk.bold('bob is killed with SIGKILL; the others keep running'));
  await pay(stage, alice, charlie, '4');
  await bob.start();
  say(`${pad(bob.name)} restarts as process ${bob.pid}, with the data on his disk`);
  await findEachOther(stage);
  await agree(stage, { alice: '+2.00', bob: '-3.00', charlie: '+1.00', sum: '0.00' });
  for (const actor of actors) await actor.ask('ledger.verify');
  say('each node has verified its stored records again: no errors');
};

/** Prints how to look at the three, opens the page with all of them, and waits for Ctrl-C. */
const epilogue = async (
  { actors, charlie, say }: Cast,
  interrupted: Promise<void>,
): Promise<void> => {
  const tell = (line: string): void => console.log(commandsHere(`         ${line}`));
  const controls = await controlsOf(actors);
  const page = await startDemoPage(controls);
  say('the nodes keep running until Ctrl-C; in another terminal:');
  for (const { home } of actors) tell(`npm run node balances${dataWords(home)}`);
  tell(`npm run node fault cut alice bob${dataWords(charlie.home)}`);
  tell(`npm run node fault heal${dataWords(charlie.home)}`);
  say('and live, in a browser on this machine:');
  for (const [name, control] of controls) tell(`${pageOf(control)}   # ${name}`);
  say(chalk.bold('all three on one page, where you can pay and cut the network:'));
  tell(pageOf(page));
  await openInBrowser(pageOf(page));
  await interrupted;
  await page.close();
};

/** Makes three keys, one genesis (founding document) that names them, and a data directory for each. */
const rehearse = async (
  directory: string,
  transport: TransportKind,
  say: LocalCluster['say'],
): Promise<Cast> => {
  const heard = tellOfDeliveries(say);
  const make = (name: string): Promise<Actor> =>
    createActor({ name, directory: join(directory, name), transport, heard });
  const [alice, bob, charlie] = [await make('alice'), await make('bob'), await make('charlie')];
  const actors = [alice, bob, charlie];
  await foundTogether(actors, 'the corner cooperative');
  return { alice, bob, charlie, actors, say };
};

const play = async (stage: Cast): Promise<void> => {
  await firstAct(stage);
  await secondAct(stage);
  await thirdAct(stage);
};

const help = (): string =>
  [
    'npm run demo [OPTIONS]: three nodes in three processes make payments, lose connections and agree again.',
    '',
    ...describeWords(optionSpec),
    '',
    'Ends within seconds and removes its files. Exit code 0: every step succeeded.',
  ].join('\n');

/** Runs the command; gives its exit code. */
export const demo = async (typed: readonly string[]): Promise<number> => {
  if (typed[0] === 'help') {
    console.log(commandsHere(help()));
    return EXIT.ok;
  }
  const args = readWords(typed, optionSpec, 0);
  const say = createTeller();
  let signalled = false;
  const interrupted = new Promise<void>((resolve) => {
    const onSignal = (): void => {
      signalled = true;
      resolve();
    };
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, onSignal);
  });
  const directory = await mkdtemp(join(tmpdir(), 'murmuration-demo-'));

  let actors: readonly Actor[] = [];
  try {
    const wanted = args.values.has('webtransport') ? 'webtransport' : 'quic';
    const cast = await rehearse(directory, await chooseTransport(printLine, wanted), say);
    actors = cast.actors;
    say('starting three nodes, whose owners pay each other in hours of work');
    const told = play(cast).then(() => true);
    told.catch(() => {}); // An error after an interruption does not matter.
    if (!(await Promise.race([told, interrupted.then(() => false)]))) {
      say('interrupted');
      return EXIT.interrupted;
    }
    if (args.values.has('stay')) await epilogue(cast, interrupted);
    say(chalk.green.bold('done: no payment was lost or counted twice, without a central server'));
    if (process.env['npm_lifecycle_event'] === 'start') console.log(commandsHere(NEXT));
    return EXIT.ok;
  } catch (error) {
    if (signalled) return EXIT.interrupted;
    const code = reportFailure(error, false);
    for (const { name, lastWords } of actors) {
      for (const line of lastWords()) console.error(chalk.dim(`${pad(name)} ${line}`));
    }
    return code;
  } finally {
    await Promise.all(actors.map((actor) => actor.stop()));
    discardFolder(directory);
  }
};
