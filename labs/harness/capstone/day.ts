/**
 * The scenario of the capstone's stage "real nodes", called the day: three processes with real connections on loopback.
 * A steward (a member who signs final decisions) settles payments, the learner's node (`yours`) is cut off by a
 * partition, a member double-spends, and the learner's node is killed while it saves.
 */
import { Fault } from '#contracts/faults.ts';
import type { EntryBody, SignedRecord } from '#contracts/records.ts';
import { within, type Actor } from '#reference/commands/node-process.ts';
import { allLinked, balancesOf, introduce, type Sums } from '#reference/commands/local-cluster.ts';
import { nodeName } from '#reference/commands/node-name.ts';
import { readIdentity } from '#reference/daemon/home/key-and-genesis.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import type { Cast, Story } from '../graft/story.ts';
import { killAt, killedAt } from '#labs/lab-10-snapshot/killing.ts';
import type { Narrator } from './narrator.ts';
import { ROLES } from './roles.ts';

/**
 * The timeout for a node that hangs. A pushed entry arrives within 100 ms, and the others arrive with the next digest.
 */
const AGREE_MS = 30_000;
const TOPIC = 'garden:plans';
/** The disk call of a save at which the node is killed, counted from 1. The first calls of a save change files. */
const KILLED_AT_CALL = 2;

const hoursOf = (sums: Sums, name: string): number => Number(sums[name] ?? 0);

/** Formats balances: `ann -5.00, yours +7.00`. */
const textOf = (sums: Sums): string =>
  Object.entries(sums)
    .filter(([name]) => name !== 'sum')
    .toSorted(([left], [right]) => left.localeCompare(right))
    .map(([name, sum]) => `${name} ${sum}`)
    .join(', ');

/** Waits until all three show the same balances, and these are right. */
const agree = async (
  { actors }: Cast,
  what: string,
  isRight: (sums: Sums) => boolean,
): Promise<Sums> => {
  let seen: readonly Sums[] = [];
  return within(what, AGREE_MS, async () => {
    seen = await Promise.all(actors.map(balancesOf));
    const [first, ...others] = seen.map((sums) => textOf(sums));
    return others.every((each) => each === first) && isRight(seen[0]!) ? seen[0] : undefined;
  }).catch((error: unknown) => {
    if (!(error instanceof Fault)) throw error;
    const shown = actors.map(
      ({ name }, index) => `${nodeName(name)} shows ${textOf(seen[index] ?? {})}`,
    );
    throw new Fault(error.code, `waited ${AGREE_MS / 1_000} s for ${what}; ${shown.join('; ')}`);
  });
};

const showing =
  (expected: { readonly [name: string]: number }) =>
  (sums: Sums): boolean =>
    Object.entries(expected).every(([name, hours]) => hoursOf(sums, name) === hours);

/** Signs two conflicting first entries of dan, one for each payee. */
const signTwice = async ({ ann, absent }: Cast, payees: readonly Actor[]) => {
  const [dan] = absent as [Actor];
  const { signer } = await readIdentity(dan.home);
  const lines = await ann.ask('ledger.export', {});
  const records = lines.map((line) => JSON.parse(line) as SignedRecord);
  const entry = records.find(({ author, kind }) => author === ann.did && kind === 'icn/entry/1')!;
  const { network, topic, timestamp, body } = entry;
  const [first] = (body as EntryBody).accounts;
  // The first payment was of 10 hours, in the smallest unit of the currency.
  const amount = String(BigInt((first!.debit ?? first!.credit)!) / 10n);
  const { sign } = createRecords({ content: createContent(), network });
  return payees.map((payee) => {
    const accounts = [
      { account: payee.did, debit: amount },
      { account: dan.did, credit: amount },
    ];
    const place = { author: dan.did, sequence: 1, previous: null, parents: [] };
    return sign(
      { kind: 'icn/entry/1', network, topic, timestamp, ...place, body: { accounts } },
      signer,
    );
  });
};

const accepted = async (actor: Actor): Promise<number> =>
  (await actor.ask('council.status')).accepted;

/** The nodes and helpers that each scene (a step of the scenario) gets. Calling `say` begins the scene. */
interface Day extends Cast {
  readonly narrator: Narrator;
  /** Resolves when all three are connected. */
  meet(): Promise<void>;
}

const pay = (payer: Actor, payee: Actor, amount: string): Promise<unknown> =>
  payer.ask('ledger.pay', { to: payee.name, amount });

const meeting = async ({ yours, actors, say, narrator, meet }: Day): Promise<void> => {
  say('Morning. Three nodes start: your node, ann and ben.');
  await Promise.all(actors.map((actor) => actor.start()));
  await meet();
  await narrator.roles(yours, ROLES.meeting);
  narrator.result(`your node is process ${yours.pid}, connected to both over ${yours.transport}`);
};

const paying = async (day: Day): Promise<void> => {
  const { yours, ann, ben, say, narrator } = day;
  say('ann pays you 10 hours for garden work. You pay ben 3 for bread.');
  await pay(ann, yours, '10');
  await pay(yours, ben, '3');
  const sums = await agree(
    day,
    'all three to count both payments',
    showing({ yours: 7, ann: -10, ben: 3 }),
  );
  await narrator.roles(yours, ROLES.paying);
  narrator.result(`all agree: ${textOf(sums)}`);
};

