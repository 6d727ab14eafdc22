/**
 * The listener of the QUIC transport: accepts connections on a port, and passes them to the caller as links.
 *
 * The native layer delivers a connection when its handshake is complete. A connection that does not open its stream in
 * time is aborted. At the limit `inboundLinksMax`, the oldest connection without a stream is aborted to make room. If
 * all connections are links, the new one is refused before it gets a stream.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Link, Listener } from '#contracts/transport.ts';
import { formatAddress } from '../address.ts';
import { bindAccepted } from '../binding.ts';
import { provenKey } from './identity.ts';
import type { NativeConnection, NativeServer } from './native.ts';
import { createLinkSet, placeToListen } from '../parts.ts';
import { bindAt } from './bind.ts';
import type { QuicContext } from './context.ts';
import type { StreamLink } from '../stream-link.ts';

/** An accept that fails at once must not turn its loop into a busy one. */
const FAILED_ACCEPT_PAUSE_MS = 10;

/** Makes a link from a connection whose handshake is complete. Gives undefined on failure, and never rejects. */
const admit = async (
  context: QuicContext,
  connection: NativeConnection,
): Promise<StreamLink | undefined> => {
  const deadline = setTimeout(() => connection.abort(), context.settings.dialTimeoutMs);
  try {
    const remoteKey = provenKey(connection.remoteMultiaddr());
    if (remoteKey === undefined) throw new Error('the peer proved no Ed25519 key');
    const stream = await connection.inboundStream();
    const binding = await bindAccepted(stream, ['icn/link/1', remoteKey, context.ownKey]);
    return context.keep(connection, 'listener', remoteKey, stream, binding);
  } catch {
    connection.abort();
    return undefined;
  } finally {
    clearTimeout(deadline);
  }
};

/** Accepts connections until the returned function is called. That function ends every accepted link. */
const serve = (
  context: QuicContext,
  servers: readonly NativeServer[],
  accepted: (link: Link) => void,
): (() => Promise<void>) => {
  const links = createLinkSet();
  let connectionCount = 0;
  /** Connections without a stream yet, oldest first. */
  const early = new Set<NativeConnection>();
  let isOpen = true;

  const take = async (connection: NativeConnection): Promise<void> => {
    if (!isOpen) return connection.abort();
    if (connectionCount >= context.settings.inboundLinksMax) {
      const [oldest] = early;
      if (oldest === undefined) return connection.abort();
      early.delete(oldest);
      oldest.abort();
    }
    connectionCount += 1;
    early.add(connection);
    const uncount = (): void => {
      connectionCount -= 1;
    };
    connection.closed().then(uncount, uncount);
    const link = await admit(context, connection);
    early.delete(connection);
    if (link === undefined) return;
    if (!isOpen) return link.close();
    links.add(link);
    accepted(link);
  };

  const acceptOn = async (server: NativeServer): Promise<void> => {
    for (;;) {
      const connection = await server.inboundConnection().catch(() => undefined);
      if (connection !== undefined) void take(connection);
      if (!isOpen) return;
      if (connection === undefined) await sleep(FAILED_ACCEPT_PAUSE_MS);
    }
  };
  const accepts = servers.map(acceptOn);

  return async () => {
    isOpen = false;
    await links.close();
    // Under a flood of handshakes, the native layer becomes idle late, or not at all while strangers keep their
    // handshakes alive: one stop in four took more than 5 s. All links are closed at this point, so the wait can be
    // limited.
    const isIdle = Promise.all(servers.map((server) => server.abort())).then(() =>
      Promise.all(accepts),
    );
    isIdle.catch(() => undefined);
    const late = Promise.withResolvers<void>();
    using _timer = setTimeout(late.resolve, context.settings.closeFlushMs);
    await Promise.race([isIdle, late.promise]);
  };
};

/** See Transport.listen. Closing the listener ends the links that it accepted. */
export const listen = async (
  context: QuicContext,
  address: string,
  accepted: (link: Link) => void,
): Promise<Listener> => {
  const { host, port, servers } = await bindAt(context, placeToListen(address));
  const stop = serve(context, servers, accepted);
  let stopped: Promise<void> | undefined;
  return {
    address: formatAddress({ host, port }),
    close: () => (stopped ??= stop()),
  };
};
