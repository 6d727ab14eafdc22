/**
 * Implements a `Link` on one bidirectional byte stream, for both transports. It has one writer and one reader, and ends
 * once.
 *
 * Writing: frames go into the bounded outbox. One write is in progress at a time, and it resolves when the transport's
 * flow control has taken the bytes. So a peer that does not read fills first its window and then our outbox, and then
 * `send` returns `full`. Memory stays bounded.
 *
 * Reading begins with `open`. Until then, bytes that arrive wait in the stream, within its limit.
 *
 * Ending: an abort discards buffered bytes (over QUIC, 10 kB of 500 kB arrived), and a resolved write does not mean
 * that the bytes have arrived. So `close` finishes our half of the stream, and then reads and discards until the peer
 * ends the connection. The peer does that when it reaches the end of our stream, which is after every byte before it.
 * That takes a round trip. If the peer does not read, the connection is aborted after `closeFlushMs`.
 *
 * Each transport has its own `reasonOf`, which reports whether the peer ended the connection or stopped sending.
 *
 * An exception from a handler of `LinkEvents` is our own bug. It is not caught here, and ends the process as an
 * unhandled rejection.
 */
import assert from 'node:assert/strict';
import type { Did } from '#contracts/identifiers.ts';
import type { CloseReason, Link, LinkEvents, SendStatus } from '#contracts/transport.ts';
import { createOutbox } from './outbox.ts';

/** One bidirectional stream. Only one read and one write may be in progress at a time. */
export interface ByteStream {
  /** Reads up to `bytesMax` bytes. Returns null at the clean end of the stream. Rejects when the connection ends. */
  read(bytesMax: number): Promise<Uint8Array | null>;
  /** Resolves when flow control took all of it; the array may be used again then. */
  write(bytes: Uint8Array): Promise<void>;
  finishWrite(): Promise<void>;
}

export interface StreamLinkOptions {
  readonly stream: ByteStream;
  /** Ends the connection at once. Safe to call twice. */
  readonly abort: () => void;
  /** Settles when the connection has ended, for any reason. */
  readonly ended: Promise<unknown>;
  /** Derives from the error of a read why the connection ended. */
  readonly reasonOf: (error: unknown) => CloseReason;
  readonly side: Link['side'];
  readonly proven: Did | undefined;
  readonly binding: string;
  readonly remoteAddress: string;
  readonly unsentBytesMax: number;
  /** Bytes of one write. */
  readonly writeBytesMax: number;
  readonly readBytesMax: number;
  readonly closeFlushMs: number;
}

export interface StreamLink extends Link {
  /** Resolves when no more events will come: after `closed`, or when the connection of an unopened link has ended. */
  readonly gone: Promise<void>;
}

export const createStreamLink = (options: StreamLinkOptions): StreamLink => {
  const { stream, abort } = options;
  const outbox = createOutbox(options.unsentBytesMax, options.writeBytesMax);
  let events: LinkEvents | undefined;
  let state: 'live' | 'closing' | 'lost' | 'ended' = 'live';
  let endReason: CloseReason | undefined;
  let writing = false;
  let reading = false;
  let wasFull = false;
  let flushDeadline: NodeJS.Timeout | undefined;
  const { promise: gone, resolve: resolveGone } = Promise.withResolvers<void>();

  /** Only the read in progress calls this. So a link ends once, and after all received bytes were delivered. */
  const end = (reason: CloseReason): void => {
    state = 'ended';
    endReason = reason;
    clearTimeout(flushDeadline);
    abort();
    outbox.clear();
    resolveGone();
    events?.closed(reason);
  };

  const readFailed = (error: unknown): void => {
    if (state === 'closing') return end('local');
    end(options.reasonOf(error));
  };

  const readDone = (bytes: Uint8Array | null): void => {
    if (bytes === null) return end(state === 'closing' ? 'local' : 'remote');
    if (state !== 'closing') events?.received(bytes);
    readOn();
  };

  const readOn = (): void => {
    void stream.read(options.readBytesMax).then(readDone, readFailed);
  };

  const startReading = (): void => {
    if (reading) return;
    reading = true;
    readOn();
  };

  const tellRoom = (): void => {
    if (!wasFull || state !== 'live' || outbox.unsentBytes > options.unsentBytesMax / 2) return;
    wasFull = false;
    events?.drained();
  };

  const writeDone = (): void => {
    outbox.written();
    tellRoom();
    writeOn();
  };

  const writeFailed = (): void => {
    if (state === 'ended') return;
    // The reader reports the reason, after it has delivered the received bytes. The abort makes sure that its read
    // ends.
    abort();
    outbox.clear();
    if (state === 'live') state = 'lost';
  };

  const writeOn = (): void => {
    if (state === 'ended' || state === 'lost') return;
    const bytes = outbox.take();
    if (bytes !== undefined) return void stream.write(bytes).then(writeDone, writeFailed);
    writing = false;
    if (state === 'closing') stream.finishWrite().catch(writeFailed);
  };

  const startWriting = (): void => {
    if (writing) return;
    writing = true;
    // Writing begins after the caller's synchronous code, so that frames that are sent together travel together.
    queueMicrotask(writeOn);
  };

  const send = (frame: Uint8Array): SendStatus => {
    if (state !== 'live') return 'closed';
    if (!outbox.push(frame)) {
      wasFull = true;
      return 'full';
    }
    startWriting();
    return 'accepted';
  };

  const open = (taken: LinkEvents): void => {
    assert(events === undefined, 'a link is opened once');
    events = taken;
    if (endReason === undefined) return startReading();
    const reason = endReason;
    queueMicrotask(() => taken.closed(reason));
  };

  const close = (): void => {
    if (state === 'closing' || state === 'ended') return;
    state = 'closing';
    flushDeadline = setTimeout(() => abort(), options.closeFlushMs);
    startReading();
    startWriting();
  };

  const connectionEnded = (): void => {
    if (state === 'live') state = 'lost';
    outbox.clear();
    if (!reading) resolveGone();
  };
  options.ended.then(connectionEnded, connectionEnded);

  return {
    side: options.side,
    proven: options.proven,
    binding: options.binding,
    remoteAddress: options.remoteAddress,
    gone,
    get unsentBytes() {
      return outbox.unsentBytes;
    },
    open,
    send,
    close,
  };
};
