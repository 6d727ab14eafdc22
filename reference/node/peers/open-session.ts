/**
 * Opens a session (`session.ts`) on a new link, which is a connection to a peer. Adds counters for its bytes and
 * messages, and measures how long its handshake takes.
 */
import type { Content } from '#contracts/content.ts';
import type { Host } from '#contracts/host.ts';
import type { NodeCount } from '#contracts/node.ts';
import type { CountedFields, Counters } from '../operator/counters.ts';
import { createDeltas } from './deltas.ts';
import type { PeeringOptions } from './peering.ts';
import { nonceAt } from './nonces.ts';
import { createSession, type SessionOptions } from './session.ts';

/**
 * How many of its own Hello nonces the node remembers, to distinguish a link to itself from another node with the same
 * key. The limit is above the number of handshakes that run at once.
 */
const NONCES_MAX = 4_096;

export interface SessionOpenerOptions extends Omit<
  SessionOptions,
  'link' | 'expected' | 'host' | 'nonce' | 'count' | 'twins' | 'deltas'
> {
  readonly content: Pick<Content, 'id'>;
  readonly host: SessionOptions['host'] & Pick<Host, 'telemetry' | 'now' | 'randomBytes'>;
  readonly counters: Pick<Counters, 'link' | 'onReceived'>;
  readonly count: (event: NodeCount, fields: CountedFields) => void;
  /** Called when another node has proven that it has this node's key. */
  readonly onDuplicateKey: () => void;
}

export const createSessionOpener = (
  options: SessionOpenerOptions,
): PeeringOptions['openSession'] => {
  const { host, network, signer, settings, content, frames, records, counters, count } = options;
  const nonces = new Set<string>();
  return (link, expected) => {
    const [oldest] = nonces;
    if (nonces.size >= NONCES_MAX) nonces.delete(oldest!);
    const hello = host.telemetry.span('session.hello', { side: link.side });
    return createSession({
      host,
      network,
      signer,
      settings,
      frames,
      records,
      link: counters.link(link),
      expected,
      nonce: () => nonceAt(host.now(), host.randomBytes(16)),
      twins: { nonces, onDuplicateKey: options.onDuplicateKey },
      deltas: frames.deltas && createDeltas(content),
      count: (event, detail) => count(event, { address: link.remoteAddress, detail }),
      onNonce: options.onNonce,
      onEstablished(session, peer) {
        hello.end({ peer });
        options.onEstablished(session, peer);
      },
      onMessage(peer, message) {
        counters.onReceived(peer, message);
        options.onMessage(peer, message);
      },
      onEnded(session, reason, peer) {
        hello.end({}, reason);
        options.onEnded(session, reason, peer);
      },
    });
  };
};
