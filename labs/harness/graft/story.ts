/**
 * Defines stories: the scripted scenarios in which `npm run lab NN graft` runs a learner's layer on real nodes.
 *
 * In the default story, three nodes connect and make payments. One is cut off, both sides keep paying, and the
 * partition heals. Then that node is killed, and restarts from its store. If the nodes do not agree, `whoLacksWhat`
 * lists the entries that each one lacks.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import type { Json } from '#contracts/identifiers.ts';
import { withinTime, type Actor } from '#reference/commands/node-process.ts';
import type { Parts, Place } from '#checkpoint';
import {
  addressOf,
  agree,
  balancesOf,
  introduce,
  pad,
  pay,
  type LocalCluster,
} from '#reference/commands/local-cluster.ts';
import type { TransportKind } from '#reference/daemon/transports.ts';
import type { Tap } from './tap.ts';

export interface Cast extends LocalCluster {
  readonly yours: Actor;
  readonly ann: Actor;
  readonly ben: Actor;
  /** The nodes that run the learner's layers: `yours`, or all three. */
  readonly grafted: readonly Actor[];
  /** The numbers of the labs whose layers those nodes run. */
  readonly labs: readonly string[];
  /** The checks of this story's lab that the learner's code is known to fail. */
  readonly failing: readonly string[];
  /** The members of the cooperative whose nodes are not started. */
  readonly absent: readonly Actor[];
}

/** A scenario for three real nodes, with its options. */
export interface Story {
  /**
   * Whether all three nodes run the learner's layers, or a list of the layers that all three run. This is for a rule
   * that a whole network must share.
   */
  readonly everywhere?: boolean | readonly string[];
  /** Names of further members. They have keys, and no node. */
  readonly absent?: readonly string[];
  /** Whether the nodes find each other by mDNS on loopback, so that they need not be given addresses. */
  readonly multicast?: boolean;
  /** Whether to omit the line that is printed when a node delivers another node's record. */
  readonly quiet?: boolean;
  /** The default is QUIC, if this computer supports it. */
  readonly transport?: TransportKind;
  /** Creates the story's part inside the node `yours`. It is called in that process, before the node starts. */
  readonly createTap?: () => Tap;
  /** Runs the story. Rejects with a `LayerFault`, or with a `Fault` if something did not happen in time. */
  tell(cast: Cast): Promise<void>;
}

/** A story has seen the learner's code give a wrong result. */
export class LayerFault extends Fault {
  readonly expected: string;
  /** The learner's function to look at. */
  readonly place: Place;

  constructor(saw: string, expected: string, place: Place) {
    super('usage', saw);
    this.expected = expected;
    this.place = place;
  }
}

/**
 * A scenario that runs the learner's functions in one process, with many agents and without a node. It runs before the
 * nodes start. If the lab's layer is not part of a node, no nodes start.
 */
export interface SwarmStory {
  /** Runs the story, and prints its progress with `say`. Rejects with a `Fault` if a property does not hold. */
  tell(parts: Parts, say: (line: string) => void): Promise<void>;
}

/** The time limit for the nodes to agree. An entry that is pushed at once arrives within 100 ms. */
const AGREE_MS = 6_000;
/** The time limit for a node to report its entries. After that, it counts as not answering. */
const ANSWER_MS = 1_000;

/** All nodes start, and none knows the address of another. */
export const starting = async ({ actors, grafted, say }: Cast): Promise<void> => {
  await Promise.all(actors.map((actor) => actor.start()));
  for (const actor of actors) {
    const whose = grafted.includes(actor) ? 'your layer' : 'reference';
    say(`${pad(actor.name)} runs as process ${actor.pid} (${whose})`);
  }
};

/** Each node connects to the two others. */
export const connecting = async ({ yours, actors, say }: Cast): Promise<void> => {
  await introduce(actors);
  say(`the three nodes connect over ${yours.transport}`);
};

/** Starts and connects all nodes, and makes the first payments. Other stories may begin with this. */
export const finding = async (cast: Cast): Promise<void> => {
  const { yours, ann, ben, actors, grafted, say } = cast;
  await Promise.all(actors.map((actor) => actor.start()));
  for (const actor of actors) {
    const whose = grafted.includes(actor) ? 'your layer' : 'reference';
    const address = await addressOf(actor);
    say(`${pad(actor.name)} runs as process ${actor.pid} at ${address} (${whose})`);
  }
  await introduce(actors);
  say(`the three nodes connect over ${yours.transport}`);
  await pay(cast, ann, yours, '10');
  await pay(cast, ben, ann, '5');
  await pay(cast, yours, ben, '3');
  await agree(cast, { yours: '+7.00', ann: '-5.00', ben: '-2.00', sum: '0.00' }, AGREE_MS);
};

