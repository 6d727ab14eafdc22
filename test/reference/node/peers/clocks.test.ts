import { randomBytes } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Did } from '#contracts/identifiers.ts';
import type { NodeEvent } from '#contracts/node.ts';
import { createClocks } from '#reference/node/peers/clocks.ts';
import { nonceAt, timeOf } from '#reference/node/peers/nonces.ts';

const START_MS = Date.UTC(2026, 5, 1);
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** When the kit was made. */
const MADE_MS = START_MS - 2 * DAY_MS;
const [ben, cem, dora, eve] = ['ben', 'cem', 'dora', 'eve'] as unknown as [Did, Did, Did, Did];

describe('a nonce', () => {
  it('says when it was made, as a UUID of version 7 does', () => {
    // This is the example of RFC 9562, appendix A.6.
    const uuid = Buffer.from('017f22e279b07cc398c4dc0c0c07398f', 'hex');
    const nonce = nonceAt(START_MS, uuid);
    expect(timeOf(nonce)).toBe(START_MS);
    expect(nonceAt(0x017f22e279b0, uuid)).toBe(uuid.toString('base64url'));
    expect(nonce).not.toBe(nonceAt(START_MS, randomBytes(16)));
  });

  it('says nothing if it is random', () => {
    expect(timeOf(Buffer.alloc(16, 0xff).toString('base64url'))).toBeUndefined();
  });
});

/** The clocks of a node. Peers ping it every two seconds, with clocks that are so far ahead of the right time. */
const scene = () => {
  let [realMs, awakeMs, offMs] = [START_MS, 0, 0];
  const told: NodeEvent[] = [];
  const host = {
    now: () => realMs + offMs,
    nowMsMin: MADE_MS,
    monotonic: () => awakeMs,
    log: () => {},
  };
  const isStranger = (peer: Did): boolean => peer === eve;
  const clocks = createClocks({ host, isStranger, emit: (event) => told.push(event) });
  const hear = (peer: Did, aheadMs = 0): void =>
    clocks.onNonce(peer, nonceAt(realMs + aheadMs, randomBytes(16)));
  const pass = (milliseconds: number): void => {
    realMs += milliseconds;
    awakeMs += milliseconds;
  };
  return {
    clocks,
    hear,
    pass,
    ping(...peers: readonly (readonly [Did, number?])[]) {
      for (let time = 0; time < 3; time += 1) {
        for (const [peer, aheadMs] of peers) hear(peer, aheadMs);
        pass(2_000);
      }
    },
    sleep: (milliseconds: number) => void (realMs += milliseconds),
    setClock: (aheadMs: number) => void (offMs = aheadMs),
    told: () => told.splice(0).map((event) => event.event === 'clock' && event.clock),
  };
};

