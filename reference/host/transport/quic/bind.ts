/**
 * Opens the UDP sockets of a QUIC listener, all at one port. Listening on `::` takes two sockets, because the native
 * layer's socket at `::` receives no IPv4 (measured).
 */
import { formatAddress } from '../address.ts';
import type { HostPort } from '../address.ts';
import { addressToBind } from '../names.ts';
import { bindFault, isEverywhere, isInUse } from '../parts.ts';
import type { QuicContext } from './context.ts';
import type { NativeServer } from './native.ts';

/** The number of tries to find a port: one that the system chose for IPv6 may be in use for IPv4. */
const PORT_TRIES_MAX = 8;

export interface Bound {
  /** The requested host, or `0.0.0.0` in place of `::` if the machine has no IPv6. */
  readonly host: string;
  readonly port: number;
  readonly servers: readonly NativeServer[];
}

type Bind = (ip: string, port: number) => NativeServer;

/** One socket for each family that the machine has, at the same port. */
const bindEverywhere = async (bind: Bind, wanted: number): Promise<Bound> => {
  for (let tries = 1; ; tries += 1) {
    let first: NativeServer;
    try {
      first = bind('::', wanted);
    } catch (error) {
      if (isInUse(error)) throw error;
      const only = bind('0.0.0.0', wanted);
      return { host: '0.0.0.0', port: only.port(), servers: [only] };
    }
    const port = first.port();
    try {
      return { host: '::', port, servers: [first, bind('0.0.0.0', port)] };
    } catch (error) {
      if (!isInUse(error)) return { host: '::', port, servers: [first] };
      await first.abort();
      if (wanted !== 0 || tries === PORT_TRIES_MAX) throw error;
    }
  }
};

/** Rejects with a Fault: `port_in_use`, or `settings_invalid` for an address that is not this machine's. */
export const bindAt = async (context: QuicContext, { host, port }: HostPort): Promise<Bound> => {
  const bind: Bind = (ip, at) => new context.native.Server(context.config, ip, at);
  try {
    const ip = await addressToBind(host);
    if (context.isClosed()) throw new Error('this transport is closed');
    if (isEverywhere(ip)) return await bindEverywhere(bind, port);
    const server = bind(ip, port);
    return { host, port: server.port(), servers: [server] };
  } catch (error) {
    throw bindFault(formatAddress({ host, port }), error);
  }
};
