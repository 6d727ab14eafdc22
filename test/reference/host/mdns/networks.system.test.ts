/**
 * Discovery on the computers that people have: with container bridges and a VPN, without a network at the start, carried to
 * another one, asleep.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { messageOf } from '#contracts/faults.ts';
import { wordsToRun } from '#start/built.mjs';
import { cleanUp, MAIN, until, type Started } from '#test/support/command.ts';
import { layCable, whyNoCable, type Cable, type Machine } from '#test/support/namespaces.ts';
import { twoHomes } from '#test/support/two-homes.ts';

const absent = whyNoCable();
if (absent !== undefined) process.stdout.write(`computers among networks, skipped: ${absent}\n`);

const MDNS = wordsToRun('test/reference/host/mdns/mdns-child.ts');

/** The next thing of this kind that a program says after `from` characters. */
const says = async (program: Started, pattern: RegExp, from = 0): Promise<RegExpExecArray> =>
  until(pattern.source, () => pattern.exec(program.out().slice(from)) ?? undefined).catch(
    (error: unknown) => {
      throw new Error(`${messageOf(error)}; said: ${program.out()}${program.err()}`);
    },
  );

describe.skipIf(absent !== undefined)('a computer', () => {
  let cable: Cable;
  let others: Cable[];
  beforeEach(() => {
    cable = layCable();
    others = [];
  });
  afterEach(() => {
    for (const each of [cable, ...others]) each.remove();
  });
  afterAll(cleanUp);

  /** mDNS of a node that listens at all addresses. */
  const appear = async (machine: Machine): Promise<{ did: string; node: Started }> => {
    const node = machine.launch(process.execPath, [...MDNS, '0.0.0.0:7001']);
    const [, did = ''] = await says(node, /self (did:key:\S+)/);
    return { did, node };
  };
  const unplug = ({ device, ip }: Machine): void => ip(`address flush dev ${device}`);
  const plug = ({ device, ip }: Machine, address: string): void => {
    ip(`address add ${address}/24 dev ${device}`);
    ip(`route replace 224.0.0.0/4 dev ${device}`);
  };

  it.each([
    [
      'a container bridge that is listed first',
      '10.77.0.1',
      [
        'link add docker0 index 2 type bridge',
        'link add member type veth peer name container',
        'link set member master docker0 up',
        'link set container up',
        'address add 172.17.0.1/16 dev docker0',
        'link set docker0 up',
      ],
    ],
    [
      'a VPN that has the default route and no multicast',
      '10.77.0.1 10.8.0.2',
      [
        'link add tun0 type veth peer name far',
        'link set tun0 multicast off arp off',
        'link set far up',
        'address add 10.8.0.2/32 dev tun0',
        'link set tun0 up',
        'route add default dev tun0',
      ],
    ],
  ])('with %s finds its neighbour and is found', async (_, addresses, commands) => {
    const { left, right } = cable;
    for (const command of commands) left.ip(command);
    const [one, two] = await Promise.all([appear(left), appear(right)]);
    await says(one.node, new RegExp(`found ${two.did} 10.77.0.2:7001`));
    await says(two.node, new RegExp(`found ${one.did} 10.77.0.1:7001`));
    // People read first where neighbours are.
    expect(await says(one.node, new RegExp(`searching ${addresses}\\n`))).toHaveLength(1);
    unplug(left);
    if (addresses === '10.77.0.1') await says(one.node, /searching this computer is in no network/);
  });

  it('finds its neighbours on each of two networks', async () => {
    const { left } = cable;
    const second = layCable('10.78.0');
    others.push(second);
    second.left.ip(`link set ${second.left.device} netns ${left.name}`);
    left.ip(`address add 10.78.0.1/24 dev ${second.left.device}`);
    left.ip(`link set ${second.left.device} up`);
    const [one, two, three] = await Promise.all([left, cable.right, second.right].map(appear));
    await says(one!.node, new RegExp(`found ${two!.did} 10.77.0.2:7001`));
    await says(one!.node, new RegExp(`found ${three!.did} 10.78.0.2:7001`));
    await says(two!.node, new RegExp(`found ${one!.did} 10.77.0.1:7001`));
    await says(three!.node, new RegExp(`found ${one!.did} 10.78.0.1:7001`));
    expect(two!.node.out()).not.toContain(three!.did);
  });

  it('without a network at the start finds its neighbour when it has one', async () => {
    const { left, right } = cable;
    unplug(left);
    const [one, two] = await Promise.all([appear(left), appear(right)]);
    await says(one.node, /searching this computer is in no network/);
    plug(left, '10.77.0.1');
    await says(one.node, new RegExp(`found ${two.did} 10.77.0.2:7001`));
    await says(two.node, new RegExp(`found ${one.did} 10.77.0.1:7001`));
    expect(await says(one.node, /searching 10\.77\.0\.1/)).toHaveLength(1);
  });

  it('forgets who was in a network that it has left, and finds them in the next one', async () => {
    const { left, right } = cable;
    const [one, two] = await Promise.all([appear(left), appear(right)]);
    await says(one.node, new RegExp(`found ${two.did} 10.77.0.2:7001`));
    for (const machine of [left, right]) unplug(machine);
    await says(one.node, new RegExp(`lost ${two.did}`));
    const from = one.node.out().length;
    plug(left, '192.168.44.1');
    plug(right, '192.168.44.2');
    await says(one.node, new RegExp(`found ${two.did} 192.168.44.2:7001`), from);
    const found = new RegExp(`found ${one.did} 192.168.44.1:7001`);
    expect(await says(two.node, found)).toHaveLength(1);
  });

  it('with an interface that has been replaced is found again by those who come later', async () => {
    const { left, right } = cable;
    const one = await appear(left);
    left.ip(`link set ${left.device} down`);
    left.ip(`link set ${left.device} name wlan0`);
    left.ip('link set wlan0 up');
    left.ip('route replace 224.0.0.0/4 dev wlan0');
    // The interface itself goes too, with all who were listening on it.
    const next = layCable('10.79.0');
    others.push(next);
    left.ip('link delete wlan0');
    next.left.ip(`link set ${next.left.device} netns ${left.name}`);
    next.right.ip(`link set ${next.right.device} netns ${right.name}`);
    left.ip(`link set ${next.left.device} name wlan0`);
    left.ip('address add 10.77.0.1/24 dev wlan0');
    left.ip('link set wlan0 up');
    right.ip(`address add 10.77.0.2/24 dev ${next.right.device}`);
    right.ip(`link set ${next.right.device} up`);
    const two = await appear(right);
    await says(one.node, new RegExp(`found ${two.did} 10.77.0.2:7001`));
    const found = new RegExp(`found ${one.did} 10.77.0.1:7001`);
    expect(await says(two.node, found)).toHaveLength(1);
  });

  it('that has slept forgets everybody, and finds who is still there', async () => {
    const [one, two] = await Promise.all([cable.left, cable.right].map(appear));
    await says(one!.node, new RegExp(`found ${two!.did} 10.77.0.2:7001`));
    const from = one!.node.out().length;
    one!.node.child.kill('SIGSTOP');
    await sleep(7_000);
    one!.node.child.kill('SIGCONT');
    const again = new RegExp(`lost ${two!.did}[^]*found ${two!.did} 10.77.0.2:7001`);
    expect(await says(one!.node, again, from)).toHaveLength(1);
  });

  it.each(['quic', 'webtransport'])(
    'is linked with its neighbour again after both were carried to another network, over %s',
    async (transport) => {
      const homes = await twoHomes();
      const machines = [cable.left, cable.right];
      const nodes = machines.map((machine, index) =>
        machine.launch(process.execPath, [
          ...MAIN,
          'node',
          'start',
          'json',
          'transport',
          transport,
          'data',
          homes[index]!.directory,
        ]),
      );
      const [alice] = nodes as [Started, Started];
      await says(alice, /"event":"connected"/);
      for (const machine of machines) unplug(machine);
      plug(cable.left, '192.168.44.1');
      plug(cable.right, '192.168.44.2');
      const again = /"event":"disconnected"[^]*"event":"connected"/;
      expect(await says(alice, again)).toHaveLength(1);
      for (const { child } of nodes) child.kill('SIGKILL');
    },
  );
});
