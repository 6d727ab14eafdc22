/**
 * Wraps `@fails-components/webtransport` 1.6.8: imports it without its console output, declares the types that the
 * transport uses, and guards against its defects.
 *
 * The library is WebTransport over HTTP/2 in JavaScript (the capsules of draft-ietf-webtrans-http2). This file uses its
 * internals, because the defects below can be fixed only from inside. That is why package.json pins the exact version.
 * Read a newer version before you upgrade, and run the tests of this transport, which state what must hold.
 *
 * - It throws inside event handlers, where no caller can catch, on input that a peer may send: a stream that was
 *   not asked for, or a request that is cancelled in the same packet. One such packet ended the process.
 * - It buffers unread datagrams and streams without a limit.
 * - It pings every second for an estimate that we do not need, and a ping between the end of a connection and its
 *   `close` event throws.
 * - It throws if a handshake completes after its connection has ended. `dial.ts` prevents that.
 * - It ignores a pinned hash if the system trusts the certificate, so a certificate for any domain would pass.
 *   `dial.ts` compares the hash itself.
 * - It looks for its HTTP/3 package at import, and prints 29 lines if that is missing.
 *
 * HTTP/3 is left out: its native package fetches a binary, or sources to compile, when it is installed, and none of the
 * guards here would apply to it.
 */
import type { ClientHttp2Session, Http2SecureServer, Http2Session, Http2Stream } from 'node:http2';
import type { ReadableStream, WritableStream } from 'node:stream/web';
import type { WebTransportSettings } from './settings.ts';

/** The URL path at which a dialler requests a session. */
export const PATH = '/icn';

/** Both halves of a stream. */
export interface WebTransportStream {
  readonly readable: ReadableStream<Uint8Array>;
  readonly writable: WritableStream<Uint8Array>;
}

interface StreamArrival {
  readonly bidirectional: boolean;
  readonly incoming: boolean;
}

/**
 * The library's session object. The library looks its handlers up at every call, so `guardSession` can replace them.
 */
export interface WebTransportSession {
  readonly ready: Promise<void>;
  readonly closed: Promise<unknown>;
  readonly incomingBidirectionalStreams: ReadableStream<WebTransportStream>;
  createBidirectionalStream(): Promise<WebTransportStream>;
  onStream(arrival: StreamArrival): void;
  onDatagramReceived(arrival: unknown): void;
  onGoAwayReceived(): void;
}

/** The capsules of one session on one HTTP/2 stream. */
export interface NativeSession {
  readonly stream: Http2Stream;
  readonly jsobj: WebTransportSession;
  readonly capsParser: {
    /** The beginning of a capsule that is not whole yet. */
    readonly saveddata?: Uint8Array;
    parseData(bytes: Uint8Array): void;
  };
}

interface DialledSession extends WebTransportSession {
  setSessionObj(native: NativeSession, reliable: boolean): void;
  readonly parentobj: {
    readonly transportInt: { readonly clientInt: ClientHttp2Session };
    onClientConnected(outcome: { readonly success: boolean }): void;
    onClientWebTransportSupport(support: object): void;
  };
}

/** A dialled session. */
export interface WebTransportClient {
  readonly ready: Promise<void>;
  readonly closed: Promise<unknown>;
  readonly sessionint: DialledSession;
  createBidirectionalStream(): Promise<WebTransportStream>;
}

/** A listener for sessions. */
export interface WebTransportServer {
  readonly ready: Promise<void>;
  readonly closed: Promise<unknown>;
  readonly transportInt: {
    readonly serverInt: Http2SecureServer;
    addPath(path: string): void;
  };
  startServer(): void;
  updateCert(certificate: string, key: string, http2Only: boolean): void;
  onHttpWTSessionVisitor(arrival: { readonly session: NativeSession }): void;
}

type Options = { readonly [name: string]: unknown };

/** The part of the library that the transport uses. */
export interface Library {
  readonly HttpServer: new (options: Options) => WebTransportServer;
  readonly WebTransport: new (url: string, options: Options) => WebTransportClient;
  readonly quicheLoaded: Promise<unknown>;
}

