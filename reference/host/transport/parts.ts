/**
 * The code that the QUIC and WebTransport transports share: errors of listening, the open links and listeners, and how
 * they are closed. Links close first, so that accepted frames are flushed. Then the listeners close, and last the
 * resources that the dials used.
 */
import { isIPv6 } from 'node:net';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Listener, Transport } from '#contracts/transport.ts';
import { addressHint, isAnywhere, parseAddress, type HostPort } from './address.ts';
import type { Dials } from './dials.ts';
import type { StreamLink } from './stream-link.ts';

/**
 * Whether an error means that the port is in use. It reads the message, because the native QUIC error has no code, and
 * Node's error has its code in the message. 10048 is WSAEADDRINUSE on Windows.
 */
export const isInUse = (error: unknown): boolean =>
  /in use|EADDRINUSE|10048/.test(messageOf(error));

/** Whether an error means a missing permission. Windows (WSAEACCES) also reserves ranges of ports above 1023. */
const isForbidden = (error: unknown): boolean =>
  /EACCES|permission denied|10013/i.test(messageOf(error));

/** Why an address could not be bound, for people. */
export const bindFault = (address: string, error: unknown): Fault => {
  const cause = isForbidden(error)
    ? 'this user may not open that port. Choose another above 1023, or 0 for any free one'
    : messageOf(error);
  return isInUse(error)
    ? new Fault(
        'port_in_use',
        `${address} is in use by another program: choose another port, or 0 for any free one.`,
        { cause: error },
      )
    : new Fault('settings_invalid', `Cannot listen at ${address}: ${cause}.`, { cause: error });
};

/** Whether a host is `::`, in any spelling: all addresses of this machine, IPv6 and IPv4. */
export const isEverywhere = (host: string): boolean => isAnywhere(host) && isIPv6(host);

/** Parses the address to listen on. Throws a Fault if it is invalid. */
export const placeToListen = (address: string): HostPort => {
  const place = parseAddress(address);
  if (place !== undefined) return place;
  throw new Fault(
    'settings_invalid',
    `Expected host:port to listen at, got "${address}"${addressHint(address)}.`,
  );
};

/** The open links of a transport. */
export interface LinkSet {
  /** Keeps a link in the set until it has ended. */
  add(link: StreamLink): void;
  /** Ends them all; resolves when all are gone. */
  close(): Promise<void>;
}

export const createLinkSet = (): LinkSet => {
  const links = new Set<StreamLink>();
  return {
    add(link) {
      links.add(link);
      void link.gone.then(() => links.delete(link));
    },
    async close() {
      for (const link of links) link.close();
      await Promise.all(Array.from(links, (link) => link.gone));
    },
  };
};

export interface TransportParts {
  readonly links: LinkSet;
  readonly dials: Dials;
  readonly listen: Transport['listen'];
  /** Called before anything is closed. After this call, nothing new may be opened. */
  readonly closing: () => void;
  /** Called after all links and listeners are closed. */
  readonly released: () => void;
}

export const createTransport = (parts: TransportParts): Transport => {
  const listeners = new Set<Listener>();
  let closed: Promise<void> | undefined;

  const listen: Transport['listen'] = async (address, accepted) => {
    const bound = await parts.listen(address, accepted);
    const listener: Listener = {
      get address() {
        return bound.address;
      },
      close: () => {
        listeners.delete(listener);
        return bound.close();
      },
    };
    listeners.add(listener);
    return listener;
  };

  const closeAll = async (): Promise<void> => {
    parts.closing();
    parts.dials.cancel();
    await parts.links.close();
    await Promise.all(Array.from(listeners, (listener) => listener.close()));
    parts.released();
  };

  return { listen, dial: parts.dials.dial, close: () => (closed ??= closeAll()) };
};
