/**
 * The state that the WebTransport dialler and listener share: settings, open links and the input of channel binding.
 */
import type { Link } from '#contracts/transport.ts';
import type { LinkSet } from '../parts.ts';
import { createStreamLink } from '../stream-link.ts';
import type { StreamLink } from '../stream-link.ts';
import type { WebTransportSettings } from './settings.ts';
import type { BoundedStream } from './stream.ts';

/** A connection that has its stream and its channel binding. */
export interface Bound {
  readonly stream: BoundedStream;
  readonly abort: () => void;
  readonly ended: Promise<unknown>;
  readonly side: Link['side'];
  readonly binding: string;
  readonly remoteAddress: string;
}

export interface WebTransportContext {
  readonly settings: WebTransportSettings;
  readonly isClosed: () => boolean;
  /** The input of the channel binding that the handshake proved to both ends: the listener's certificate. */
  readonly proves: (certificateHash: string) => readonly string[];
  /** Makes a link, and keeps it in the set of open links until it ends. */
  readonly keep: (bound: Bound) => StreamLink;
}

export const createContext = (
  settings: WebTransportSettings,
  isClosed: () => boolean,
  links: LinkSet,
): WebTransportContext => ({
  settings,
  isClosed,
  proves: (certificateHash) => ['icn/link/webtransport/1', certificateHash],
  keep: ({ stream, abort, ended, side, binding, remoteAddress }) => {
    const link = createStreamLink({
      stream,
      abort,
      ended,
      // A peer that closes a link properly finishes its stream first, so a failed read is never a clean end.
      reasonOf: () => (stream.hasOverflown ? 'overflow' : 'lost'),
      side,
      proven: undefined,
      binding,
      remoteAddress,
      unsentBytesMax: settings.unsentBytesMax,
      writeBytesMax: settings.writeBytesMax,
      readBytesMax: settings.readBytesMax,
      closeFlushMs: settings.closeFlushMs,
    });
    links.add(link);
    return link;
  },
});