const cutting = async (cast: Cast): Promise<void> => {
  const { yours, ann, ben, say } = cast;
  say(chalk.bold('network partition: your node is cut off, and both sides keep paying'));
  await yours.ask('network.fault', { cut: ['ann', 'ben'] });
  await pay(cast, ann, ben, '2');
  await pay(cast, yours, ann, '1');
  const [here, there] = [await balancesOf(ann), await balancesOf(yours)];
  say(`your balance is ${here['yours']} on ann's node, but ${there['yours']} on your own`);
  await yours.ask('network.fault', { heal: true });
  say('the partition ends: the nodes can reach each other again');
  await agree(cast, { yours: '+6.00', ann: '-6.00', ben: '0.00', sum: '0.00' }, AGREE_MS);
};

const killing = async (cast: Cast): Promise<void> => {
  const { yours, ann, ben, actors, say } = cast;
  await yours.kill();
  say(chalk.bold('your node is killed with SIGKILL; the others keep running'));
  await pay(cast, ben, ann, '4');
  await yours.start();
  say(`${pad('yours')} restarts as process ${yours.pid}, with the data on its disk`);
  await introduce(actors);
  await agree(cast, { yours: '+6.00', ann: '-2.00', ben: '-4.00', sum: '0.00' }, AGREE_MS);
  for (const actor of actors) await actor.ask('ledger.verify');
  say('each node has verified its stored entries again: no errors');
};

/** The story of a lab that has none of its own. */
export const story: Story = {
  async tell(cast) {
    await finding(cast);
    await cutting(cast);
    await killing(cast);
  },
};

// --- What each node holds ---------------------------------------------------------------------------

interface Row {
  readonly author: string;
  readonly sequence: number;
}

/** Returns the entries that a node counts, by author and number, or undefined if the node does not answer. */
const heldBy = async (actor: Actor, names: readonly string[]): Promise<Set<string> | undefined> => {
  const histories = Promise.all(
    names.map((account) => actor.ask('ledger.history', { account })),
  ) as unknown as Promise<readonly { readonly entries: readonly Row[] }[]>;
  const found = await withinTime(actor.name, ANSWER_MS, histories).catch(() => undefined);
  if (!found) return undefined;
  const rows = found.flatMap(({ entries }) => entries);
  return new Set(rows.map(({ author, sequence }) => `${author}#${sequence}`));
};

const waitingOn = async (actor: Actor): Promise<number> => {
  const topics = withinTime(actor.name, ANSWER_MS, actor.ask('gossip.topics')).catch(() => []);
  const views = (await topics) as unknown as readonly { readonly waiting: Json }[];
  return views.reduce((sum, { waiting }) => sum + Number(waiting), 0);
};

/**
 * Lists the entries that each node lacks and another has, one line per node. If all nodes have the same entries, the
 * result is one line, or is empty if no node has any entry.
 */
export const whoLacksWhat = async ({ actors: all }: LocalCluster): Promise<string[]> => {
  // A story can end before it has started every node.
  const actors = all.filter(({ pid }) => pid !== undefined);
  if (actors.length === 0) return ['no node has started'];
  const names = actors.map(({ name }) => name);
  const held = await Promise.all(actors.map((actor) => heldBy(actor, names)));
  const everything = [...new Set(held.flatMap((each) => [...(each ?? [])]))].sort();
  if (everything.length === 0 && !held.includes(undefined)) return [];
  if (held.every((each) => each?.size === everything.length)) return ['all have the same entries'];
  return Promise.all(
    actors.map(async (actor, index) => {
      const mine = held[index];
      if (!mine) return `${pad(actor.name)} does not answer`;
      const lacking = everything.filter((entry) => !mine.has(entry));
      if (lacking.length === 0) return `${pad(actor.name)} lacks nothing`;
      const waiting = await waitingOn(actor);
      const more = waiting > 0 ? `, and has ${waiting} waiting for a parent` : '';
      return `${pad(actor.name)} lacks ${lacking.join(' ')}${more}`;
    }),
  );
};
