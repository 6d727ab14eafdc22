/** The parts of mDNS: the rules of RFC 6762 on repeating, in virtual time, and what people read of each network. */
import { describe, expect, it } from 'vitest';
import type { Did } from '#contracts/identifiers.ts';
import { createActiveNetworks } from '#reference/host/mdns/active-networks.ts';
import type { Subnet } from '#reference/host/mdns/interfaces.ts';
import { createRecordCache } from '#reference/host/mdns/record-cache.ts';
import { createSchedule } from '#reference/host/mdns/schedule.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';

const HOUR_MS = 3_600_000;

/** A schedule, and the moments at which it has sent something. */
const plan = (seed = 'schedule') => {
  const { now, after, runUntil } = createScheduler(0);
  const [told, asked]: [number[], number[]] = [[], []];
  const schedule = createSchedule({
    now,
    after,
    random: createRandom(seed).next,
    sendRecords: () => told.push(now()),
    sendQuery: () => asked.push(now()),
  });
  return { schedule, told, asked, runUntil };
};
const pausesOf = (times: readonly number[]): readonly number[] =>
  times.slice(1).map((time, index) => Math.round(time - times[index]!));

describe('a node on one network', () => {
  it('announces itself four times, and then no more until something has changed', () => {
    const { schedule, told, runUntil } = plan();
    schedule.announce();
    runUntil(24 * HOUR_MS);
    expect(told).toEqual([0, 1_000, 3_000, 7_000]);
    schedule.announce();
    runUntil(25 * HOUR_MS);
    expect(told).toHaveLength(8);
  });

  it('asks after 20 to 120 ms, and then after pauses that double from 1 s up to an hour', () => {
    const { schedule, asked, runUntil } = plan();
    schedule.search();
    runUntil(5 * HOUR_MS);
    expect(asked[0]).toBeGreaterThanOrEqual(20);
    expect(asked[0]).toBeLessThanOrEqual(120);
    const doubled = Array.from({ length: 12 }, (_, index) => 1_000 * 2 ** index);
    expect(pausesOf(asked).slice(0, 14)).toEqual([...doubled, HOUR_MS, HOUR_MS]);
  });

  it('answers everybody at once, after 20 to 120 ms', () => {
    for (let seed = 0; seed < 50; seed++) {
      const { schedule, told, runUntil } = plan(`seed ${seed}`);
      for (const asker of ['ann', 'ben', 'ann']) schedule.asked(asker, false);
      runUntil(HOUR_MS);
      expect(told).toHaveLength(1);
      expect(told[0]).toBeGreaterThanOrEqual(20);
      expect(told[0]).toBeLessThanOrEqual(120);
    }
  });

  it('sends its records and its question at most once a second, whatever others do', () => {
    const { schedule, told, asked, runUntil } = plan();
    schedule.announce();
    schedule.search();
    for (let at = 0; at < 20_000; at += 7) {
      schedule.asked('mallory', false);
      schedule.refresh();
      if (at % 70 === 0) schedule.announce();
      runUntil(at);
    }
    for (const times of [told, asked]) {
      expect(times.length).toBeGreaterThan(15);
      expect(Math.min(...pausesOf(times))).toBeGreaterThanOrEqual(1_000);
    }
  });

  it('waits for the rest of what an asker knows, and does not answer if it is known', () => {
    const { schedule, told, runUntil } = plan();
    schedule.asked('ann', true);
    runUntil(399);
    expect(told).toEqual([]);
    schedule.satisfied('ann');
    runUntil(HOUR_MS);
    expect(told).toEqual([]);
    schedule.asked('ann', true);
    schedule.asked('ben', true);
    schedule.satisfied('ann');
    runUntil(2 * HOUR_MS);
    expect(told).toHaveLength(1);
  });

  it('is silent when it has stopped', () => {
    const { schedule, told, asked, runUntil } = plan();
    schedule.announce();
    schedule.search();
    schedule.asked('ann', false);
    schedule.stop();
    runUntil(HOUR_MS);
    expect([told, asked]).toEqual([[0], []]);
  });
});

describe('what a node has heard', () => {
  const ann = { did: 'did:key:ann' as Did, version: '1', address: '10.0.0.7:7001' };

  it('is asked for again at 80, 85, 90 and 95 % of its TTL, each time up to 2 % later', () => {
    const cache = createRecordCache(createRandom('refresh').next);
    cache.take(0, { ...ann, ttlSeconds: 1_000 });
    const due: number[] = [];
    for (let second = 0; second < 2_000; second++)
      if (cache.due(second * 1_000).length > 0) due.push(second);
    expect(due).toHaveLength(4);
    for (const [index, least] of [800, 850, 900, 950].entries()) {
      expect(due[index]).toBeGreaterThanOrEqual(least);
      expect(due[index]).toBeLessThanOrEqual(least + 20);
    }
  });

  it('is known for half of its TTL, and not after a goodbye or in another network', () => {
    const cache = createRecordCache(() => 0);
    const known = (now: number) => cache.known(now, (address) => address.startsWith('10.'));
    cache.take(0, { ...ann, ttlSeconds: 120 });
    cache.take(0, { ...ann, address: '192.168.0.7:7001', ttlSeconds: 120 });
    expect(known(59_000)).toEqual([{ did: ann.did, ttlSeconds: 61 }]);
    expect(known(61_000)).toEqual([]);
    cache.take(61_000, { ...ann, ttlSeconds: 120 });
    expect(known(62_000)).toHaveLength(1);
    cache.take(62_000, { ...ann, ttlSeconds: 0 });
    expect(known(62_000)).toEqual([]);
  });

  it('has a limit, and no flood takes the place of a peer', () => {
    const cache = createRecordCache(() => 0);
    cache.take(0, { ...ann, ttlSeconds: 120 });
    for (let port = 1; port < 5_000; port++)
      cache.take(0, { ...ann, address: `10.0.0.66:${port}`, ttlSeconds: 120 });
    cache.take(1, { ...ann, ttlSeconds: 120 });
    expect(cache.known(1, (address) => address === ann.address)).toHaveLength(1);
    expect(cache.known(1, () => true)).toHaveLength(512);
  });
});

describe('the networks on which a node speaks', () => {
  const networkAt = (address: string): Subnet => ({
    id: address,
    name: address,
    address,
    isLoopback: false,
    isInside: false,
    includes: (host) => host === address,
  });

  it('have troubles of their own: each is told with its network', () => {
    const active = createActiveNetworks({
      host: undefined,
      interface: undefined,
      clock: () => 0,
      scheduleFor: () => plan().schedule,
      left: () => undefined,
    });
    const nothing = async (): Promise<void> => undefined;
    const multicast = {
      join: (address: string): void =>
        address === '10.0.0.1' ? active.failed(address, 'no buffer') : undefined,
      leave: () => undefined,
      respond: nothing,
      query: nothing,
      close: nothing,
    };
    active.look(['10.0.0.1', '10.0.1.1'].map(networkAt), multicast);
    expect(active.search().reason).toBe(
      'multicast does not come back on 10.0.0.1 (no buffer) and 10.0.1.1',
    );
    active.heard('10.0.1.1');
    expect(active.search()).toEqual({ places: ['10.0.1.1'], reason: undefined });
    active.look([networkAt('10.0.2.1')], multicast);
    expect(active.search().reason).toBe('multicast does not come back on 10.0.2.1');
  });
});