describe('the clocks of peers', () => {
  it('tell once that ours is wrong, and once that it is right again', () => {
    const { ping, setClock, told } = scene();
    ping([ben], [cem]);
    expect(told()).toEqual([]);
    setClock(HOUR_MS);
    ping([ben], [cem]);
    ping([ben], [cem]);
    const [one, both, ...more] = told();
    expect([one, both, more]).toEqual([
      { aheadMs: HOUR_MS, peers: [ben], isSure: false },
      { aheadMs: HOUR_MS, peers: [ben, cem], isSure: true },
      [],
    ]);
    setClock(0);
    ping([ben], [cem]);
    expect(told()).toEqual([{ aheadMs: undefined, peers: [], isSure: false }]);
  });

  it('decide by the median, and strangers count only until two members are heard', () => {
    const { ping, clocks } = scene();
    ping([eve, HOUR_MS]);
    expect(clocks.view()).toEqual({ aheadMs: -HOUR_MS, peers: [eve], isSure: false });
    ping([eve, HOUR_MS], [ben], [cem]);
    expect(clocks.view().aheadMs).toBeUndefined();
    ping([ben, HOUR_MS], [cem, HOUR_MS], [dora]);
    expect(clocks.view()).toEqual({ aheadMs: -HOUR_MS, peers: [ben, cem], isSure: true });
  });

  it('tell again if ours is wrong by another time', () => {
    const { ping, setClock, told } = scene();
    const clocks = [[ben], [cem]] as const;
    for (const aheadMs of [-DAY_MS, 3 * HOUR_MS, 3 * HOUR_MS + 60_000]) {
      setClock(aheadMs);
      ping(...clocks);
    }
    const news = told().map((view) => view && [view.aheadMs, view.isSure]);
    expect(news).toEqual([
      [-DAY_MS, false],
      [-DAY_MS, true],
      [3 * HOUR_MS, false],
      [3 * HOUR_MS, true],
    ]);
  });

  it('stop to count as soon as somebody sets them', () => {
    const { ping, hear, clocks } = scene();
    ping([ben, -HOUR_MS]);
    expect(clocks.view().aheadMs).toBe(HOUR_MS);
    hear(ben);
    expect(clocks.view().aheadMs).toBeUndefined();
  });

  it('may differ by a few minutes', () => {
    const { ping, told } = scene();
    ping([ben, 4 * 60_000], [cem, -4 * 60_000]);
    expect(told()).toEqual([]);
  });

  it('say nothing with what waited while this computer slept', () => {
    const { ping, hear, sleep, clocks, told } = scene();
    ping([ben]);
    sleep(8 * HOUR_MS);
    for (const late of [6_000, 4_000, 2_000]) hear(ben, late - 8 * HOUR_MS);
    ping([ben]);
    expect([told(), clocks.view().aheadMs]).toEqual([[], undefined]);
  });

  it('say nothing with random nonces, as nodes of earlier versions send them', () => {
    const { clocks, pass, told } = scene();
    for (let time = 0; time < 2_000; time += 1) {
      clocks.onNonce(ben, randomBytes(16).toString('base64url'));
      pass(2_000);
    }
    expect(told()).toEqual([]);
  });

  it('count for an hour after the end of a link', () => {
    const { ping, pass, clocks } = scene();
    ping([ben, -HOUR_MS]);
    pass(HOUR_MS / 2);
    expect(clocks.view().aheadMs).toBe(HOUR_MS);
    pass(HOUR_MS);
    expect(clocks.view().aheadMs).toBeUndefined();
  });
});

describe('a clock that shows a time before the kit was made', () => {
  it('is behind, also without any peer', () => {
    const { clocks, pass, setClock, told } = scene();
    clocks.review();
    expect(told()).toEqual([]);
    setClock(-3 * DAY_MS);
    for (let time = 0; time < 100; time += 1) {
      clocks.review();
      pass(5_000);
    }
    expect(told()).toEqual([{ aheadMs: -DAY_MS, peers: [], isSure: true }]);
    expect(clocks.possible()).toEqual({ earliest: MADE_MS, latest: Infinity });
  });

  it('is the wrong one of two', () => {
    const { clocks, ping, setClock } = scene();
    ping([ben, -3 * DAY_MS]);
    expect(clocks.view().aheadMs).toBeUndefined();
    setClock(-3 * DAY_MS);
    ping([ben]);
    expect(clocks.view()).toEqual({ aheadMs: -3 * DAY_MS, peers: [ben], isSure: true });
  });
});

describe('the time now', () => {
  const possible = (aheadMs: number, ...peers: readonly (readonly [Did, number?])[]) => {
    const { clocks, ping, setClock } = scene();
    setClock(aheadMs);
    ping(...peers);
    // `ping` takes six seconds.
    const { earliest, latest } = clocks.possible();
    return [earliest - START_MS - 6_000, latest - START_MS - 6_000];
  };

  it('is the one of two peers that agree, whether our clock is ahead or behind', () => {
    expect(possible(DAY_MS, [ben], [cem])).toEqual([0, 0]);
    expect(possible(-DAY_MS, [ben], [cem])).toEqual([0, 0]);
    expect(possible(0, [ben, -DAY_MS], [cem])).toEqual([0, 0]);
  });

  it('is either of two clocks that disagree', () => {
    expect(possible(0, [ben, -DAY_MS])).toEqual([-DAY_MS, 0]);
    expect(possible(-DAY_MS, [ben])).toEqual([-DAY_MS, 0]);
    expect(possible(0, [ben, DAY_MS])).toEqual([0, DAY_MS]);
  });
});
