/** What the owner of a node reads about nodes that it cannot link with, and about addresses. */
import { networkInterfaces } from 'node:os';
import { describe, expect, it } from 'vitest';
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import type { NodeEvent } from '#contracts/node.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { dialLines, joiningLines } from '#reference/commands/node/network/link-advice.ts';
import {
  warnIfNoPeers,
  NO_PEERS_WARNING_MS,
} from '#reference/commands/node/network/no-peers-warning.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { whyHopeless } from '#reference/operations/network/hopeless-address.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';
import { quoted } from '#reference/terminal/text.ts';

const home = homeAt('/home/ann/ann');
const isWide = (line: string): boolean => line.length > 80;
const LOW = '1'.repeat(64);
const HIGH = 'f'.repeat(64);

const foreignerOf = (peer: string, network: string) => ({
  peer,
  proven: true,
  address: '10.0.0.7',
  network: network as NetworkId,
});

/** What the owner of a node in `own` reads of a node in `other`, which has a name if it is a member of `own`. */
const read = (own: string, other: string, isMember: boolean): readonly string[] => {
  const peer = isMember ? 'bob' : '...Zk2aaaaa';
  return joiningLines([foreignerOf(peer, other)], { name: 'corner', id: own }, home);
};

/** Whether somebody moves who follows these lines, after a talk with the other owner. */
const moves = (lines: readonly string[], isMemberThere: boolean): boolean => {
  const text = lines.join('\n');
  const isTold = /you are a member there, join that one/.test(text);
  return text.includes('npm run node join') || (isTold && isMemberThere);
};

describe('two networks', () => {
  it.each([
    [false, false, 'high'],
    [true, false, 'high'],
    [false, true, 'low'],
    [true, true, 'high'],
  ])(
    'become one: low names high %s, high names low %s, so %s moves',
    (lowNames, highNames, who) => {
      const low = read(LOW, HIGH, lowNames);
      const high = read(HIGH, LOW, highNames);
      expect([moves(low, highNames), moves(high, lowNames)]).toEqual([
        who === 'low',
        who === 'high',
      ]);
      for (const lines of [low, high]) {
        expect(lines.length).toBeLessThan(9);
        expect(lines.filter(isWide)).toEqual([]);
      }
    },
  );
});

it('a member who has moved to the network that stays calls nobody back', () => {
  const there = ['...Zk2aaaaa', 'dora'].map((peer) => foreignerOf(peer, LOW));
  for (const foreign of [there, there.toReversed()]) {
    const lines = joiningLines(foreign, { name: 'corner', id: HIGH }, home).join('\n');
    expect(lines).toContain('everybody in corner');
    expect(lines).not.toContain('dora');
  }
});

describe('an address to dial', () => {
  const hash = 'A'.repeat(43);
  const quic = '0.0.0.0:7001';
  const web = `0.0.0.0:7001/${hash}`;
  const [lan] = Object.values(networkInterfaces())
    .flatMap((infos = []) => infos)
    .filter(({ family }) => family === 'IPv4');

  it.each([
    ['nowhere', quic, /^expected host:port, such as 127\.0\.0\.1:7001$/],
    ['10.0.0.7:0', quic, /^expected host:port/],
    ['10.0.0.7:7001/AAAA', web, /^expected host:port\/hash$/],
    ['fd33::2:7001', quic, /needs brackets/],
    ['[fe80::1%e0]:7001', web, /zone/],
    ['0.0.0.0:9000', quic, /stands for all addresses.*192\.168\.1\.20:9000$/],
    [`[::]:9000/${hash}`, web, new RegExp(`192\\.168\\.1\\.20:9000/${hash}$`)],
    ['0.0.0.0:9000', undefined, /stands for all addresses/],
    ['localhost:7001', quic, /this node itself/],
    ['127.0.0.1:7001', '127.0.0.1:7001', /this node itself/],
    [`${lan!.address}:7001`, quic, /this node itself/],
    ['[::1]:7001', '[::]:7001', /this node itself/],
    ['10.0.0.7:7001', web, /host:port\/hash, because this node uses WebTransport/],
    [`10.0.0.7:7001/${hash}`, quic, /because this node uses QUIC/],
  ])('%s is refused at a node that listens at %s', (address, own, reason) => {
    expect(whyHopeless(address, own)).toMatch(reason);
  });

  it.each([
    ['10.0.0.7:7001', quic],
    ['ben:7001', quic],
    ['127.0.0.1:7002', quic],
    ['127.0.0.1:7001', '127.0.0.2:7001'],
    ['[::1]:7001', quic],
    [`10.0.0.7:7001/${hash}`, web],
    ['10.0.0.7:7001', undefined],
    ['10.0.0.7:7001', 'ann'],
  ])('%s is dialled by a node that listens at %s', (address, own) => {
    expect(whyHopeless(address, own)).toBeUndefined();
  });

  it('is printed so that others can type it', () => {
    const usual = dialLines(['10.0.0.7:7001'], homeAt('.murmuration'));
    expect(usual).toContain('    npm run node dial 10.0.0.7:7001');
    expect(dialLines(['10.0.0.7:7001'], home)).toContain(
      '    npm run node dial 10.0.0.7:7001 data DIR',
    );
  });
});

describe('a node that finds nobody', () => {
  const run = (
    reason: string | undefined,
    foreigners: readonly Foreigner[],
    linkedAtMs?: number,
  ) => {
    const scheduler = createScheduler(0);
    const printed: string[] = [];
    const listeners = new Set<(event: NodeEvent) => void>();
    const cancel = warnIfNoPeers({
      node: {
        peers: () => [],
        foreigners: () => foreigners,
        search: { places: [], reason },
        watch(listener) {
          listeners.add(listener);
          return () => void listeners.delete(listener);
        },
      },
      home,
      after: scheduler.after,
      print: (lines) => printed.push(...lines),
    });
    if (linkedAtMs !== undefined) {
      scheduler.after(linkedAtMs, () => {
        for (const tell of listeners) tell({ event: 'connected', peer: 'did:key:z6Mkx' as Did });
      });
    }
    return { scheduler, printed, cancel, listeners };
  };

  it('says so once, and what to type', () => {
    const { scheduler, printed, listeners } = run(undefined, []);
    scheduler.runUntil(NO_PEERS_WARNING_MS - 1);
    expect(printed).toEqual([]);
    scheduler.runUntil(10 * NO_PEERS_WARNING_MS);
    expect(printed.filter((line) => line.includes('no other node'))).toHaveLength(1);
    expect(printed.at(-1)).toBe(`    npm run node peers data ${quoted(home.directory)}`);
    expect(printed.filter(isWide)).toEqual([]);
    expect(listeners.size).toBe(0);
  });

  it('is silent if a peer was there, if the reason is known, and after its end', () => {
    const foreigner = { did: 'did:key:z6Mkx' as Did } as Foreigner;
    const all = [run(undefined, [], 1_000), run('no multicast', []), run(undefined, [foreigner])];
    const ended = run(undefined, []);
    ended.cancel();
    for (const { scheduler, printed } of [...all, ended]) {
      scheduler.runUntil(10 * NO_PEERS_WARNING_MS);
      expect(printed).toEqual([]);
    }
  });
});
