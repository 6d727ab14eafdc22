/**
 * A connection ("link") in the simulated network: two ends, and a pipe in each direction.
 *
 *   send -> queue (unsent) -> pace -> window (in flight, or waiting for open) -> received
 *
 * The pace is the bandwidth of the pipe. The window is the number of bytes that the transport accepts before the peer
 * reads. It models QUIC's flow control: if a peer never opens its end, the sender eventually gets `full`. The network
 * (`Path`) decides what happens to a frame in flight.
 *
 * A link ends with a goodbye, which arrives after the frames that were sent before it, or without one. Without a
 * goodbye, the other end receives nothing, and reports the link as lost after the silence timeout. Heartbeats are not
 * simulated one by one: the timeout starts at the moment from which nothing can reach that end.
 */
import assert from 'node:assert/strict';
import type { Cancel } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { CloseReason, Link, LinkEvents } from '#contracts/transport.ts';
import type { Scheduler } from '../scheduler.ts';

/** One direction between two addresses, under the current conditions of the network. */
export interface Path {
  /** Whether nothing passes, because the direction is blocked or every frame is dropped. */
  cutOff(): boolean;
  bytesPerSecondMax(): number;
  /** Sends one frame. Returns false if it is dropped at once, and then `delivery` is not called. */
  carry(frame: Uint8Array, delivery: Delivery): boolean;
  /** Sends the last handshake message, before any frame. It counts as retransmitted, so it fails only if `cutOff`. */
  carryFirst(done: (arrived: boolean) => void): void;
  /** Sends a goodbye, which arrives after all frames in flight. It can be lost like a frame, without a notification. */
  carryLast(arrive: () => void): void;
  /** Counts a frame that `send` has accepted. */
  countSent(frame: Uint8Array): void;
  /** Counts an accepted frame that will never be sent. */
  countDropped(frame: Uint8Array): void;
  /** Splits a frame into the chunks that the receiver gets, in order. */
  cut(frame: Uint8Array): readonly Uint8Array[];
}

/** The callbacks for the outcome of a frame in flight. */
export interface Delivery {
  /** Called when the frame or a duplicate of it arrives. Returns false if there is no receiver. */
  arrive(duplicate: boolean): boolean;
  /** Called when the frame itself (not a duplicate) is dropped in flight. */
  vanish(): void;
}

/** What both ends share. */
export interface LinkSettings {
  readonly scheduler: Scheduler;
  readonly silenceMs: number;
  readonly flushMs: number;
  readonly unsentBytesMax: number;
  readonly windowBytes: number;
}

/** The values with which one end of a link is created. */
export interface EndIdentity {
  readonly side: 'dialler' | 'listener';
  readonly proven: Did | undefined;
  readonly binding: string;
  readonly remoteAddress: string;
  /** The path from this end to the other. */
  readonly path: Path;
  /** Called when this end has ended, so that the endpoint can forget it. */
  readonly ended: () => void;
}

/** One end, as the network sees it. */
export interface LinkEnd {
  readonly link: Link;
  /** Connects this end to the other one. The caller must do this for both ends before it uses either. */
  join(peer: LinkEnd): void;
  /** Receives a frame that occupies `windowBytes` of the sender's window. Returns false if this end has ended. */
  arrive(frame: Uint8Array, windowBytes: number): boolean;
  /** Frees this many bytes of the window, because the peer has read them. */
  read(byteCount: number): void;
  /** Starts or stops the silence timeout. Call it when the peer's ability to reach this end may have changed. */
  reviewSilence(): void;
  /** Ends this end, and reports `closed` to its owner. */
  end(reason: CloseReason): void;
  /** Ends this end because its owner's process has died. It reports no further event, and sends no goodbye. */
  vanish(): void;
  readonly over: boolean;
  readonly path: Path;
}

interface Arrival {
  readonly frame: Uint8Array;
  readonly windowBytes: number;
}

