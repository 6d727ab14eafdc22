/**
 * The scenario that `graft` plays for lab 11 (discovery), with the learner's code in the real node `yours`. No node is
 * given an address. First, `yours` dials a peer that does not exist, because a packet announces it. Then three nodes
 * find each other by mDNS on loopback. ann is killed, and comes back at another port while an attacker spoofs her.
 */
import { randomBytes } from 'node:crypto';
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import { addressOf, agree, allLinked, pad, pay } from '#reference/commands/local-cluster.ts';
import { within, type Actor } from '#reference/commands/node-process.ts';
import { encodeDid } from '#reference/layers/records/did.ts';
import { LayerFault, type Cast, type Story } from '../harness/graft/story.ts';
import { waitForTap } from '../harness/graft/tap.ts';
import { announce, occupy, type Impostor } from './impostor.ts';
import { createTap, type Report } from './tap.ts';

const TAKE: Place = { file: 'table.ts', symbol: 'take' };
const PLACES: Place = { file: 'table.ts', symbol: 'places' };

/** How long to wait for a dial. A node dials as soon as a peer is announced. */
const DIAL_MS = 10_000;
/** The lab assumes that an attacker has another host than ann. No table could tell the two apart otherwise. */
const ATTACKER_HOST = '127.0.0.66';

/** Host and port, without the hash of a certificate. */
const short = (address: string): string => address.replace(/\/.*/, '');

/** Waits until `yours` has received this announcement. Returns the addresses that its table then had for the peer. */
const tableAfter = async ({ yours }: Cast, { name, did }: Actor, address: string): Promise<readonly string[]> => {
  const what = `your node to receive the announcement of ${name} at ${short(address)}`;
  const report = await waitForTap<Report>(yours, what, (each) => each[did]?.[address] !== undefined);
  return report[did]![address]!;
};

/** Shows that `yours` dials a peer that does not exist. No other node runs yet, so any dial must come from `yours`. */
const dialsNobody = async ({ yours, say }: Cast): Promise<void> => {
  const dora = await announce(encodeDid(randomBytes(32)), yours.transport);
  try {
    await yours.start();
    say(`${pad('yours')} listens at ${await addressOf(yours)}; nobody has told it an address`);
    say(`a packet on the local network says that dora is at ${dora.address}`);
    await within('your node to dial dora, who was announced', DIAL_MS, async () =>
      dora.dialled > 0 ? true : undefined,
    );
    say(`${pad('yours')} dials dora. There is no dora: an announcement proves nothing`);
  } finally {
    await dora.close();
  }
};

const findEachOther = async (cast: Cast): Promise<void> => {
  const { yours, ann, ben, actors, say } = cast;
  say(chalk.bold('ann and ben start; nobody tells them an address either'));
  await Promise.all([ann.start(), ben.start()]);
  for (const peer of [ann, ben]) {
    const address = await addressOf(peer);
    if (!(await tableAfter(cast, peer, address)).includes(address)) {
      const saw = `${peer.name} is announced at ${short(address)}, and your table lacks that address`;
      throw new LayerFault(saw, 'a new peer gets into a table that is not full', TAKE);
    }
    say(`${pad('yours')} finds ${peer.name} at ${short(address)}`);
  }
  await allLinked(actors);
  say(`all three have found each other by mDNS, and are connected over ${yours.transport}`);
  await pay(cast, ann, yours, '10');
  await pay(cast, yours, ben, '3');
  await agree(cast, { yours: '+7.00', ann: '-10.00', ben: '+3.00', sum: '0.00' });
};

/** A correct table may lack the true address for a while too. Only check 11.7 runs long enough to tell the difference. */
const tellIfHidden = ({ failing, say }: Cast, table: readonly string[], address: string): void => {
  if (table.includes(address)) return say("your table has ann's true address, so your node can dial her");
  const saw = `your table lacks ann's true address ${short(address)}, so your node cannot dial her`;
  if (failing.includes('11.7')) {
    throw new LayerFault(saw, 'her address is missing for at most 120 s in ten minutes, as check 11.7 measures it', PLACES);
  }
  say(`${saw}. Check 11.7 allows that for 120 s. Here she dials your node`);
};

const comesBack = async (cast: Cast): Promise<void> => {
  const { yours, ann, actors, say } = cast;
  const liars: Impostor[] = [];
  const show = async (address: string): Promise<readonly string[]> => {
    const table = await tableAfter(cast, ann, address);
    say(`${pad('yours')} has ${table.length > 0 ? `ann at ${table.map(short).join(' and ')}` : 'no address of ann'}`);
    return table;
  };
  const spoof = async (): Promise<readonly string[]> => {
    const liar = await announce(ann.did, ann.transport, ATTACKER_HOST);
    liars.push(liar);
    say(`an attacker announces that ann is at ${short(liar.address)}`);
    return show(liar.address);
  };

  const before = await addressOf(ann);
  await ann.kill();
  // A node returns to its last port if that is free.
  const free = await occupy(before, ann.transport);
  try {
    say(chalk.bold('ann is killed with SIGKILL, so she says no goodbye; another program takes her port'));
    await spoof();
    await ann.start();
    const after = await addressOf(ann);
    if (short(after) === short(before)) throw new Error('in the story of lab 11, ann has not moved');
    say(`${pad('ann')} was at ${short(before)}, and is back at ${short(after)}`);
    await show(after);
    tellIfHidden(cast, await spoof(), after);
    await allLinked(actors);
    say('all three are connected again: the handshake shows who is ann');
    await pay(cast, ann, yours, '1');
    await agree(cast, { yours: '+8.00', ann: '-11.00', ben: '+3.00', sum: '0.00' });
  } finally {
    free();
    await Promise.all(liars.map((liar) => liar.close()));
  }
};

export const story: Story = {
  multicast: true,
  createTap,
  async tell(cast) {
    await dialsNobody(cast);
    await findEachOther(cast);
    await comesBack(cast);
  },
};
