/** The state that the QUIC dialler and listener share: the node's key, the settings and the open links. */
import type { Did } from '#contracts/identifiers.ts';
import type { Link } from '#contracts/transport.ts';
import { addressOfMultiaddr } from '../address.ts';
import type { Native, NativeConnection, QuinnConfig } from './native.ts';
import { CHUNK_BYTES } from '../outbox.ts';
import type { LinkSet } from '../parts.ts';
import type { QuicSettings } from './settings.ts';
import { createStreamLink } from '../stream-link.ts';
import type { ByteStream, StreamLink } from '../stream-link.ts';

export interface QuicContext {
  readonly native: Native;
  readonly config: QuinnConfig;
  readonly settings: QuicSettings;
  readonly ownKey: Uint8Array;
  readonly didOf: (publicKey: Uint8Array) => Did;
  readonly isClosed: () => boolean;
  /** Makes a link from a connection, and keeps it in the set of open links until it ends. */
  readonly keep: (
    connection: NativeConnection,
    side: Link['side'],
    remoteKey: Uint8Array,
    stream: ByteStream,
    binding: string,
  ) => StreamLink;
}

/** Makes the function `keep` of the context, which adds each new link to `links`. */
export const createKeep =
  (
    settings: QuicSettings,
    didOf: (publicKey: Uint8Array) => Did,
    links: LinkSet,
  ): QuicContext['keep'] =>
  (connection, side, remoteKey, stream, binding) => {
    const link = createStreamLink({
      stream,
      abort: () => connection.abort(),
      ended: connection.closed(),
      // The native errors carry no reason: "connection lost" is all they say.
      reasonOf: (error) =>
        connection.stats().frameRxConnectionClose > 0 || String(error).includes('reset by peer')
          ? 'remote'
          : 'lost',
      binding,
      side,
      proven: didOf(remoteKey),
      remoteAddress: addressOfMultiaddr(connection.remoteMultiaddr()),
      unsentBytesMax: settings.unsentBytesMax,
      writeBytesMax: CHUNK_BYTES,
      readBytesMax: settings.readBytesMax,
      closeFlushMs: settings.closeFlushMs,
    });
    links.add(link);
    return link;
  };
