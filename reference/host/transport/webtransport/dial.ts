/**
 * The dialler of the WebTransport transport: connects to an address that includes a certificate's hash (the pin), and
 * gives a link or the reason why there is none.
 *
 * The pin is compared here, before the library requests a session, whether or not the system trusts the certificate.
 * Another hash gives `wrong_identity`. A certificate that is valid for longer than 14 days gives `refused`.
 *
 * It does not matter whether the certificate is valid at present. The pin proves it without a date, and the clock of
 * either machine may be wrong: only linked nodes can compare their clocks and warn.
 */
import type { TLSSocket } from 'node:tls';
import { messageOf } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { DialResult } from '#contracts/transport.ts';
import { formatAddress, parseAddress } from '../address.ts';
import { bindDialled } from '../binding.ts';
import { CERTIFICATE_MS_MAX, hashOf } from './certificate.ts';
import { createDials, whenAborted } from '../dials.ts';
import type { Dials, DialUnderWay, Refusal } from '../dials.ts';
import { dialHost } from '../race.ts';
import type { Reached } from '../race.ts';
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
import type { Library } from './library.ts';
import { createBoundedStream } from './stream.ts';

/** Checks the peer's certificate. Returns undefined if it is the pinned one and lasts at most 14 days. */
const objectionTo = (socket: TLSSocket, pinned: string): Refusal | undefined => {
  const { raw, valid_from: from, valid_to: until } = socket.getPeerCertificate();
  const presented = hashOf(raw);
  if (presented !== pinned) {
    const reason = `expected the certificate ${pinned}, got ${presented}`;
    return { status: 'wrong_identity', reason };
  }
  if (Date.parse(until) - Date.parse(from) <= CERTIFICATE_MS_MAX) return undefined;
  const reason = `its certificate is valid from ${from} to ${until}, which is more than 14 days`;
  return { status: 'refused', reason };
};

interface Pinned {
  readonly ip: string;
  readonly port: number;
  readonly certificate: string;
}

const connect = async (
  context: WebTransportContext,
  library: Library,
  to: Pinned,
  givenUp: AbortSignal,
): Promise<Reached | Refusal> => {
  const { settings } = context;
  const place = formatAddress({ host: to.ip, port: to.port });
  const client = new library.WebTransport(`https://${place}${PATH}`, {
    ...windowsOf(settings),
    serverCertificateHashes: [
      { algorithm: 'sha-256', value: Buffer.from(to.certificate, 'base64url') },
    ],
    forceReliable: true,
    // Our timeout must expire first: the library throws if a connection is made after its own timeout.
    quicConnectTimeout: settings.dialTimeoutMs * 2,
    webTransportConnectTimeout: settings.dialTimeoutMs * 2,
  });
  const session = client.sessionint;
  const connection = session.parentobj.transportInt.clientInt;
  prepareConnection(connection, settings);
  client.ready.catch(() => undefined);
  client.closed.catch(() => undefined);

  let objection: Refusal | undefined;
  let isProven = false;
  let trouble: unknown;
  const ended = new Promise<void>((resolve) => {
    connection.once('close', resolve);
  });
  const { parentobj } = session;
  const connected = parentobj.onClientConnected.bind(parentobj);
  let isAborted = false;
  // The library throws if it is told of a connection that it has given up.
  parentobj.onClientConnected = (outcome) => {
    if (!isAborted) connected(outcome);
  };
  const abort = (): void => {
    if (isAborted) return;
    isAborted = true;
    const isShakingHands = connection.connecting;
    endConnection(connection);
    // Node closes the socket gracefully. If a machine wakes from sleep after the dial's deadline, the rest of the
    // handshake may be waiting. The handshake would then be completed, and the library would throw.
    if (isShakingHands) socket.destroy();
    // A peer that has vanished never closes its half. That must not keep the process alive.
    else socket.unref();
    // This ends the library's wait for a connection and for settings, whose timers would keep the process alive.
    connected({ success: false });
    parentobj.onClientWebTransportSupport({});
  };
  connection.on('error', (error) => (trouble ??= error));
  // `prependListener` returns the real socket. `connection.socket` is a proxy that cannot be destroyed.
  const socket = connection.socket.prependListener('secureConnect', function (this: TLSSocket) {
    objection = objectionTo(this, to.certificate);
    isProven = objection === undefined;
    // The library skips its own check for an authorized socket. That check would refuse a certificate that is not valid
    // at present.
    this.authorized ||= isProven;
  });
  // This listener runs after the library's own, which throws if the connection has already ended.
  socket.on('secureConnect', () => {
    if (objection !== undefined) abort();
  });
  const setNative = session.setSessionObj.bind(session);
  session.setSessionObj = (native, reliable) => {
    guardParser(native, abort);
    setNative(native, reliable);
    guardSession(session, 'dialler');
  };
  whenAborted(givenUp, abort);

  const refusal = (error: unknown): Refusal => {
    abort();
    const reason = messageOf(trouble ?? error);
    return objection ?? { status: isProven ? 'refused' : 'unreachable', reason };
  };
  const greet = async (): Promise<DialResult> => {
    try {
      const stream = createBoundedStream({
        stream: await client.createBidirectionalStream(),
        unreadBytesMax: settings.unreadBytesMax,
        ended,
        abort,
      });
      const binding = await bindDialled(stream, context.proves(to.certificate));
      const remoteAddress = place;
      const link = context.keep({ stream, abort, ended, side: 'dialler', binding, remoteAddress });
      return { status: 'open', link };
    } catch (error) {
      return refusal(error);
    }
  };

  try {
    const over = ended.then(() => {
      throw new Error('the peer ended the connection');
    });
    over.catch(() => undefined);
    await Promise.race([client.ready, over]);
    if (!isProven) throw new Error('the peer proved no certificate');
    return { status: 'reached', greet };
  } catch (error) {
    return refusal(error);
  }
};

/**
 * The dialling half of a transport. The expected DID is not checked here: the Hello (the nodes' own handshake) proves
 * it.
 */
export const createDialler = (context: WebTransportContext): Dials =>
  createDials({
    dialTimeoutMs: context.settings.dialTimeoutMs,
    isClosed: context.isClosed,
    attempt: async (address: string, _expected: Did | undefined, dial: DialUnderWay) => {
      const to = parseAddress(address);
      if (to?.certificate === undefined || to.port === 0) {
        const reason = `expected host:port/hash to dial, got "${address}"`;
        return { status: 'unreachable', reason };
      }
      const { port, certificate } = to;
      const library = await loadLibrary();
      return dialHost(to.host, dial, (ip, givenUp) =>
        connect(context, library, { ip, port, certificate }, givenUp),
      );
    },
  });
