/**
 * The scenario of `npm run lab 08 graft`, which runs the learner's pull protocol in a real node, called `yours`. That
 * node lacks many entries in two different ways.
 *
 * First it is offline for a long time, and the version vectors show what it lacks. Then ann signs with one key on two
 * computers, the same number of entries on each. The learner's node has one branch, and ben has the other. Version
 * vectors cannot show that difference.
 */
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import type { SignedRecord } from '#contracts/records.ts';
import { within, type Actor } from '#reference/commands/node-process.ts';
import { pad } from '#reference/commands/local-cluster.ts';
import { nodeName } from '#reference/commands/node-name.ts';
import { readIdentity } from '#reference/daemon/home/key-and-genesis.ts';
import { readControl, readMetrics } from '#reference/daemon/serving/client.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import { counted } from '../harness/context/layout.ts';
import { finding, LayerFault, type Cast, type Story } from '../harness/graft/story.ts';
import { askTap } from '../harness/graft/tap.ts';
import type { Run } from './given.ts';
import { createTap, type Report } from './tap.ts';

const LACKING: Place = { file: 'clocks.ts', symbol: 'lacking' };
const FILL: Place = { file: 'filter.ts', symbol: 'fill' };

const PAYMENTS = 300;
const BRANCH = 60;
/** A pull takes some 100 ms, and a digest that starts it comes after 10 s at the latest. */
const AGREE_MS = 30_000;

/** `from` pays `to` one hour, `times` times. */
const payOften = async (from: Actor, to: Actor, times: number): Promise<void> => {
  for (let paid = 0; paid < times; paid++) {
    await from.ask('ledger.pay', { to: to.name, amount: '1' });
  }
};

interface Held {
  readonly records: number;
  readonly fingerprint: string;
}

const heldBy = async (actor: Actor): Promise<Held> => {
  const [ledger] = await actor.ask('gossip.topics');
  return ledger as unknown as Held;
};

/** Waits until all nodes have the same entries, and returns the number of entries. */
const sameOn = async (actors: readonly Actor[]): Promise<number> => {
  const names = actors.map(({ name }) => nodeName(name)).join(', ');
  return within(`${names} to have the same entries`, AGREE_MS, async () => {
    const [first, ...others] = await Promise.all(actors.map(heldBy));
    const isSame = others.every(({ fingerprint }) => fingerprint === first!.fingerprint);
    return isSame ? first!.records : undefined;
  });
};

const pullsOf = async (actor: Actor): Promise<number> => {
  const { counters } = await actor.ask('network.stats');
  return counters['icn_gossip_pull_requests_sent_total'] ?? 0;
};

/** The number of Bloom filters that a node has received. */
const filtersAt = async ({ home }: Actor): Promise<number> => {
  const text = await readMetrics((await readControl(home.controlPath))!);
  return Number(/^icn_gossip_bloom_fp_rate_count\S* (\d+)/m.exec(text)?.[1] ?? 0);
};

/** A wrong `lacking` can return hundreds of ranges. */
const RANGES_SHOWN = 3;

/** Formats ranges as in `ann 2..151, ben 2..151`. */
const rangesText = ({ actors }: Cast, runs: readonly Run[]): string => {
  const nameOf = (author: string): string => actors.find(({ did }) => did === author)?.name ?? author;
  const texts = runs.map(({ author, from, to }) => `${nameOf(author)} ${from}..${to}`).sort();
  const more = texts.length > RANGES_SHOWN ? ` and ${texts.length - RANGES_SHOWN} more` : '';
  return `${texts.slice(0, RANGES_SHOWN).join(', ')}${more}` || 'nothing';
};

/**
 * Prints the ranges that `lacking` has asked for, or throws if they are wrong. If the node runs the learner's gossip of
 * lab 07, it may not have called `lacking`.
 */
const tellRanges = async (cast: Cast): Promise<void> => {
  const { ranges } = await askTap<Report>(cast.yours);
  if (!ranges) return;
  const [asked, missing] = [rangesText(cast, ranges.asked), rangesText(cast, ranges.missing)];
  if (asked !== missing) {
    throw new LayerFault(`your node is back, and your code asks for ${asked}`, `${missing}, the entries that it lacks`, LACKING);
  }
  cast.say(`${pad('yours')} compares version vectors, and asks for ${asked}`);
};

