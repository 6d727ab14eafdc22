/** All addresses of a name, in virtual time. The tests in quic/ and webtransport/ reach real peers so. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { DialResult } from '#contracts/transport.ts';
import type { Refusal } from '#reference/host/transport/dials.ts';
import { addressesOf, addressToBind, inTurn } from '#reference/host/transport/names.ts';
import { race } from '#reference/host/transport/race.ts';
import type { Reached } from '#reference/host/transport/race.ts';

/** What a greeting answers here: which address won. */
const won = (ip: string): DialResult => ({ status: 'refused', reason: `greeted ${ip}` });
const reached = (ip: string): Reached => ({
  status: 'reached',
  greet: () => Promise.resolve(won(ip)),
});
const refusal = (status: Refusal['status'], reason: string): Refusal => ({ status, reason });

/** A race in which each address answers after so many milliseconds, or never. */
const start = (answers: { readonly [ip: string]: readonly [number, Reached | Refusal] | null }) => {
  const givingUp = new AbortController();
  const log: string[] = [];
  const foreseen: (Refusal | undefined)[] = [];
  const began = Date.now();
  const dial = {
    givenUp: givingUp.signal,
    foresee: (result: Refusal | undefined) => void foreseen.push(result),
  };
  const result = race(Object.keys(answers), dial, (ip, givenUp) => {
    log.push(`${Date.now() - began} ${ip}`);
    givenUp.addEventListener('abort', () => log.push(`${Date.now() - began} ${ip} given up`));
    return new Promise((resolve) => {
      const answer = answers[ip];
      if (answer) setTimeout(() => resolve(answer[1]), answer[0]);
    });
  });
  return { result, log, foreseen, giveUp: () => givingUp.abort() };
};

describe('all addresses of a name', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('are tried a quarter of a second apart, and the first that answers wins', async () => {
    const { result, log } = start({
      '::1': null,
      '127.0.0.1': [10, reached('127.0.0.1')],
      '10.0.0.7': [1, reached('10.0.0.7')],
    });
    await vi.runAllTimersAsync();
    expect(await result).toEqual(won('127.0.0.1'));
    expect(log).toEqual(['0 ::1', '250 127.0.0.1', '260 ::1 given up']);
  });

  it('only the winner is greeted where two answer', async () => {
    const { result, log } = start({ a: [300, reached('a')], b: [50, reached('b')] });
    await vi.runAllTimersAsync();
    expect(await result).toEqual(won('a'));
    expect(log).toEqual(['0 a', '250 b', '300 b given up']);
  });

  it('the next one is tried at once when one has failed', async () => {
    const { result, log } = start({
      a: [5, refusal('unreachable', 'nobody')],
      b: [5, reached('b')],
    });
    await vi.runAllTimersAsync();
    expect(await result).toEqual(won('b'));
    expect(log).toEqual(['0 a', '5 b']);
  });

  it('another peer at one of them is what is told where none is right', async () => {
    const other = refusal('wrong_identity', 'somebody else');
    const { result, foreseen } = start({ a: [5, other], b: [5, refusal('unreachable', 'nobody')] });
    await vi.runAllTimersAsync();
    expect(await result).toEqual(other);
    expect(foreseen.at(-1)).toEqual(other);
  });

  it('all of them are given up with the dial, and no other is begun', async () => {
    const { result, log, giveUp } = start({ a: null, b: null, c: null });
    await vi.advanceTimersByTimeAsync(260);
    giveUp();
    await vi.runAllTimersAsync();
    expect(await result).toMatchObject({ status: 'unreachable' });
    expect(log).toEqual(['0 a', '250 b', '260 a given up', '260 b given up']);
  });

  it('are put in an order in which the families take turns', () => {
    expect(inTurn(['::1', '::2', '::3', '10.0.0.1', '::1', '10.0.0.2'])).toEqual([
      '::1',
      '10.0.0.1',
      '::2',
      '10.0.0.2',
      '::3',
    ]);
    expect(inTurn(['10.0.0.1', '::1', '::2'])).toEqual(['10.0.0.1', '::1', '::2']);
  });
});

describe('looking up', () => {
  it('an IP address is itself, and an IPv4-mapped one is plain IPv4', async () => {
    expect(await addressesOf('10.0.0.7')).toEqual(['10.0.0.7']);
    expect(await addressesOf('::ffff:10.0.0.7')).toEqual(['10.0.0.7']);
  });

  it('localhost is both loopback addresses, whatever the hosts file says', async () => {
    expect(await addressesOf('localhost')).toEqual(expect.arrayContaining(['127.0.0.1', '::1']));
  });

  it('any other name is looked up by the system', async () => {
    // Every system knows the spelling `127.1`, but Node.js does not take it for an IP address.
    const both = [addressesOf('127.1'), addressesOf('127.1')];
    expect(await Promise.all(both)).toEqual([['127.0.0.1'], ['127.0.0.1']]);
    expect(await addressToBind('127.1')).toBe('127.0.0.1');
  });

  it('a name without an address says so', async () => {
    // No name can look like this, so no server is asked.
    await expect(addressesOf('a..b')).rejects.toThrow(/no address is known for the name a\.\.b/);
  });
});
