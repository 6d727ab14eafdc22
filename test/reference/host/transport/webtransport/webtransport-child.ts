/**
 * A peer over WebTransport in a process of its own: `webtransport-child.ts MODE [ADDRESS]`. It prints a line
 * when it has done its part.
 */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import type { Link } from '#contracts/transport.ts';
import { createPeer } from './webtransport-pair.ts';
import { until } from '../quic/quic-pair.ts';

const [mode = '', address = ''] = process.argv.slice(2);
const transport = createPeer();
const say = (line: string): void => void process.stdout.write(`${line}\n`);
const deaf = { received: () => undefined, drained: () => undefined, closed: () => undefined };

const dial = (): Promise<Link> =>
  new Promise((resolve, reject) => {
    transport.dial(address, undefined, (result) => {
      if (result.status === 'open') resolve(result.link);
      else reject(new Error(result.reason));
    });
  });

/**
 * One side gives up a link in the making after so many packets, at the moment when the next one has arrived and is not
 * read yet: as on a machine that wakes up after its dial has timed out. Returns false if the link opened before.
 */
const giveUpAfter = async (side: 'dialler' | 'listener', packetCount: number): Promise<boolean> => {
  const ends = { dialler: createPeer(), listener: createPeer() };
  const listener = await ends.listener.listen('127.0.0.1:0', (link) => link.open(deaf));
  const [, port = '', hash = ''] = /:(\d+)\/(.*)$/.exec(listener.address) ?? [];
  let passed = 0;
  const wire = createServer((near) => {
    const far = connect(Number(port), '127.0.0.1');
    const [from, to] = side === 'dialler' ? [far, near] : [near, far];
    for (const socket of [near, far]) {
      socket.on('error', () => undefined);
      socket.on('close', () => [near, far].forEach((end) => end.destroySoon()));
    }
    to.pipe(from);
    from.on('data', (bytes: Buffer) => {
      // After an immediate comes the network: the side gives up first and reads then.
      setImmediate(() => {
        to.write(bytes);
        if (passed === packetCount) void ends[side].close();
        passed += 1;
      });
    });
  });
  await new Promise<void>((resolve) => wire.listen(0, '127.0.0.1', resolve));
  const { port: wirePort } = wire.address() as AddressInfo;
  const isOpen = await new Promise<boolean>((resolve) => {
    ends.dialler.dial(`127.0.0.1:${wirePort}/${hash}`, undefined, ({ status }) =>
      resolve(status === 'open'),
    );
  });
  await Promise.all([ends.dialler.close(), ends.listener.close()]);
  await new Promise<void>((resolve) => wire.close(() => resolve()));
  return !isOpen;
};

const modes: Record<string, () => Promise<void>> = {
  /** Says 700 bytes of something longer and waits to be killed. */
  cut: async () => {
    const link = await dial();
    link.open(deaf);
    link.send(new Uint8Array(700).fill(7));
    await until(() => link.unsentBytes === 0, 'the bytes to leave');
    say('said');
    await once(process.stdin, 'end');
  },
  listen: async () => {
    const listener = await transport.listen('127.0.0.1:0', (link) => link.open(deaf));
    say(listener.address);
    await once(process.stdin, 'end');
  },
  /** What became of a dial. */
  status: async () => {
    transport.dial(address, undefined, ({ status }) => {
      say(status);
      process.exit(0);
    });
    await once(process.stdin, 'end');
  },
  /** Gives up links in the making at each of their moments, first at the one end, then at the other. */
  late: async () => {
    for (const side of ['dialler', 'listener'] as const) {
      for (let count = 0; await giveUpAfter(side, count); count += 1) say(`${side} ${count}`);
    }
    say('survived');
    process.exit(0);
  },
  /** Uses all there is, closes it, and leaves the rest to Node. */
  finish: async () => {
    const other = createPeer();
    const listener = await other.listen('127.0.0.1:0', (link) => link.open(deaf));
    const link = await new Promise<Link>((resolve) => {
      transport.dial(listener.address, undefined, (result) => {
        if (result.status === 'open') resolve(result.link);
      });
    });
    link.send(new Uint8Array(100_000));
    transport.dial(listener.address.replace(/:\d+/, ':9'), undefined, () => undefined);
    await Promise.all([transport.close(), other.close()]);
    say('closed');
  },
};

await modes[mode]?.();