/**
 * Prints the size of the filter that `fill` has made, if the node has called it. Throws if the filter has a false
 * negative.
 */
const tellFilter = async ({ yours, say }: Cast): Promise<void> => {
  const { filter } = await askTap<Report>(yours);
  if (!filter) return;
  const { ids, bits, found } = filter;
  if (found < ids) {
    const saw = `ben finds only ${found} of your ${ids} ids in your Bloom filter, so he sends entries that you have`;
    throw new LayerFault(saw, 'all of them, because a Bloom filter has no false negatives', FILL);
  }
  say(`${pad('yours')} puts its ${ids} ids into a Bloom filter of ${bits} bits`);
};

const away = async (cast: Cast): Promise<void> => {
  const { yours, ann, ben, actors, say } = cast;
  say(chalk.bold(`your node is offline; ann and ben sign ${PAYMENTS} entries`));
  await yours.ask('network.fault', { cut: ['ann', 'ben'] });
  await Promise.all([payOften(ann, ben, PAYMENTS / 2), payOften(ben, ann, PAYMENTS / 2)]);
  const before = await pullsOf(yours);
  await askTap(yours, 'forget');
  await yours.ask('network.fault', { heal: true });
  let records: number;
  try {
    records = await sameOn(actors);
  } finally {
    // A wrong request is also the best explanation if the node never catches up.
    await tellRanges(cast);
  }
  const pulls = (await pullsOf(yours)) - before;
  say(`${pad('yours')} is back, and has all ${records} entries after ${counted(pulls, 'pull')}`);
};

/**
 * Signs two branches as ann would on two computers that do not know of each other. Each branch continues after her last
 * entry. Nodes refuse to sign such entries, so the scenario signs them itself.
 */
const signOnTwo = async ({ ann }: Cast): Promise<readonly string[][]> => {
  const { signer } = await readIdentity(ann.home);
  const lines = await ann.ask('ledger.export', {});
  const records = lines.map((line) => JSON.parse(line) as SignedRecord);
  const last = records.findLast(({ kind, author }) => kind === 'icn/entry/1' && author === ann.did)!;
  const { sign } = createRecords({ content: createContent(), network: last.network });
  return [1, 2].map((computer) => {
    let end = last;
    return Array.from({ length: BRANCH }, () => {
      const { id, signature: _, ...draft } = end;
      const [sequence, timestamp] = [draft.sequence + 1, draft.timestamp + computer];
      end = sign({ ...draft, sequence, timestamp, previous: id }, signer);
      return JSON.stringify(end);
    });
  });
};

const forked = async (cast: Cast): Promise<void> => {
  const { yours, ann, ben, actors, labs, say } = cast;
  say(chalk.bold(`ann has her key on two computers, and each signs ${BRANCH} entries`));
  const [first, second] = await signOnTwo(cast);
  await yours.ask('network.fault', { cut: ['ann', 'ben'] });
  // At first only the learner's node and ben connect, so each filter that ben gets was made by the learner's code.
  await ann.ask('network.fault', { cut: ['yours', 'ben'] });
  await yours.ask('ledger.import', { lines: first! });
  await ben.ask('ledger.import', { lines: second! });
  say('your node has the entries of the first computer, and ben has those of the second one');
  const before = await filtersAt(ben);
  await askTap(yours, 'forget');
  await yours.ask('network.fault', { heal: true });
  say('your node connects to ben: their version vectors are equal, and their entries are not');
  try {
    await sameOn([yours, ben]);
  } finally {
    await tellFilter(cast);
  }
  const filters = (await filtersAt(ben)) - before;
  // The learner's gossip of lab 07 needs no filter: it asks for ranges from version vectors, and for single entries by
  // id.
  const isOtherGossip = labs.includes('07');
  if (filters === 0 && !isOtherGossip) throw new Error('the story of lab 08 ended without a filter');
  const how = filters === 0 ? 'no Bloom filter, because your gossip asks by id' : counted(filters, 'Bloom filter');
  await ann.ask('network.fault', { heal: true });
  const records = await sameOn(actors);
  say(`${pad('yours')} sent ${how}; now all have ${records} entries`);
};

export const story: Story = {
  quiet: true,
  createTap,
  async tell(cast) {
    await finding(cast);
    await away(cast);
    await forked(cast);
  },
};
