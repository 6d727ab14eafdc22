/** A node whose peer is gone without a packet, or that was carried to another network itself, ends as any other. */
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { cleanUp, MAIN, within, type Started } from '#test/support/command.ts';
import { layCable, whyNoCable, type Cable, type Machine } from '#test/support/namespaces.ts';
import { twoHomes } from '#test/support/two-homes.ts';

const absent = whyNoCable();
if (absent !== undefined) process.stdout.write(`vanished peers, skipped: ${absent}\n`);

describe.skipIf(absent !== undefined)('SIGTERM ends both nodes', () => {
  let cable: Cable;
  beforeEach(() => void (cable = layCable()));
  afterEach(() => cable.remove());
  afterAll(cleanUp);

  const pull = ({ device, ip }: Machine): void => ip(`link set ${device} down`);
  const move = ({ device, ip }: Machine): void => {
    ip(`address flush dev ${device}`);
    ip(`address add 10.78.0.1/24 dev ${device}`);
    ip(`route replace 224.0.0.0/4 dev ${device}`);
  };

  it.each([
    ['quic', 'as soon as the cable is pulled', pull, false],
    ['webtransport', 'as soon as the cable is pulled', pull, false],
    ['webtransport', 'after the cable was pulled', pull, true],
    ['webtransport', 'after one has moved to another network', move, true],
  ] as const)('over %s %s', async (transport, _when, part, isNoticed) => {
    const homes = await twoHomes();
    const start = (machine: Machine, index: 0 | 1): Started => {
      const words = ['node', 'start', 'transport', transport, 'data', homes[index].directory];
      return machine.launch(process.execPath, [...MAIN, ...words]);
    };
    const nodes = [start(cable.left, 0), start(cable.right, 1)];
    await Promise.all(nodes.map((node) => node.said(/linked with/)));
    part(cable.left);
    if (isNoticed) await Promise.all(nodes.map((node) => node.said(/lost the link with/)));
    for (const { child } of nodes) child.kill('SIGTERM');
    for (const { ended } of nodes)
      expect(await within('the end', ended)).toMatchObject({ code: 0, err: '' });
  });
});
