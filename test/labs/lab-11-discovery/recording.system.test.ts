/**
 * What Avahi announces for two nodes is understood: from the recording of lab 11, and from a new one,
 * made on a cable between two machines.
 *
 *     UPDATE_RECORDING=1 npx vitest run test/labs/lab-11-discovery/recording
 *
 * writes the new one in place of the old one.
 */
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import type { DiscoveryEvent } from '#contracts/discovery.ts';
import {
  recording,
  type Moment,
  type Packet,
  type Recording,
} from '#labs/lab-11-discovery/recording/recording.ts';
import { create } from '#reference/layers/discovery/discovery.ts';
import { SERVICE, sightingsIn } from '#reference/host/mdns/service.ts';
import { publicKeyOf } from '#reference/host/transport/quic/identity.ts';
import { didOf } from '#test/reference/host/transport/quic/quic-pair.ts';
import { cleanUp, until } from '#test/support/command.ts';
import { launchAvahi, layCable, whyNoCable } from '#test/support/namespaces.ts';

/** What a node is told that hears these packets and then nothing for three minutes. */
const heardIn = ({ dids, packets }: Recording): readonly string[] => {
  const discovery = create({ self: didOf(publicKeyOf(Buffer.alloc(32, 9))) });
  const nameOf = (did: string) => Object.keys(dids).find((name) => dids[name] === did);
  const textOf = (event: DiscoveryEvent): string =>
    [event.event, nameOf(event.did), event.address].filter(Boolean).join(' ');
  const events = packets.flatMap(({ atMs, source, records }) =>
    sightingsIn(records, source).flatMap((sighting) => discovery.sighted(atMs, sighting)),
  );
  return [...events, ...discovery.tick(packets.at(-1)!.atMs + 180_000)].map(textOf);
};

/** ben's goodbye was lost, so he is lost when his claims are over. */
const EXPECTED = [
  'found ann 10.77.0.2:7001',
  'found ben 10.77.0.2:7002',
  'found ann 10.77.0.3:7001',
  'found ben 10.77.0.3:7002',
  'lost ann 10.77.0.3:7001',
  'found ann 10.77.0.3:7003',
  'lost ann',
  'lost ben',
];

it('a node finds and loses the two nodes of the recording', () => {
  // After the move, ann and ben are announced in one packet, in any order.
  expect(heardIn(recording).toSorted()).toEqual(EXPECTED.toSorted());
});

it('each goodbye of the recording names a port, so check 11.8 can give it to a table', () => {
  const goodbyes = recording.packets
    .flatMap(({ source, records }) => sightingsIn(records, source))
    .filter(({ ttlSeconds }) => ttlSeconds === 0);
  expect(goodbyes.length).toBeGreaterThan(0);
  expect(goodbyes.filter(({ address }) => address.endsWith(':0'))).toEqual([]);
});

const FILE = fileURLToPath(import.meta.resolve('#labs/lab-11-discovery/recording/avahi.json'));
const LISTENER = fileURLToPath(new URL('listener.ts', import.meta.url));

const dids = {
  ann: didOf(publicKeyOf(Buffer.alloc(32, 1))),
  ben: didOf(publicKeyOf(Buffer.alloc(32, 2))),
};
type Name = keyof typeof dids;
const labelOf = (name: Name): string => dids[name].replace('did:key:', '');

/** Two nodes start on one computer, it gets another address, one of them ends, and packets are lost. */
const record = async (): Promise<Recording> => {
  const cable = layCable();
  try {
    const listener = cable.left.launch(process.execPath, [
      '--import',
      import.meta.resolve('tsx'),
      LISTENER,
      cable.left.address,
    ]);
    await listener.said(/listening/);
    const packets = (): Packet[] =>
      listener
        .out()
        .split('\n')
        .slice(1, -1)
        .map((line) => JSON.parse(line) as Packet)
        .filter(({ records }) => records.some(({ name }) => name.endsWith(SERVICE)));
    const avahi = launchAvahi(cable.right, ['sh']);
    const moments: Moment[] = [];
    const act = (text: string, ...commands: readonly string[]): void => {
      moments.push({ atMs: Date.now(), text });
      avahi.child.stdin!.write(`${commands.join('\n')}\n`);
    };
    const about = (name: Name): number =>
      packets().filter((packet) => JSON.stringify(packet).includes(labelOf(name))).length;
    /** Waits until `count` more packets have named this node. */
    const heard = async (name: Name, count: number): Promise<void> => {
      const before = about(name);
      await until(
        `${count} packets about ${name}`,
        () => about(name) >= before + count || undefined,
      );
    };
    const publish = (name: Name, port: number): string =>
      `avahi-publish --service ${labelOf(name)} _icn._tcp ${port} did=${dids[name]} v=icn/gossip/1 & ${name}=$!`;

    act(
      'ann starts at port 7001',
      'device=$(ls /sys/class/net | grep -v lo)',
      publish('ann', 7001),
    );
    await heard('ann', 3);
    act('ben starts on the same computer, at port 7002', publish('ben', 7002));
    await heard('ben', 3);
    act(
      'the computer moves from 10.77.0.2 to 10.77.0.3',
      'ip address delete 10.77.0.2/24 dev $device',
      'ip address add 10.77.0.3/24 dev $device',
      'ip route replace 224.0.0.0/4 dev $device',
    );
    await heard('ben', 4);
    act('ann ends', 'kill $ann');
    await heard('ann', 1);
    act(
      'for two seconds each packet is lost; ben ends, and ann starts at port 7003',
      // A queue of length 0 drops every packet.
      'tc qdisc add dev $device root pfifo limit 0',
      'kill $ben',
      publish('ann', 7003),
      'sleep 2',
      'tc qdisc delete dev $device root',
    );
    await heard('ann', 2);
    const startMs = moments[0]!.atMs;
    const since = <Timed extends { readonly atMs: number }>(all: readonly Timed[]): Timed[] =>
      all.map((each) => ({ ...each, atMs: each.atMs - startMs }));
    return { dids, moments: since(moments), packets: since(packets()) };
  } finally {
    cable.remove();
  }
};

afterAll(cleanUp);
const absent = whyNoCable('dbus-daemon', 'avahi-daemon', 'avahi-publish', 'tc');
if (absent !== undefined) process.stdout.write(`recording of Avahi, skipped: ${absent}\n`);

describe.skipIf(absent !== undefined)('Avahi', () => {
  it('announces what was recorded', async () => {
    const fresh = await record();
    if (process.env['UPDATE_RECORDING'] === '1') writeFileSync(FILE, JSON.stringify(fresh));
    expect(heardIn(fresh).toSorted()).toEqual(EXPECTED.toSorted());
  });
});
