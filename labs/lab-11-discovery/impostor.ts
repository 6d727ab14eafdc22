/**
 * Fakes peers for the scenario of lab 11 (discovery) in `story.ts`. It opens loopback ports behind which no node runs,
 * and announces any DID at such a port by mDNS.
 */
import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import { PROTOCOL } from '#contracts/messages.ts';
import type { Actor } from '#reference/commands/node-process.ts';
import { create } from '#reference/layers/discovery/discovery.ts';
import { startMdns } from '#reference/host/mdns/mdns.ts';
import { parseAddress } from '#reference/host/transport/address.ts';

const LOOPBACK = '127.0.0.1';

export interface Impostor {
  readonly address: string;
  /** The number of packets or connections that have reached this port of 127.0.0.1. */
  readonly dialled: number;
  close(): Promise<void>;
}

/**
 * Opens a port that never answers, and returns the address at which a node would dial it. Port 0 means any free port.
 */
type Trap = (wanted: number, onDial: () => void) => Promise<{ readonly address: string; close(): void }>;

const TRAPS: { readonly [Name in Actor['transport']]: Trap } = {
  async QUIC(wanted, onDial) {
    const socket = createSocket('udp4', onDial).bind(wanted, LOOPBACK);
    await once(socket, 'listening');
    return { address: `${LOOPBACK}:${socket.address().port}`, close: () => socket.close() };
  },
  async WebTransport(wanted, onDial) {
    const server = createServer((socket) => {
      onDial();
      socket.destroy();
    }).listen(wanted, LOOPBACK);
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const certificate = randomBytes(32).toString('base64url');
    return { address: `${LOOPBACK}:${port}/${certificate}`, close: () => server.close() };
  },
};

/** Takes the port of a node that has ended, so that the node must choose another one. Gives a function that frees it. */
export const occupy = async (address: string, transport: Actor['transport']): Promise<() => void> => {
  try {
    return (await TRAPS[transport](parseAddress(address)!.port, () => {})).close;
  } catch (error) {
    // Another program was faster, which has the same effect.
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return () => {};
    throw error;
  }
};

/**
 * Announces a DID at a free port of `host`, which is a loopback address. Rejects with a Fault if this machine has no
 * multicast: then nodes cannot find each other either.
 */
export const announce = async (did: Did, transport: Actor['transport'], host = LOOPBACK): Promise<Impostor> => {
  let dialled = 0;
  const { address: bound, close } = await TRAPS[transport](0, () => (dialled += 1));
  const address = bound.replace(LOOPBACK, host);
  const mdns = await startMdns({
    self: did,
    version: PROTOCOL,
    address,
    certificate: () => parseAddress(address)?.certificate,
    discovery: create({ self: did }),
    report: () => {},
    interface: LOOPBACK,
  });
  if (mdns.unavailable !== undefined) {
    await mdns.close();
    close();
    throw new Fault(
      'node_unreachable',
      `nodes cannot find each other on this machine, because ${mdns.unavailable}. Check 11.8 shows your table packets that were recorded elsewhere`,
    );
  }
  return {
    address,
    get dialled() {
      return dialled;
    },
    async close() {
      await mdns.close();
      close();
    },
  };
};
