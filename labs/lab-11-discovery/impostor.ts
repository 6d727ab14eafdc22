/** Announces any DID on loopback, at a port where no node is. It notices who dials there, and never answers. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import { PROTOCOL } from '#contracts/messages.ts';
import { create } from '#reference/layers/discovery/discovery.ts';
import { startMdns } from '#reference/host/mdns/mdns.ts';

const LOOPBACK = '127.0.0.1';

export interface Impostor {
  readonly address: string;
  /** Packets that have come to this port. */
  readonly dialled: number;
  close(): Promise<void>;
}

/** Rejects with a Fault if this machine has no multicast: then nodes cannot find each other either. */
export const announce = async (did: Did): Promise<Impostor> => {
  const socket = createSocket('udp4');
  socket.bind(0, LOOPBACK);
  await once(socket, 'listening');
  let dialled = 0;
  socket.on('message', () => (dialled += 1));
  const address = `${LOOPBACK}:${socket.address().port}`;
  const mdns = await startMdns({
    self: did,
    version: PROTOCOL,
    address,
    discovery: create({ self: did }),
    report: () => {},
    interface: LOOPBACK,
  });
  if (mdns.unavailable !== undefined) {
    await mdns.close();
    socket.close();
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
      socket.close();
    },
  };
};
