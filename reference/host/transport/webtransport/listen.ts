/**
 * The listener of the WebTransport transport: accepts connections on a TCP port, and passes them to the caller as
 * links.
 *
 * A connection must become a link within `dialTimeoutMs`, and the number of connections is limited. Each connection may
 * have one session with one stream. Everything else that HTTP offers (other methods, WebSocket, HTTP/1) is refused.
 */
import type { Http2SecureServer, Http2Session, Http2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { Link, Listener } from '#contracts/transport.ts';
import { formatAddress, plainIp } from '../address.ts';
import type { HostPort } from '../address.ts';
import { bindAccepted } from '../binding.ts';
import { hashOf } from './certificate.ts';
import type { Certificate } from './certificate.ts';
import { bindFault, createLinkSet, isEverywhere, isInUse, placeToListen } from '../parts.ts';
import { addressToBind } from '../names.ts';
import type { StreamLink } from '../stream-link.ts';
import type { WebTransportContext } from './context.ts';
import {
  endConnection,
  guardParser,
  guardSession,
  loadLibrary,
  PATH,
  prepareConnection,
  windowsOf,
} from './library.ts';
import type { NativeSession, WebTransportServer } from './library.ts';
import { createBoundedStream } from './stream.ts';

/** One TCP connection that came in. */
interface Arrival {
  readonly socket: Socket;
  readonly deadline: NodeJS.Timeout;
  /** The hash of the certificate that this connection was shown. After a renewal, it is not the current one. */
  certificate?: string;
  /** Whether the connection has used up its one session. */
  isTaken: boolean;
  isLink: boolean;
}

const placeOf = ({ remoteAddress, remotePort }: Socket | TLSSocket): string =>
  formatAddress({ host: plainIp(remoteAddress ?? ''), port: remotePort ?? 0 });

/** Makes a link from a session. Gives undefined on failure, and never rejects. */
const admit = async (
  context: WebTransportContext,
  { jsobj: session }: NativeSession,
  connection: Http2Session,
  certificate: string,
  remoteAddress: string,
): Promise<StreamLink | undefined> => {
  const ended = new Promise<void>((resolve) => {
    connection.once('close', resolve);
  });
  const abort = (): void => endConnection(connection);
  session.ready.catch(() => undefined);
  session.closed.catch(() => undefined);
  try {
    const streams = session.incomingBidirectionalStreams.getReader();
    const { value } = await streams.read();
    if (value === undefined) throw new Error('the session ended before its stream');
    const stream = createBoundedStream({
      stream: value,
      unreadBytesMax: context.settings.unreadBytesMax,
      ended,
      abort,
    });
    const binding = await bindAccepted(stream, context.proves(certificate));
    return context.keep({ stream, abort, ended, side: 'listener', binding, remoteAddress });
  } catch {
    abort();
    return undefined;
  }
};

/**
 * Handles every connection of a server, from the first packet on. Returns the function that closes them and the server.
 */
const serve = (
  context: WebTransportContext,
  server: WebTransportServer,
  accepted: (link: Link) => void,
): (() => Promise<void>) => {
  const { settings } = context;
  const http: Http2SecureServer = server.transportInt.serverInt;
  const links = createLinkSet();
  const arrivals = new Map<string, Arrival>();
  let linkCount = 0;
  let isOpen = true;

  http.prependListener('connection', (socket: Socket) => {
    if (!isOpen) return void socket.destroy();
    if (arrivals.size >= settings.inboundLinksMax + settings.handshakesMax) {
      // The oldest connection that is not yet a link is closed to make room.
      const [place, oldest] = [...arrivals].find(([, { isLink }]) => !isLink) ?? [];
      (oldest?.socket ?? socket).destroy();
      if (place === undefined) return;
      arrivals.delete(place);
    }
    const place = placeOf(socket);
    const deadline = setTimeout(() => socket.destroy(), settings.dialTimeoutMs);
    arrivals.set(place, { socket, deadline, isTaken: false, isLink: false });
    socket.once('close', () => {
      clearTimeout(deadline);
      if (arrivals.get(place)?.socket === socket) arrivals.delete(place);
    });
  });
  http.on('secureConnection', (socket: TLSSocket) => {
    const arrival = arrivals.get(placeOf(socket));
    const own = socket.getCertificate();
    if (arrival !== undefined && own !== null && 'raw' in own)
      arrival.certificate = hashOf(own.raw);
  });
  http.prependListener('session', (connection: Http2Session) =>
    prepareConnection(connection, settings),
  );
  http.removeAllListeners('upgrade');
  http.on('request', (_request, response) => response.stream?.close());

  const take = async (
    native: NativeSession,
    connection: Http2Session,
    place: string,
  ): Promise<void> => {
    const arrival = arrivals.get(place);
    if (arrival?.certificate === undefined) return endConnection(connection);
    linkCount += 1;
    connection.once('close', () => (linkCount -= 1));
    const link = await admit(context, native, connection, arrival.certificate, place);
    if (link === undefined) return;
    clearTimeout(arrival.deadline);
    arrival.isLink = true;
    links.add(link);
    if (isOpen) accepted(link);
    else link.close();
  };

  const visit = server.onHttpWTSessionVisitor.bind(server);
  server.onHttpWTSessionVisitor = (visitor) => {
    const { session: native } = visitor;
    const connection = native.stream.session;
    if (connection === undefined || connection.destroyed) return;
    // The address is read before `visit`, which may end the connection and so remove its socket.
    const place = placeOf(connection.socket);
    guardParser(native, () => endConnection(connection));
    visit(visitor);
    guardSession(native.jsobj, 'listener');
    void take(native, connection, place);
  };

  const [libraryHandler] = http.listeners('stream');
  http.removeAllListeners('stream');
  const isWelcome = (stream: Http2Stream, headers: { readonly [name: string]: unknown }) => {
    const arrival = stream.session && arrivals.get(placeOf(stream.session.socket));
    if (!isOpen || arrival === undefined || arrival.isTaken) return false;
    if (linkCount >= settings.inboundLinksMax) return false;
    if (headers[':method'] !== 'CONNECT' || headers[':protocol'] !== 'webtransport') return false;
    arrival.isTaken = true;
    return true;
  };
  http.on('stream', (stream, headers, ...rest) => {
    stream.on('error', () => undefined);
    try {
      if (isWelcome(stream, headers)) libraryHandler?.call(http, stream, headers, ...rest);
      else if (stream.session !== undefined) endConnection(stream.session);
    } catch {
      stream.destroy();
    }
  });

  return async () => {
    isOpen = false;
    await links.close();
    for (const { socket } of arrivals.values()) socket.destroy();
    await new Promise<void>((resolve) => http.close(() => resolve()));
  };
};

/** Gives the listener its current certificate, and notifies it of renewals. */
export interface Showcase {
  readonly current: () => Certificate;
  /** Calls `changed` at every renewal, until the returned function is called. */
  readonly watch: (changed: (certificate: Certificate) => void) => () => void;
}

interface Started {
  /** The requested host, or `0.0.0.0` in place of `::` if the machine has no IPv6. */
  readonly host: string;
  readonly server: WebTransportServer;
  readonly stop: () => Promise<void>;
}

/** A server that listens. Rejects with the system's error. */
const start = async (
  context: WebTransportContext,
  { host, port }: HostPort,
  pem: string,
  accepted: (link: Link) => void,
): Promise<Started> => {
  const library = await loadLibrary();
  const ip = await addressToBind(host);
  const server = new library.HttpServer({
    ...windowsOf(context.settings),
    reliability: 'reliableOnly',
    host: ip,
    port,
    // The library requires this option, although only the address tokens of HTTP/3 use it.
    secret: 'unused',
    cert: pem,
    privKey: pem,
  });
  server.startServer();
  const stop = serve(context, server, accepted);
  server.transportInt.addPath(PATH);
  try {
    await server.ready;
    if (context.isClosed()) throw new Error('this transport is closed');
    return { host, server, stop };
  } catch (error) {
    server.transportInt.serverInt.close();
    // Node's socket at `::` also receives IPv4, but cannot be opened if the machine has no IPv6.
    if (!isEverywhere(ip) || isInUse(error)) throw error;
    return start(context, { host: '0.0.0.0', port }, pem, accepted);
  }
};

/** See Transport.listen. Closing the listener ends the links that it accepted. */
export const listen = async (
  context: WebTransportContext,
  showcase: Showcase,
  address: string,
  accepted: (link: Link) => void,
): Promise<Listener> => {
  const wanted = placeToListen(address);
  const { pem } = showcase.current();
  const { host, server, stop } = await start(context, wanted, pem, accepted).catch(
    (error: unknown) => {
      throw bindFault(formatAddress(wanted), error);
    },
  );
  const bound = server.transportInt.serverInt.address();
  const port = typeof bound === 'object' && bound !== null ? bound.port : wanted.port;
  const unwatch = showcase.watch(({ pem: renewed }) => server.updateCert(renewed, renewed, true));
  let stopped: Promise<void> | undefined;
  return {
    get address() {
      return formatAddress({ host, port, certificate: showcase.current().hash });
    },
    close: () => {
      unwatch();
      return (stopped ??= stop());
    },
  };
};
