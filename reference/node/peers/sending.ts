/**
 * Encodes the node's outgoing messages as frames, and sends them to peers. `sendFragmented` sends only to peers that
 * may read the topic, and charges the bytes of an answer to the receiver's quota (`byte-quotas.ts`).
 */
import type { Frames } from '#contracts/frames.ts';
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { GossipMessage, TopicMessage } from '#contracts/messages.ts';
import type { Trust } from '#contracts/trust.ts';
import { isPulledFromAnybody } from '../access/access.ts';
import type { Counters } from '../operator/counters.ts';
import type { ByteQuotas } from './byte-quotas.ts';
import { fragmentsOf } from './fragmentation.ts';
import type { Pacing } from './pacing.ts';
import type { Session } from './session.ts';

export interface SendingOptions {
  readonly frames: Pick<Frames, 'encode'>;
  readonly counters: Pick<Counters, 'onSent'>;
  readonly trust: Pick<Trust, 'mayRead'>;
  readonly byteQuotas: Pick<ByteQuotas, 'charge'>;
  readonly pacing: Pick<Pacing, 'admitPull' | 'send'>;
  readonly monotonic: Host['monotonic'];
  /** The session with a peer, if the peer is connected. */
  readonly session: (peer: Did) => Session | undefined;
}

export interface Sending {
  /** Sends a message in one frame. The caller must make sure that it is not too large for a frame. */
  readonly send: (peer: Did, message: GossipMessage) => void;
  /**
   * Sends a message of any length, in fragments if necessary, to those of the peers that may read its topic. In a topic
   * that is pulled from anybody, a request goes to all of the peers.
   */
  readonly sendFragmented: (peers: readonly Did[], message: TopicMessage) => void;
  /** Works like `sendFragmented`, but the caller must make sure that the peers may see the message. */
  readonly sendUnchecked: Sending['sendFragmented'];
}

export const createSending = (options: SendingOptions): Sending => {
  const { frames, counters, trust, byteQuotas, pacing, monotonic, session } = options;

  /** Returns the size of the frame in bytes, or 0 if pacing has postponed a pull. */
  const sendFrame = (peers: readonly Did[], message: GossipMessage): number => {
    if (message.type === 'pull-request' && !pacing.admitPull(peers[0]!, message)) return 0;
    const frame = frames.encode(message);
    counters.onSent(peers, message, frame.length);
    for (const peer of peers) pacing.send(peer, message, () => session(peer)?.send(frame, message));
    return frame.length;
  };

  const sendUnchecked: Sending['sendUnchecked'] = (peers, message) => {
    if (message.type === 'digest') {
      // Each link has its own base for a delta, so each peer gets its own frame.
      for (const peer of peers) sendFrame([peer], session(peer)?.shorten(message) ?? message);
      return;
    }
    const isAnswer = message.type === 'response' || message.type === 'pull-response';
    for (const fragment of fragmentsOf(message)) {
      const bytes = sendFrame(peers, fragment);
      if (isAnswer) for (const peer of peers) byteQuotas.charge(monotonic(), peer, bytes);
    }
  };

  return {
    send: (peer, message) => void sendFrame([peer], message),
    sendUnchecked,
    sendFragmented(peers, message) {
      const { type, topic } = message;
      const isOpen = (type === 'request' || type === 'pull-request') && isPulledFromAnybody(topic);
      // A peer may have lost its right to read since it joined, or while the step was committed.
      const receivers = isOpen ? peers : peers.filter((peer) => trust.mayRead(topic, peer));
      if (receivers.length > 0) sendUnchecked(receivers, message);
    },
  };
};
