/**
 * The story of the graft: nodes that know no address. Yours dials a peer that does not exist, because a packet says so.
 * Then three nodes find each other by mDNS on loopback. ann is killed, and comes back at another port while an attacker
 * spoofs her.
 */
import { randomBytes } from 'node:crypto';
import chalk from 'chalk';
import { addressOf, agree, allLinked, pad, pay } from '#reference/commands/local-cluster.ts';
import { within } from '#reference/commands/node-process.ts';
import { encodeDid } from '#reference/layers/records/did.ts';
import type { Cast, Story } from '../harness/graft/story.ts';
import { announce } from './impostor.ts';

/** A node dials as soon as a peer is announced. */
const DIAL_MS = 10_000;

/** Only yours runs, so the packet that comes is its own. */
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
  await allLinked(actors);
  say(`all three have found each other by mDNS, and are connected over ${yours.transport}`);
  await pay(cast, ann, yours, '10');
  await pay(cast, yours, ben, '3');
  await agree(cast, { yours: '+7.00', ann: '-10.00', ben: '+3.00', sum: '0.00' });
};

const comesBack = async (cast: Cast): Promise<void> => {
  const { yours, ann, actors, say } = cast;
  const before = await addressOf(ann);
  await ann.kill();
  say(chalk.bold('ann is killed with SIGKILL, so she says no goodbye'));
  const liar = await announce(ann.did, ann.transport);
  try {
    say(`an attacker announces that ann is at ${liar.address}`);
    await ann.start();
    say(`${pad('ann')} was at ${before}, and is back at ${await addressOf(ann)}`);
    await allLinked(actors);
    say('all three are connected again: the handshake shows who is ann');
    await pay(cast, ann, yours, '1');
    await agree(cast, { yours: '+8.00', ann: '-11.00', ben: '+3.00', sum: '0.00' });
  } finally {
    await liar.close();
  }
};

export const story: Story = {
  multicast: true,
  async tell(cast) {
    await dialsNobody(cast);
    await findEachOther(cast);
    await comesBack(cast);
  },
};
