/**
 * The QUIC transport: implements the contract `Transport` on a real network.
 *
 * This uses the native layer of @chainsafe/libp2p-quic without libp2p. The native layer is faster, and it applies
 * backpressure where libp2p's wrapper keeps buffering for a slow reader. libp2p would add interoperability with other
 * libp2p programs, which nothing here needs.
 *
 * The handshake proves the Ed25519 key of both ends, and a node's DID is its key. So every link has `proven`, and a
 * dial with an expected DID compares the two. If another key answers, the dialler closes the connection before it sends
 * a byte, and that listener gets no link.
 *
 * Three rules, each tested in test/reference/host/transport/quic/quic.system.test.ts: every step of a dial has a
 * deadline of our own, a connection is granted only one stream, and every rejection of the native layer is caught.
 *
 * A host may be a name, and then all its addresses are dialled (`../race.ts`). One UDP socket serves all dials of an
 * address family.
 */
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Transport } from '#contracts/transport.ts';
import { privateKeyProto, publicKeyOf } from './identity.ts';
import { loadNative } from './native.ts';
import type { Native, QuinnConfig } from './native.ts';
import { createLinkSet, createTransport } from '../parts.ts';
import { createKeep } from './context.ts';
import type { QuicContext } from './context.ts';
import { createDialler } from './dial.ts';
import { listen } from './listen.ts';
import { QUIC_SETTINGS } from './settings.ts';
import type { QuicSettings } from './settings.ts';

/** The options of `createQuicTransport`. */
export interface QuicOptions {
  /** The 32-byte Ed25519 seed of the key that this transport proves in its handshakes. */
  readonly seed: Uint8Array;
  /** Converts a public key to its DID. It is passed in, because layers do not import each other. */
  readonly didOf: (publicKey: Uint8Array) => Did;
  /** Settings that override those of `QUIC_SETTINGS`. */
  readonly settings?: Partial<QuicSettings>;
  /** The native QUIC layer. Default: the one for this machine. */
  readonly native?: Native;
}

const SEED_BYTES = 32;
const SOCKET_BUFFER_BYTES = 2_097_152;

const configure = (native: Native, seed: Uint8Array, settings: QuicSettings): QuinnConfig =>
  new native.QuinnConfig({
    privateKeyProto: privateKeyProto(seed),
    handshakeTimeout: settings.dialTimeoutMs,
    shutdownTimeout: settings.closeFlushMs,
    maxIdleTimeout: settings.idleTimeoutMs,
    keepAliveInterval: settings.keepAliveMs,
    // Only the dialler's one stream is allowed. A peer that opens more waits for ever, and cannot fill our memory.
    maxConcurrentStreamLimit: 1,
    maxStreamData: settings.unreadBytesMax,
    maxConnectionData: settings.unreadBytesMax,
    receiveBufferSize: SOCKET_BUFFER_BYTES,
    sendBufferSize: SOCKET_BUFFER_BYTES,
  });

/**
 * A transport that proves the key of `seed`. Throws the Fault `transport_unavailable` where the native
 * package is missing, and `settings_invalid` for a seed that is not 32 bytes long.
 */
export const createQuicTransport = (options: QuicOptions): Transport => {
  const { seed, didOf } = options;
  if (seed.length !== SEED_BYTES)
    throw new Fault('settings_invalid', `Expected a seed of 32 bytes, got ${seed.length}.`);
  const native = options.native ?? loadNative();
  const settings: QuicSettings = { ...QUIC_SETTINGS, ...options.settings };
  const links = createLinkSet();
  let isClosed = false;

  const context: QuicContext = {
    native,
    config: configure(native, seed, settings),
    settings,
    ownKey: publicKeyOf(seed),
    didOf,
    isClosed: () => isClosed,
    keep: createKeep(settings, didOf, links),
  };
  const dialler = createDialler(context);
  return createTransport({
    links,
    dials: dialler,
    listen: (address, accepted) => listen(context, address, accepted),
    closing: () => {
      isClosed = true;
    },
    released: dialler.close,
  });
};
