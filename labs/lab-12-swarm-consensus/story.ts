/**
 * The second scenario that `graft` plays for lab 12 (swarm consensus). Five stewards (the members who vote on final
 * decisions) settle payments, and one of three real nodes uses the learner's quorum.
 *
 * ann, ben and `yours` (the learner's) are nodes. dan and eve are stewards without a node. Three votes of five are a
 * majority but not a quorum, so nothing is settled. Then dan votes. A vote is a signed record, so anybody can deliver
 * it.
 */
import { randomBytes } from 'node:crypto';
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { within, type Actor } from '#reference/commands/node-process.ts';
import { pad } from '#reference/commands/local-cluster.ts';
import { nodeName } from '#reference/commands/node-name.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { finding, type Story } from '../harness/graft/story.ts';

const STEWARDS = 5;
const MAJORITY = 3;
const QUORUM = 4;
/** A timeout, so that the scenario cannot hang. */
const VOTE_MS = 30_000;

/** Waits until a node has accepted `count` certificates. */
const certified = (actor: Actor, count: number, what: string): Promise<true> =>
  within(`${nodeName(actor.name)} to accept that ${what}`, VOTE_MS, async () => {
    const { accepted } = await actor.ask('council.status');
    return accepted >= count ? true : undefined;
  });

/** Waits until `count` stewards have voted for the open proposal, and returns their names. */
const votersOn = (actor: Actor, count: number): Promise<readonly string[]> =>
  within(`${count} votes on ${nodeName(actor.name)}`, VOTE_MS, async () => {
    const { open } = await actor.ask('council.status');
    return open.map(({ votes }) => votes).find(({ length }) => length >= count);
  });

/**
 * Lets a steward without a node vote like the steward `actor`, until that node has accepted certificate `number`. The
 * stewards vote in several steps, so each of its votes is copied, signed and imported.
 */
const voteLike = (actor: Actor, signer: ReturnType<typeof createSigner>, number: number): Promise<true> => {
  const copied = new Set<RecordId>();
  let previous: RecordId | null = null;
  return within(`certificate ${number} on ${nodeName(actor.name)}`, VOTE_MS, async () => {
    for (const line of await actor.ask('ledger.export', {})) {
      const { id, signature: _, ...vote } = JSON.parse(line) as SignedRecord;
      if (vote.kind !== 'icn/vote/1' || vote.author !== actor.did || copied.has(id)) continue;
      copied.add(id);
      const links = { sequence: copied.size, previous, parents: vote.parents.filter((each) => each !== previous) };
      const { sign } = createRecords({ content: createContent(), network: vote.network });
      const copy: SignedRecord = sign({ ...vote, ...links, author: signer.did }, signer);
      previous = copy.id;
      await actor.ask('ledger.import', { lines: [JSON.stringify(copy)] });
    }
    return (await actor.ask('council.status')).accepted >= number ? true : undefined;
  });
};

/** Whether a certificate covers the payment that a node has received. */
const isSettled = async (actor: Actor): Promise<boolean> => {
  const { entries } = await actor.ask('ledger.history', { account: actor.name });
  return entries.every(({ settled }) => settled);
};

export const story: Story = {
  async tell(cast) {
    const { yours, ann, ben, actors, say } = cast;
    await finding(cast);
    const [dan, eve] = [createSigner(randomBytes(32)), createSigner(randomBytes(32))];
    // `yours` is third in the list, because the third steward proposes first for certificate 2.
    const stewards = [ann, ben, yours, dan, eve].map(({ did }) => did);
    await ann.ask('council.propose', { kind: 'stewards', stewards, quorum: QUORUM });
    for (const actor of actors) {
      await certified(actor, 1, `${QUORUM} of ${STEWARDS} stewards decide`);
    }
    say(`you, ann, ben, dan and eve are stewards now; ${QUORUM} of ${STEWARDS} votes decide`);

    const asked = yours.ask('council.propose', { kind: 'stewards', stewards, quorum: MAJORITY });
    const refusal = await asked.then(
      () => undefined,
      (error: unknown) => {
        if (error instanceof Fault) return error.message;
        throw error;
      },
    );
    if (refusal === undefined) {
      throw new Fault('usage', `by your quorum, ${MAJORITY} of ${STEWARDS} stewards could decide`);
    }
    say(`your node is asked to let ${MAJORITY} votes decide, and your code refuses:`);
    say(`  ${refusal.replace(/^.*?council\.propose: /, '')}`);

    await yours.ask('council.propose', { kind: 'checkpoint' });
    say(`${pad('yours')} proposes a certificate that settles all payments so far`);
    const voters = await votersOn(yours, MAJORITY);
    if (await isSettled(yours)) throw new Fault('usage', 'a majority has settled a payment');
    say(`${voters.toSorted().map(nodeName).join(', ')} have voted: a majority, but not a quorum, so nothing is settled`);

    say(chalk.bold('dan has no node. He signs his votes offline, and ben imports them'));
    await voteLike(ben, dan, 2);
    for (const actor of actors) {
      await certified(actor, 2, 'the payments are settled');
      if (!(await isSettled(actor))) throw new Fault('usage', `${nodeName(actor.name)} has settled nothing`);
    }
    say('all three nodes have the certificate: the payments are settled, and no later fork undoes them');
    for (const actor of actors) await actor.ask('ledger.verify');
    say('each node has verified its stored records again: no errors');
  },
};