const settling = async ({ yours, ann, say, narrator }: Day): Promise<void> => {
  say('Noon. ann, the steward, signs a certificate: these payments are final.');
  await ann.ask('council.propose', { kind: 'checkpoint' });
  await within('your node to accept the certificate of ann', AGREE_MS, async () =>
    (await accepted(yours)) > 0 ? true : undefined,
  );
  await narrator.roles(yours, ROLES.settling);
  narrator.result('your node accepts her certificate');
};

const cheating = async (day: Day): Promise<void> => {
  const { yours, ann, ben, say, narrator } = day;
  say(
    'A partition cuts you off. dan double-spends: he pays the same hour to you and to ben. ann pays ben 2 hours, and you pay ann 1.',
  );
  await yours.ask('network.fault', { cut: ['ann', 'ben'] });
  const [toYours, toBen] = await signTwice(day, [yours, ben]);
  await yours.ask('ledger.import', { lines: [JSON.stringify(toYours)] });
  await ben.ask('ledger.import', { lines: [JSON.stringify(toBen)] });
  await pay(ann, ben, '2');
  await pay(yours, ann, '1');
  await narrator.roles(yours, ROLES.cheating);
  for (const actor of [yours, ben]) {
    narrator.result(`${nodeName(actor.name)} shows: ${textOf(await balancesOf(actor))}`);
  }
};

/** Which of dan's two payments these balances count. */
const countingIn = (sums: Sums): string => {
  const [toYours, toBen] = [hoursOf(sums, 'yours') === 7, hoursOf(sums, 'ben') === 6];
  if (toYours === toBen) return toYours ? 'both payments count' : 'neither payment counts';
  return `only his payment to ${toYours ? 'you' : 'ben'} counts`;
};

/** Ends the partition, and returns the balances on which all nodes agree. */
const healing = async (day: Day): Promise<Sums> => {
  const { yours, actors, say, narrator } = day;
  say('Evening. The partition ends, and the nodes exchange their entries.');
  await yours.ask('network.fault', { heal: true });
  await within('all three to have both entries of dan', AGREE_MS, async () => {
    const forks = await Promise.all(actors.map((actor) => actor.ask('ledger.conflicts', {})));
    return forks.every(({ length }) => length > 0) ? true : undefined;
  });
  // The rule for forks decides whether one, none or both of the entries count.
  const sums = await agree(
    day,
    'all three to count the same entries after the partition',
    (each) =>
      hoursOf(each, 'ann') === -11 &&
      [6, 7].includes(hoursOf(each, 'yours')) &&
      [5, 6].includes(hoursOf(each, 'ben')),
  );
  await narrator.roles(yours, ROLES.healing);
  narrator.result(`all three detect dan's fork, and ${countingIn(sums)}`);
  narrator.result(`all agree: ${textOf(sums)}`);
  return sums;
};

/**
 * Saves twice, and orders the node to kill itself during the second save. Only the snapshot layer of lab 10 follows
 * this order, and a save with few disk calls ends before the kill.
 */
const saving = async ({ yours, say, narrator }: Day): Promise<void> => {
  say(`Night. You save a new topic, ${TOPIC}, and open a second one.`);
  await yours.ask('gossip.open', { topic: TOPIC });
  await yours.ask('snapshot.save');
  await narrator.roles(yours, ROLES.saving);
  killAt(yours.home.snapshotPath, KILLED_AT_CALL);
  // A node saves only a state that has changed.
  const failure = await yours
    .ask('gossip.open', { topic: 'garden:tools' })
    .then(() => yours.ask('snapshot.save'))
    .catch((error: unknown) => error);
  const call = killedAt(yours.home.snapshotPath);
  if (failure instanceof Error && call === undefined) throw failure;
  await yours.kill(); // This waits for the process to end.
  const when =
    call === undefined ? 'right after that' : `in the middle of your next save, at "${call}"`;
  narrator.result(`SIGKILL ends your node ${when}`);
};

const returning = async (day: Day, before: Sums): Promise<void> => {
  const { yours, ann, ben, actors, say, narrator, meet } = day;
  say('ben pays ann 4 hours while your node is down. Then it restarts.');
  await pay(ben, ann, '4');
  await yours.start();
  await meet();
  const sums = await agree(
    day,
    'all three to agree after the restart',
    showing({ yours: hoursOf(before, 'yours'), ann: -7, ben: hoursOf(before, 'ben') - 4 }),
  );
  const topics = await yours.ask('gossip.topics');
  if (!topics.some(({ topic }) => topic === TOPIC)) {
    throw new Fault('usage', `your node has lost the topic ${TOPIC}, which it had saved before`);
  }
  await narrator.roles(yours, ROLES.returning);
  for (const actor of actors) await actor.ask('ledger.verify');
  narrator.result(`${TOPIC} is still there, and every record is verified again`);
  narrator.result(`all agree: ${textOf(sums)}`);
};

/**
 * Builds the scenario.
 *
 * @param hasDiscovery Whether the nodes find each other by mDNS, without being given addresses.
 */
export const dayOf = (hasDiscovery: boolean, narrator: Narrator): Story => ({
  // Nodes with different rules for forks would show different balances.
  everywhere: ['quarantine'],
  multicast: hasDiscovery,
  quiet: true,
  absent: ['dan'],
  async tell(cast) {
    const meet = (): Promise<void> => (hasDiscovery ? allLinked : introduce)(cast.actors);
    const day = { ...cast, narrator, meet };
    await meeting(day);
    await paying(day);
    await settling(day);
    await cheating(day);
    const sums = await healing(day);
    await saving(day);
    await returning(day, sums);
    narrator.end();
  },
});
