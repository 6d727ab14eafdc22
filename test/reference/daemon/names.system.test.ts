/**
 * A node that is to dial names while no name server answers, as in a Wi-Fi without internet. The test needs Linux and
 * root.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { cleanUp, launch, MAIN, temporary, within } from '#test/support/command.ts';
import { whyNoCable } from '#test/support/namespaces.ts';
import { twoHomes } from '#test/support/two-homes.ts';

const absent = whyNoCable('mount');
if (absent !== undefined) process.stdout.write(`names without an answer, skipped: ${absent}\n`);
afterAll(cleanUp);

/**
 * A script that sets up a machine of its own, with the file `$0` as its /etc/resolv.conf, and then runs the program.
 */
const MACHINE = `
ip link set lo up && mount --bind "$0" /etc/resolv.conf || exit 1
exec "$@"`;
/**
 * A name server that never answers, in the process of the node. It has an address of the hosts file, because the native
 * package of QUIC makes Node.js look up the names of all open sockets when it is loaded.
 */
const DEAF = `import { createSocket } from 'node:dgram'; createSocket('udp4').bind(53, '127.0.0.1').unref();`;

it.skipIf(absent !== undefined).each(['quic', 'webtransport'])(
  'a node over %s ends at once while names are looked up',
  async (transport) => {
    const resolver = join(temporary(), 'resolv.conf');
    // With these options, a look-up waits longer than this test may take.
    writeFileSync(resolver, 'nameserver 127.0.0.1\noptions timeout:30 attempts:5\n');
    const [{ directory }] = await twoHomes();
    const hash = transport === 'quic' ? '' : `/${'a'.repeat(43)}`;
    const names = ['a', 'b', 'c', 'd', 'e'].map((name) => `nobody-${name}:7001${hash}`);
    const deaf = `data:text/javascript,${encodeURIComponent(DEAF)}`;
    const machine = ['--net', '--mount', 'sh', '-c', MACHINE, resolver];
    const words = ['alone', 'data', directory, 'transport', transport, 'peers', names.join(',')];
    const program = [process.execPath, '--import', deaf, ...MAIN, 'node', 'start', ...words];
    const node = launch('unshare', [...machine, ...program]);
    await node.said(/nobody-e:7001.* was not looked up in time/);
    node.child.kill('SIGINT');
    expect(await within('the end', node.ended)).toMatchObject({ code: 0, err: '' });
  },
);
