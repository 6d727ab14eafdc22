/** The words of `open` decide who reads a topic, and a note that is meant for a few never goes to all members. */
import { describe, expect, it } from 'vitest';
import { WAITING_TOPIC } from '#contracts/joining.ts';
import { eventLine } from '#reference/operations/events.ts';
import { foundLane } from '#test/reference/node/access/lane.ts';
import { run } from '#test/support/clusters.ts';
import { signerOf } from '#test/support/village.ts';
import { ANN, BEN, CLEO, street } from '../comparison/street.ts';

const topic = 'board:a';
const DAY_MS = 86_400_000;

const board = async (seed: string, options = {}) => {
  const world = await street(seed, options);
  return {
    ...world,
    open: (index: number, more = {}) => world.ask(index, 'gossip.open', { topic, ...more }),
    publish: (index: number) => world.ask(index, 'gossip.publish', { topic, text: 'a note' }),
    listed: async (index: number) =>
      (await world.must(index, 'gossip.topics')).find((each) => each.topic === topic),
    async restart(index: number) {
      const state = world.at(index).coordination();
      await world.wait(1_000);
      world.cluster.crash(index);
      await world.cluster.start(index, state);
      await world.wait(3_000);
    },
  };
};

describe('a topic for all', () => {
  it('changes between members and the public, with its notes and its limits', async () => {
    const { open, publish, listed, restart } = await board('widened');
    expect((await open(ANN, { records: 5, days: 2 })).value.access).toBe('members');
    await publish(ANN);
    expect((await open(ANN, { public: true })).value).toEqual({
      topic,
      access: 'public',
      scope: 'network',
    });
    await restart(ANN);
    expect((await open(ANN)).reason).toContain('for: public');
    const retention = { recordsMax: 5, ageMsMax: 2 * DAY_MS };
    expect(await listed(ANN)).toMatchObject({ access: 'public', records: 1, retention });

    expect((await open(ANN, { members: true, records: 9 })).value.needsRestart).toBe(true);
    expect(await listed(ANN)).toMatchObject({
      access: 'members',
      records: 1,
      retention: { ...retention, recordsMax: 9 },
    });
  });

  it.each([{}, { public: true }])(
    'reaches a non-member who opens it with %j only while it is public',
    async (words) => {
      const EVE = 1;
      const { cluster, at, ask, start, link } = foundLane('served', { nodes: 2, unlisted: 1 });
      const countAfter = async (method: string, params: object) => {
        expect((await ask(ANN, method, { topic, ...params })).ok).toBe(true);
        await run(cluster, 20_000);
        return at(EVE).said(topic).length;
      };
      await start(ANN, EVE);
      await link(EVE, ANN);
      await ask(EVE, 'gossip.open', { topic, ...words });
      await countAfter('gossip.open', {});
      expect(await countAfter('gossip.publish', { text: 'before' })).toBe(0);
      expect(await countAfter('gossip.open', { public: true })).toBe(1);
      await countAfter('gossip.open', { members: true });
      expect(await countAfter('gossip.publish', { text: 'after' })).toBe(1);
    },
  );

  it.each([{ allowed: ['ben'] }, { minTrust: 'Partner' }, { scope: 'local' }])(
    'never replaces one with %j',
    async (rule) => {
      const { open, listed } = await board('not widened');
      const { access } = (await open(ANN, rule)).value;
      for (const word of ['public', 'members']) {
        expect((await open(ANN, { [word]: true })).status).toBe('topic_exists');
      }
      expect((await listed(ANN)).access).toBe(access);
    },
  );

  it('opens beside an invitation with "members", and the requests to join are never public', async () => {
    const { open, wait } = await board('beside');
    await open(ANN, { allowed: ['ben'] });
    await wait(6_000);
    expect((await open(BEN, { members: true })).value.access).toBe('members');
    expect((await open(BEN, { topic: WAITING_TOPIC, public: true })).status).toBe('topic_reserved');
  });
});

describe('a private topic', () => {
  it('is advised with its opener, and names the readers who are no members', async () => {
    const { open } = await board('advice');
    const { did } = signerOf('stranger');
    expect((await open(ANN, { allowed: ['ben', did] })).value).toMatchObject({
      by: 'ann',
      unadmitted: [`...${did.slice(-8)}`],
    });
    expect(eventLine({ event: 'invited', topic, opener: 'Ann Lee' })).toMatch(
      /open board:a by "Ann Lee"$/,
    );
  });

  it('is advised with the whole DID of an opener without a name', async () => {
    const { open, did, wait } = await board('no name', { names: [] });
    const { by } = (await open(ANN, { minTrust: 'Partner' })).value;
    expect(by).toBe(did(ANN));
    await wait(6_000);
    expect((await open(BEN, { by })).value.by).toBe(by);
  });

  it('opens nothing in its place before the invitation', async () => {
    const { open, publish } = await board('early');
    expect((await open(BEN, { by: 'ann' })).status).toBe('invitation_unknown');
    expect((await publish(BEN)).reason).toContain('"open board:a by WHO"');
  });

  it.each([{ by: 'ann' }, { by: 'dora' }, { allowed: ['ann'] }])(
    'that is refused with %j keeps notes out of the open topic, until that is confirmed',
    async (wish) => {
      const { open, publish, restart } = await board('withheld');
      await open(BEN);
      expect((await open(BEN, wish)).reason).toContain('"open board:a members"');
      await restart(BEN);
      expect((await publish(BEN)).status).toBe('topic_undecided');
      await open(BEN, { members: true });
      await restart(BEN);
      expect((await publish(BEN)).ok).toBe(true);
    },
  );

  it('that is refused keeps notes out of the private topic of another opener, but a repeated command does not', async () => {
    const { open, publish, wait } = await board('two openers');
    for (const index of [CLEO, ANN]) await open(index, { allowed: ['ben'] });
    await wait(6_000);
    for (let times = 0; times < 2; times++) await open(BEN, { by: 'cleo' });
    await open(CLEO, { allowed: ['ben'] });
    expect([(await publish(BEN)).ok, (await publish(CLEO)).ok]).toEqual([true, true]);
    expect((await open(BEN, { by: 'ann' })).reason).toContain(
      'confirm it with "open board:a by cleo"',
    );
    expect((await publish(BEN)).status).toBe('topic_undecided');
    expect((await open(BEN, { by: 'cleo' })).ok).toBe(true);
    expect((await publish(BEN)).ok).toBe(true);
  });

  it('takes the note when the refused command succeeds, and no other opener does', async () => {
    const { open, publish, listed, wait } = await board('later');
    await open(BEN);
    await open(BEN, { by: 'ann' });
    for (const index of [CLEO, ANN]) await open(index, { allowed: ['ben'] });
    await wait(6_000);
    expect((await publish(BEN)).reason).toContain('"open board:a by ann"');
    await open(BEN, { by: 'ann' });
    expect((await publish(BEN)).ok).toBe(true);
    await wait(6_000);
    expect([(await listed(ANN)).records, (await listed(CLEO)).records]).toEqual([2, 1]);
  });
});
