/**
 * Sends and receives the mDNS packets of all networks of this computer on one socket.
 *
 * A socket sends multicast on one network at a time. So packets wait for each other, and the network is chosen before
 * each one. One socket for each address would need no such order. But it would take the unicast packets for that
 * address, which belong to the system's own mDNS service.
 *
 * The socket is bound to 0.0.0.0, because on Linux one that is bound to an address of an interface receives no
 * multicast.
 */
import { createSocket } from 'node:dgram';
import multicastDns from 'multicast-dns';
import type { QueryOutgoingPacket, QueryPacket, ResponsePacket } from 'multicast-dns';
import { messageOf } from '#contracts/faults.ts';
import { GROUP } from './interfaces.ts';
import type { Answer } from './service.ts';

/** The IP time to live that RFC 6762 section 11 asks for. */
const HOPS = 255;

export interface MulticastOptions {
  readonly port: number | undefined;
  /** Is called for each query, with the address of its sender. */
  readonly asked: (packet: QueryPacket, source: string) => void;
  readonly answered: (packet: ResponsePacket, source: string) => void;
  /** Is called for a datagram that is not valid DNS. */
  readonly garbled: () => void;
  /** No packet could be sent from this own address, or none can be received on its network. */
  readonly failed: (address: string, error: unknown) => void;
  /** The socket has gone without `close`. Nothing works any more. */
  readonly died: (reason: string) => void;
}

export interface Multicast {
  /** Begins to receive the packets of the interface with this address. It is safe to call again. */
  join(address: string): void;
  /** Stops receiving, for all addresses of the interface. */
  leave(address: string): void;
  /** Sends from this own address, on its network. Resolves when the packet has left, or cannot. */
  respond(address: string, answers: readonly Answer[]): Promise<void>;
  query(address: string, packet: QueryOutgoingPacket): Promise<void>;
  /** Closes the socket. It is safe to call twice. */
  close(): Promise<void>;
}

/** The library repeats the errors of the socket, which are handled there. */
const ignore = (): void => undefined;

/** Opens the socket. Rejects with the system's error if the port cannot be bound. */
export const openMulticast = async (options: MulticastOptions): Promise<Multicast> => {
  const { port, asked, answered, garbled, failed, died } = options;
  const socket = createSocket({ type: 'udp4', reuseAddr: true });
  const mdns = multicastDns({
    socket,
    bind: '0.0.0.0',
    // The library would follow the interfaces by itself, and send on one of them.
    multicast: false,
    ...(port === undefined ? {} : { port }),
  });
  let isClosed = false;
  const close = (): Promise<void> => {
    isClosed = true;
    return new Promise((resolve) => {
      try {
        mdns.destroy(resolve);
      } catch {
        resolve(); // The socket is closed already.
      }
    });
  };
  try {
    await new Promise<void>((resolve, reject) => {
      mdns.once('ready', resolve);
      mdns.once('error', reject);
    });
    socket.setMulticastTTL(HOPS);
    socket.setMulticastLoopback(true);
  } catch (error) {
    mdns.on('error', ignore);
    await close();
    throw error;
  }

  const die = (reason: string): void => {
    if (isClosed) return;
    isClosed = true;
    died(reason);
  };
  socket.on('error', (error) => die(`the mDNS socket broke: ${messageOf(error)}`));
  socket.on('close', () => die('the mDNS socket was closed'));
  mdns.on('error', ignore);
  mdns.on('warning', garbled);
  mdns.on('query', (packet, { address }) => asked(packet, address));
  mdns.on('response', (packet, { address }) => answered(packet, address));

  type Told = (error: Error | null) => void;
  let last = Promise.resolve();
  const sendFrom = (address: string, send: (told: Told) => void): Promise<void> => {
    last = last.then(
      () =>
        new Promise((resolve) => {
          if (isClosed) return resolve();
          try {
            socket.setMulticastInterface(address);
            send((error) => {
              if (error) failed(address, error);
              resolve();
            });
          } catch (error) {
            // The address has gone since.
            failed(address, error);
            resolve();
          }
        }),
    );
    return last;
  };

  return {
    join(address) {
      try {
        socket.addMembership(GROUP, address);
      } catch (error) {
        // EADDRINUSE means that the interface has joined already, through another of its addresses.
        if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') failed(address, error);
      }
    },
    leave(address) {
      try {
        socket.dropMembership(GROUP, address);
      } catch {
        // The interface has gone, and the membership with it.
      }
    },
    respond: (address, answers) =>
      sendFrom(address, (told) => mdns.respond({ answers: [...answers] }, told)),
    query: (address, packet) => sendFrom(address, (told) => mdns.query(packet, told)),
    close,
  };
};
