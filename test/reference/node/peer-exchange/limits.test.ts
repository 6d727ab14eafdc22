/** Peer exchange makes no node a tool, and shows addresses to members alone. Every dial here is a simulated one. */
import { describe, expect, it } from 'vitest';
import { ADDRESS_TOPIC, DIALS_PER_MINUTE_MAX } from '#contracts/peer-exchange.ts';
import { isDialable } from '#reference/node/peer-exchange/dialable.ts';
import { answerOf } from '#test/support/clusters.ts';
import { busiestMinute, star } from './star.ts';

const HASH = 'h'.repeat(43);

describe('an address in a note', () => {
  it.each(['10.0.0.7:1', '223.1.1.1:65535', '[2001:db8::7]:7001', '[fd12:3456::1]:80'])(
    'may be %s',
    (address) => expect(isDialable(address, '0.0.0.0:7000')).toBe(true),
  );

  it.each(
    `example.org:7001 localhost:7001 10.0.0.7 10.0.0.7:0 10.0.0.7:65536 10.0.0.7:07001 10.0.0.256:7001
    0.0.0.0:7001 0.1.2.3:7001 169.254.169.254:80 224.0.0.251:5353 255.255.255.255:7001 127.0.0.1:7001
    127.9.9.9:7001 0177.0.0.1:7001 0x7f.0.0.1:7001 2130706433:7001 127.1:7001 010.0.0.7:7001 [::]:7001
    [::1]:7001 [0:0:0:0:0:0:0:1]:7001 [fe80::1]:7001 [fe80::1%eth0]:7001 [ff02::1]:7001 [::ffff:7f00:1]:7001
    [::ffff:169.254.169.254]:80 [2001:db8:0::7]:7001 [2001:::7]:7001 [200::1]:7001 10.0.0.7:7001/${HASH}`.split(
      /\s+/,
    ),
  )('may not be %s', (address) => expect(isDialable(address, '0.0.0.0:7000')).toBe(false));

  it('may be loopback only for a node that listens there alone, and has the own transport', () => {
    const listeners = ['127.0.0.1:1', '[::1]:1', '10.0.0.1:1', '[::]:1', `127.0.0.1:1/${HASH}`];
    const dialling = (address) => listeners.filter((each) => isDialable(address, each));
    expect(dialling('127.0.0.1:2')).toEqual(['127.0.0.1:1', '[::1]:1']);
    expect(dialling(`10.0.0.2:2/${HASH}`)).toEqual([`127.0.0.1:1/${HASH}`]);
  });
});

describe('a member who lies in notes', () => {
  it('gets only the permitted ones among the first four addresses dialled', async () => {
    const { forge, wait, dials } = await star('liar', 2, { down: [1] });
    const text = '127.0.0.1:22 10.5.0.1:53 169.254.169.254:80 10.5.0.2:53 10.5.0.3:53';
    await forge(1, 0, text);
    await wait(60_000);
    expect([...new Set(dials.map(({ address }) => address))]).toEqual([
      '10.5.0.1:53',
      '10.5.0.2:53',
    ]);
  });

  it('ends no backoff by new notes', async () => {
    const { forge, wait, dials } = await star('flood', 2, { down: [1] });
    for (let sequence = 1; sequence <= 60; sequence++) {
      await forge(1, 0, `10.5.0.${sequence}:53`, sequence);
      await wait(1_000);
    }
    expect(dials).toHaveLength(4);
  });

  it('gets no link for the key of another member', async () => {
    const { forge, wait, dialsOf, linksOf } = await star('key', 4, { down: [2], off: [3] });
    await forge(2, 1, '10.0.0.4:7000');
    await wait(10_000);
    expect(dialsOf(1, '10.0.0.4:7000')).not.toEqual([]);
    expect(linksOf(3)).toEqual([0]);
  });

  it('cannot raise the dials in a minute, not with forty keys', async () => {
    const down = Array.from({ length: 40 }, (_, index) => index + 1);
    const { forge, wait, dials } = await star('many', 41, { down });
    for (const author of down) await forge(author, 0, `10.5.0.${author}:53 10.6.0.${author}:53`);
    await wait(240_000);
    expect(busiestMinute(dials)).toBe(DIALS_PER_MINUTE_MAX);
    expect(new Set(dials.map(({ address }) => address)).size).toBe(80);
  });
});

describe('who takes part', () => {
  it('a stranger gets no note and gives none, until it is admitted', async () => {
    const { at, ask, wait, forge, notes, linksOf } = await star('stranger', 3, { unlisted: 1 });
    expect(await forge(2, 0, '10.5.0.1:53')).toBe(0);
    await wait(30_000);
    expect([at(2).said(ADDRESS_TOPIC), linksOf(2)]).toEqual([[], [0]]);
    await ask(0, 'council.propose', { kind: 'member', account: at(2).did, name: 'cleo' });
    await wait(4_000);
    expect([notes(1, 2), linksOf(2)]).toEqual([['10.0.0.3:7000'], [0, 1]]);
  });

  it.each([
    ['frozen', ({ cluster, at }) => answerOf(cluster, at(2).freeze())],
    [
      'replaced',
      ({ at, ask, cluster }) =>
        ask(0, 'council.propose', {
          kind: 'replace',
          replaces: at(2).did,
          account: cluster.places[4].did,
        }),
    ],
  ])('a key that is %s gets no more notes, and its own count no more', async (seed, lose) => {
    const village = await star(seed, 5, { down: [3, 4], unlisted: 1 });
    const { cluster, at, start, wait, forge, notes, dialsOf } = village;
    expect((await lose(village))?.reason).toBeUndefined();
    await wait(10_000);
    expect(await forge(2, 0, '10.5.0.1:53', 2)).toBe(0);
    await start(3);
    expect(await answerOf(cluster, at(3).sync(15_000))).toMatchObject({ isComplete: true });
    await wait(30_000);
    expect([notes(1, 3), notes(2, 3), notes(3, 2)]).toEqual([['10.0.0.4:7000'], [], []]);
    expect(at(3).counters().has('record_not_permitted')).toBe(false);

    const before = dialsOf(1, '10.0.0.3:7000').length;
    cluster.crash(2);
    await wait(30_000);
    expect(dialsOf(1, '10.0.0.3:7000')).toHaveLength(before);
  });
});

describe('the operator', () => {
  it.each([
    ['a given address that a note has too', 0],
    ['a learned address', 2],
  ])('forgets %s, also after a restart', async (seed, other) => {
    const { cluster, start, ask, wait, dialsOf } = await star(seed, 3);
    const { address } = cluster.places[other];
    const forget = () => ask(1, 'network.dial', { address, forget: true });
    expect(await forget()).toMatchObject({ ok: true });
    expect(await forget()).toMatchObject({ status: 'address_unknown' });
    const before = dialsOf(1, address).length;
    cluster.crash(other);
    await wait(20_000);
    cluster.crash(1);
    await start(1, { given: null });
    await wait(20_000);
    expect(dialsOf(1, address)).toHaveLength(before);
  });

  it('cuts a member, who is not dialled and backs off, until the cut is healed', async () => {
    const { at, wait, dials, dialsOf, linksOf } = await star('cut', 3);
    at(1).cut([at(2).did]);
    dials.length = 0;
    await wait(120_000);
    expect([linksOf(1), dialsOf(1, '10.0.0.3:7000')]).toEqual([[0], []]);
    expect(dialsOf(2, '10.0.0.2:7000').length).toBeLessThanOrEqual(5);
    at(1).heal();
    await wait(2_000);
    expect(linksOf(1)).toEqual([0, 2]);
  });
});