/** The library's package for HTTP/3. It is not installed, and the library works without it. */
const HTTP3_PACKAGE: string = '@fails-components/webtransport-transport-http3-quiche';

/** What the library prints where its HTTP/3 package is not installed. */
const NOISE = /^(?:Problem loading http3-quiche|Did you install @fails-components|http3 loader:)/;

/* oxlint-disable no-console -- only to keep the library from using it. */
const importQuietly = async (): Promise<Library> => {
  const { log, error } = console;
  const without =
    (print: typeof log): typeof log =>
    (...values) => {
      if (!NOISE.test(String(values[0]))) print.apply(console, values);
    };
  console.log = without(log);
  console.error = without(error);
  try {
    const library = (await import('@fails-components/webtransport')) as unknown as Library;
    await library.quicheLoaded;
    // Its server looks for the same package on its own, and a loader such as tsx answers that later.
    await import(HTTP3_PACKAGE).catch(() => undefined);
    return library;
  } finally {
    console.log = log;
    console.error = error;
  }
};
/* oxlint-enable no-console */

let library: Promise<Library> | undefined;

/** Imports the library at first use, because that costs 60 ms that a node with QUIC need not pay. */
export const loadLibrary = (): Promise<Library> => (library ??= importQuietly());

/**
 * The library's options for flow control, with one size for all four windows. With the defaults, the listener
 * advertises 16 KB for a session but calculates with 15 MB, so it never sends a window update, and every session stalls
 * after 16 KB. A session has one stream, because the library never frees the slot of a closed one.
 */
export const windowsOf = ({ windowBytes }: WebTransportSettings): Options => ({
  initialSessionFlowControlWindow: windowBytes,
  sessionFlowControlWindowSizeLimit: windowBytes,
  initialStreamFlowControlWindow: windowBytes,
  streamFlowControlWindowSizeLimit: windowBytes,
  initialBidirectionalStreams: 1,
  initialBidirectionalSendStreams: 1,
  initialUnidirectionalStreams: 1,
  initialUnidirectionalSendStreams: 1,
});

/** Ends a connection. `close` comes first, because only that keeps the library from using the connection again. */
export const endConnection = (connection: Http2Session): void => {
  connection.close();
  connection.destroy();
};

/**
 * Prepares a new connection, and must run before the library's own handler. It disables pings (see the top of this
 * file), and makes the window of HTTP/2 as large as ours. The default of 64 KB would allow 64 KB per round trip, which
 * is 1.3 MB/s on a path of 50 ms.
 */
export const prepareConnection = (
  connection: Http2Session,
  { windowBytes }: WebTransportSettings,
): void => {
  connection.ping = () => false;
  const widen = (): void => {
    if (connection.destroyed) return;
    connection.settings({ initialWindowSize: windowBytes });
    connection.setLocalWindowSize(windowBytes);
  };
  if (connection.connecting) connection.once('connect', widen);
  else widen();
};

/** Everything but stream data comes in capsules far below this. */
const CAPSULE_BYTES_MAX = 4_096;

/** Ends the connection if the parser throws, or if it buffers too long a capsule. Call it before any byte is parsed. */
export const guardParser = ({ capsParser }: NativeSession, end: () => void): void => {
  const parse = capsParser.parseData.bind(capsParser);
  capsParser.parseData = (bytes) => {
    try {
      parse(bytes);
    } catch {
      return end();
    }
    if ((capsParser.saveddata?.length ?? 0) > CAPSULE_BYTES_MAX) end();
  };
};

/** Allows one bidirectional stream, opened by the dialler, and throws on anything else. `guardParser` catches that. */
export const guardSession = (session: WebTransportSession, side: 'dialler' | 'listener'): void => {
  const refuse = (): never => {
    throw new Error('the peer does not follow the protocol');
  };
  const onStream = session.onStream.bind(session);
  let isTaken = false;
  session.onStream = (arrival) => {
    if (isTaken || !arrival.bidirectional || arrival.incoming !== (side === 'listener')) refuse();
    isTaken = true;
    onStream(arrival);
  };
  session.onDatagramReceived = refuse;
  // A GOAWAY would leave the library's session in a state in which it does not end its streams.
  session.onGoAwayReceived = refuse;
};
