/** The parts of a world: delays, near peers, members, and the way of one state. */
import { describe, expect, it } from 'vitest';
import { createSpread, type SpreadOptions } from '#reference/swarm/worlds/spread.ts';
import { createMembers, type MembersOptions } from '#reference/swarm/worlds/members.ts';
import { nearestAmong } from '#reference/swarm/worlds/nearest.ts';
import { createNearPeers, PAUSE_MS, type NearPeers } from '#reference/swarm/worlds/peers.ts';
import { createPlane, createRegions } from '#reference/swarm/worlds/worlds.ts';
import { numbersBelow } from '../support.ts';

const SETTING = { agents: 43, delayMs: 50, seed: 1 };

const membersOf = (options: Partial<MembersOptions>) =>
  createMembers({ ...SETTING, liars: 0, unreliable: 0, churn: 0, ...options });

describe('the worlds', () => {
  it('have delays within their bounds, the same in both directions', () => {
    const [regions, plane] = [createRegions(SETTING, 8), createPlane(SETTING)];
    for (const from of numbersBelow(43)) {
      for (const to of numbersBelow(from)) {
        const isInside = regions.areaOf(from) === regions.areaOf(to);
        for (const [world, min, max] of [
          isInside ? ([regions, 2, 2] as const) : ([regions, 40, 60] as const),
          [plane, 1, 50] as const,
        ]) {
          expect(world.delayMs(from, to)).toBe(world.delayMs(to, from));
          expect(world.delayMs(from, to)).toSatisfy((ms: number) => ms >= min && ms <= max);
        }
      }
    }
  });

  it('in regions, the nearest are other members of the region', () => {
    const world = createRegions(SETTING, 8);
    for (const agent of numbersBelow(43)) {
      const others = numbersBelow(43).filter(
        (peer) => peer !== agent && world.areaOf(peer) === world.areaOf(agent),
      );
      expect(world.nearest(agent, 12).toSorted((a, b) => a - b)).toEqual(others);
      expect(world.nearest(agent, 2)).toHaveLength(2);
    }
  });

  it.each([2, 9, 300])('on a plane of %i, the grid finds the same as a full sort', (agents) => {
    const world = createPlane({ ...SETTING, agents });
    const places = world.places!;
    for (const [agent, { x, y }] of places.entries()) {
      const squares = places.map((place) => (place.x - x) ** 2 + (place.y - y) ** 2);
      const sorted = numbersBelow(agents).toSorted((a, b) => squares[a]! - squares[b]!);
      expect(world.nearest(agent, 12)).toEqual(sorted.slice(1, 13));
    }
  });

  it('a search reads about as many places among ten times as many agents', () => {
    const [few, many] = [500, 5_000].map((agents) => {
      let reads = 0;
      const counted = createPlane({ ...SETTING, agents }).places!.map(({ x, y }) => ({
        get x() {
          reads++;
          return x;
        },
        y,
      }));
      const nearest = nearestAmong(counted);
      reads = 0;
      for (const agent of numbersBelow(200)) nearest(agent, 12);
      return reads;
    });
    expect(many).toBeLessThan(1.5 * few!);
  });
});

describe('near peers', () => {
  const create = (): NearPeers => createNearPeers({ agents: 1, nearest: () => [1, 2, 3, 4] }, 1);
  const chosen = (peers: NearPeers, nowMs: number): number[] => [
    ...new Set(numbersBelow(16).map((step) => peers.choose(0, step * 2 ** 28, nowMs))),
  ];

  it('two missing answers pause a peer, and it is tried again after the pause', () => {
    const peers = create();
    peers.record(0, 2, false, 0);
    expect(chosen(peers, 0)).toEqual([1, 2]);
    peers.record(0, 2, false, 0);
    expect(chosen(peers, PAUSE_MS - 1)).toEqual([1, 3]);
    expect(chosen(peers, PAUSE_MS)).toEqual([1, 2]);
  });

  it('a peer that answers again regains its rate', () => {
    const peers = create();
    for (const _ of numbersBelow(50)) peers.record(0, 1, false, 0);
    for (const _ of numbersBelow(10)) peers.record(0, 1, true, PAUSE_MS);
    peers.record(0, 1, false, PAUSE_MS);
    expect(chosen(peers, PAUSE_MS)).toEqual([1, 2]);
  });

  it('if all are paused, the nearest are used', () => {
    const peers = create();
    for (const peer of [1, 2, 3, 4, 1, 2, 3, 4]) peers.record(0, peer, false, 0);
    expect(chosen(peers, 0)).toEqual([1, 2]);
  });
});

describe('members', () => {
  it('leave, return and join in equal parts, and the writer stays', () => {
    const members = membersOf({ agents: 110, liars: 10, churn: 0.3 });
    const times = numbersBelow(members.lastChangeMs + 1);
    const stories = numbersBelow(110).map((agent) =>
      times
        .map((ms) => (members.isPresent(agent, ms) ? '+' : '-'))
        .join('')
        .replace(/(.)\1+/g, '$1'),
    );
    const count = (story: string): number => stories.filter((each) => each === story).length;
    expect(['-', '+', '+-', '+-+', '-+'].map(count)).toEqual([10, 70, 10, 10, 10]);
    expect(members.churn).toEqual({ leave: 10, return: 10, join: 10 });
    expect(stories[0]).toBe('+');
    for (const agent of numbersBelow(110)) {
      const present = numbersBelow(300).filter((ms) => members.isPresent(agent, ms));
      expect(members.presentMs(agent, 300)).toBe(present.length);
    }
  });
});

describe('the spread of a state', () => {
  const played = (options: Pick<SpreadOptions, 'world' | 'members'>) => {
    const spread = createSpread({
      fanOut: 1,
      peers: 'uniform',
      learning: false,
      seed: 1,
      ...options,
    });
    return { ...spread, moments: [...spread.play()] };
  };
  const pair = { ...createPlane({ ...SETTING, agents: 2 }), delayMs: () => 70 };

  it('a request takes one delay', () => {
    expect([...played({ world: pair, members: membersOf({ agents: 2 }) }).receivedMs]).toEqual([
      0, 70,
    ]);
  });

  it('an answer takes a second delay', () => {
    // Agent 1 is away whenever a request arrives: at 70 ms, 120 ms and so on.
    const isPresent = (agent: number, ms: number): boolean => agent === 0 || ms % 50 !== 20;
    const members = { ...membersOf({ agents: 2 }), isPresent };
    expect([...played({ world: pair, members }).receivedMs]).toEqual([0, 140]);
  });

  it('only present agents receive the state, and the run waits for the last one that joins', () => {
    const members = membersOf({ liars: 5, churn: 0.9 });
    const { receivedMs, moments } = played({ world: createRegions(SETTING, 2), members });
    for (const [agent, ms] of receivedMs.entries()) {
      expect(members.isPresent(agent, Math.min(ms, 1e6))).toBe(ms !== Infinity);
    }
    expect(moments.at(-1)!.timeMs).toBeGreaterThanOrEqual(members.lastChangeMs);
  });
});
