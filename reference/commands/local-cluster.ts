/**
 * A cluster of node processes on this computer: found a cooperative for them, link them, let them pay each other, and
 * wait until they agree. The demo uses it, and so do other scripted runs.
 */
import { copyFile } from 'node:fs/promises';
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import type { Json } from '#contracts/identifiers.ts';
import { foundNetwork } from '#reference/daemon/founding/found.ts';
import { publicKeyOf, writeNetwork } from '#reference/daemon/home/key-and-genesis.ts';
import type { TransportKind } from '#reference/daemon/transports.ts';
import { loadLevel } from '#reference/host/level-store.ts';
import { quicProblem } from '#reference/host/transport/quic/native.ts';
import { nodeName } from './node-name.ts';
import { within, type Actor } from './node-process.ts';
import { table } from '../terminal/text.ts';

/** The timeout for agreement over loopback. It has a wide margin: the measured time is below a second. */
const AGREE_MS = 10_000;

/** Balances by name, and their `sum`. */
export type Sums = { readonly [name: string]: string };

export interface LocalCluster {
  readonly actors: readonly Actor[];
  say(line: string): void;
}

/**
 * The transport for a cluster on this computer: the wanted one, or WebTransport if QUIC does not load, which is
 * reported through `tell`. Rejects with a Fault if the store does not load, because then no node can start.
 */
export const chooseTransport = async (
  tell: (message: string) => void,
  wanted: TransportKind = 'quic',
): Promise<TransportKind> => {
  await loadLevel();
  const problem = wanted === 'quic' ? quicProblem() : undefined;
  if (problem === undefined) return wanted;
  tell(`The nodes use WebTransport, because this computer has no QUIC. ${problem}`);
  return 'webtransport';
};

/** Makes a function that prints a line, with the seconds since this call in front. */
export const createTeller = (): LocalCluster['say'] => {
  const beganAt = performance.now();
  return (line) => {
    const seconds = (performance.now() - beganAt) / 1_000;
    console.log(`${seconds.toFixed(2).padStart(6)} s ${line}`);
  };
};

/** Makes the `heard` callback of `createActor`: it prints each entry that a node receives from another author. */
export const tellOfDeliveries =
  (say: LocalCluster['say']) =>
  (name: string, event: { readonly [name: string]: Json }): void => {
    if (event['event'] !== 'delivered' || event['author'] === name) return;
    const { author, sequence, status } = event;
    say(
      chalk.dim(
        `${pad(name)} receives ${nodeName(String(author))}'s entry #${String(sequence)}: ${String(status)}`,
      ),
    );
  };

/** Pads a node's name to the width of its column. */
export const pad = (name: string): string => nodeName(name).padEnd(9);

/** Writes one genesis (founding document) with all nodes into the data directory of each. The first is the founder. */
export const foundTogether = async (actors: readonly Actor[], title: string): Promise<void> => {
  const [founder, ...others] = actors as [Actor, ...Actor[]];
  const words = new Map([
    ['name', founder.name],
    ['members', others.map(({ name, did }) => `${name}=${did}`).join(',')],
  ]);
  await writeNetwork(founder.home, foundNetwork(founder.did, title, words, publicKeyOf));
  for (const { home } of others) await copyFile(founder.home.networkPath, home.networkPath);
};

export const balancesOf = async (actor: Actor): Promise<Sums> => {
  const { accounts, sum } = await actor.ask('ledger.balance');
  return { ...Object.fromEntries(accounts.map(({ name, balance }) => [name, balance])), sum };
};

/** Formats balances as in `alice +7.00, sum 0.00`. */
const sumsText = (sums: Sums): string =>
  Object.entries(sums)
    .map(([name, sum]) => `${name} ${sum}`)
    .join(', ');

const same = (left: Sums, right: Sums): boolean => {
  const names = new Set([...Object.keys(left), ...Object.keys(right)]);
  return [...names].every((name) => left[name] === right[name]);
};

/** `payer` pays `provider` for this number of hours of work. */
export const pay = async (
  { say }: LocalCluster,
  payer: Actor,
  provider: Actor,
  hours: string,
): Promise<void> => {
  await payer.ask('ledger.pay', { to: provider.name, amount: hours });
  say(
    `${pad(payer.name)} pays ${nodeName(provider.name)} ${hours} ${hours === '1' ? 'hour' : 'hours'}`,
  );
};

/** Waits until every node shows these balances, then prints them side by side. */
export const agree = async (
  { actors, say }: LocalCluster,
  expected: Sums,
  timeoutMs = AGREE_MS,
): Promise<void> => {
  const beganAt = performance.now();
  for (const actor of actors) {
    let seen: Sums = {};
    await within(
      `${nodeName(actor.name)} to show the balances ${sumsText(expected)}`,
      timeoutMs,
      async () => {
        seen = await balancesOf(actor);
        return same(seen, expected) ? seen : undefined;
      },
    ).catch((error: unknown) => {
      if (!(error instanceof Fault)) throw error;
      throw new Fault(error.code, `${error.message}; last seen: ${sumsText(seen)}`);
    });
  }
  const tookMs = performance.now() - beganAt;
  say(chalk.green(`all ${actors.length} agree on the balances (after ${Math.round(tookMs)} ms)`));
  const names = Object.keys(expected);
  const rows = await Promise.all(
    actors.map(async (actor) => {
      const sums = await balancesOf(actor);
      return [`on ${nodeName(actor.name)}`, ...names.map((name) => sums[name] ?? '')];
    }),
  );
  for (const line of table(['', ...names], rows)) console.log(`         ${line}`);
};

/** Waits until everybody is linked with everybody. */
export const allLinked = async (actors: readonly Actor[], timeoutMs = AGREE_MS): Promise<void> => {
  const others = actors.length - 1;
  for (const actor of actors) {
    await within(`${nodeName(actor.name)} to connect to ${others} peers`, timeoutMs, async () => {
      const peers = await actor.ask('network.peers');
      return peers.length >= others ? true : undefined;
    });
  }
};

/** Where a running node listens. */
export const addressOf = async (actor: Actor): Promise<string> =>
  (await actor.ask('network.status')).address!;

/** Gives each node the addresses of all others, and waits until all are connected. */
export const introduce = async (actors: readonly Actor[]): Promise<void> => {
  for (const actor of actors) {
    const address = await addressOf(actor);
    for (const other of actors) if (other !== actor) await other.ask('network.dial', { address });
  }
  await allLinked(actors);
};