export const createLinkEnd = (settings: LinkSettings, identity: EndIdentity): LinkEnd => {
  const { scheduler } = settings;
  const { path } = identity;
  const queue: Uint8Array[] = [];
  /** The frames that arrived before `open`. */
  const inbox: Arrival[] = [];
  let peer: LinkEnd | undefined;
  let events: LinkEvents | undefined;
  let closing = false;
  let told = false;
  let over: CloseReason | 'vanished' | undefined;
  let unsentBytes = 0;
  let windowBytes = 0;
  let drainedOwed = false;
  let pacing = false;
  let stopFlush: Cancel | undefined;
  let stopSilence: Cancel | undefined;

  const mayLaunch = (): boolean =>
    !pacing && over === undefined && windowBytes < settings.windowBytes;

  /** Moves frames from the queue into the window while pace and window allow. */
  const pump = (): void => {
    while (mayLaunch()) {
      const frame = queue[0];
      if (frame === undefined) break;
      const paceMs = (frame.byteLength / path.bytesPerSecondMax()) * 1000;
      if (paceMs === 0) launch();
      else {
        pacing = true;
        scheduler.after(paceMs, () => {
          pacing = false;
          if (over === undefined) launch();
          pump();
        });
      }
    }
    if (closing && queue.length === 0 && over === undefined) sayGoodbye();
  };

  const launch = (): void => {
    const frame = queue.shift()!;
    const size = frame.byteLength;
    unsentBytes -= size;
    const underWay = path.carry(frame, {
      arrive: (duplicate) => peer!.arrive(frame, duplicate ? 0 : size),
      vanish: () => read(size),
    });
    if (underWay) windowBytes += size;
    if (!drainedOwed || unsentBytes > settings.unsentBytesMax / 2) return;
    drainedOwed = false;
    // `drained` is reported in a later turn, because the caller of `send` does not expect it during that call.
    scheduler.after(0, () => {
      if (over === undefined) events?.drained();
    });
  };

  const read = (byteCount: number): void => {
    windowBytes -= byteCount;
    pump();
  };

  const sayGoodbye = (): void => {
    if (stopFlush === undefined) return;
    stopFlush();
    stopFlush = undefined;
    path.carryLast(() => peer!.end('remote'));
    scheduler.after(0, () => end('local'));
  };

  const stop = (how: CloseReason | 'vanished'): void => {
    over = how;
    stopFlush?.();
    stopSilence?.();
    for (const frame of queue.splice(0)) path.countDropped(frame);
    unsentBytes = 0;
    identity.ended();
    peer!.reviewSilence();
  };

  const end = (reason: CloseReason): void => {
    if (over !== undefined) return;
    stop(reason);
    tell();
  };

  const tell = (): void => {
    if (events === undefined || over === undefined || over === 'vanished') return;
    told = true;
    events.closed(over);
  };

  const handOver = ({ frame, windowBytes: held }: Arrival): void => {
    for (const part of path.cut(frame)) {
      // The link may have ended while its owner handled an earlier chunk.
      if (!told && over !== 'vanished') events!.received(part);
    }
    if (held > 0) peer!.read(held);
  };

  const link: Link = {
    side: identity.side,
    proven: identity.proven,
    binding: identity.binding,
    remoteAddress: identity.remoteAddress,
    get unsentBytes() {
      return unsentBytes;
    },
    open(listener) {
      assert(events === undefined, 'a link is opened once');
      events = listener;
      for (const arrival of inbox.splice(0)) handOver(arrival);
      if (!told) tell();
    },
    send(frame) {
      if (closing || over !== undefined) return 'closed';
      if (unsentBytes >= settings.unsentBytesMax) {
        drainedOwed = true;
        return 'full';
      }
      // The caller may use its array again.
      queue.push(frame.slice());
      unsentBytes += frame.byteLength;
      path.countSent(frame);
      pump();
      return 'accepted';
    },
    close() {
      if (closing || over !== undefined) return;
      closing = true;
      stopFlush = scheduler.after(settings.flushMs, sayGoodbye);
      pump();
    },
  };

  return {
    link,
    path,
    get over() {
      return over !== undefined;
    },
    join(other) {
      peer = other;
    },
    arrive(frame, held) {
      if (over !== undefined) return false;
      if (events === undefined) inbox.push({ frame, windowBytes: held });
      else handOver({ frame, windowBytes: held });
      return true;
    },
    read,
    reviewSilence() {
      if (over !== undefined) return;
      const deaf = peer!.over || peer!.path.cutOff();
      if (deaf) stopSilence ??= scheduler.after(settings.silenceMs, () => end('lost'));
      else {
        stopSilence?.();
        stopSilence = undefined;
      }
    },
    end,
    vanish() {
      if (over === undefined) stop('vanished');
    },
  };
};
