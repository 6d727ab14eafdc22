/** Meeting: a link becomes a session. Its bytes and messages are counted, and the time of its Hello is measured. */
import type { Content } from '#contracts/content.ts';
import type { Host } from '#contracts/host.ts';
import type { NodeCount } from '#contracts/node.ts';
import type { CountedFields, Metering } from '../operator/counters.ts';
import { createDeltas } from './deltas.ts';
import type { PeeringOptions } from './peering.ts';
import { nonceAt } from './nonces.ts';
import { createSession, type SessionOptions } from './session.ts';

/** Own nonces in memory, to tell another node with this key from this one. There are never so many Hellos at once. */
const NONCES_MAX = 4_096;

export interface MeetingOptions extends Omit<
  SessionOptions,
  'link' | 'expected' | 'host' | 'nonce' | 'count' | 'twins' | 'deltas'
> {
  readonly content: Pick<Content, 'id'>;
  readonly host: SessionOptions['host'] & Pick<Host, 'telemetry' | 'now' | 'randomBytes'>;
  readonly metering: Pick<Metering, 'link' | 'received'>;
  readonly count: (event: NodeCount, fields: CountedFields) => void;
  /** Another node proved to have this node's key. */
  readonly doubled: () => void;
}

export const createMeeting = (options: MeetingOptions): PeeringOptions['begin'] => {
  const nonces = new Set<string>();
  return (link, expected) => {
    const { host, metering, count } = options;
    const [oldest] = nonces;
    if (nonces.size >= NONCES_MAX) nonces.delete(oldest!);
    const hello = host.telemetry.span('session.hello', { side: link.side });
    return createSession({
      ...options,
      link: metering.link(link),
      expected,
      nonce: () => nonceAt(host.now(), host.randomBytes(16)),
      twins: { nonces, met: options.doubled },
      deltas: options.frames.deltas && createDeltas(options.content),
      established(session, peer) {
        hello.end({ peer });
        options.established(session, peer);
      },
      received(peer, message) {
        metering.received(peer, message);
        options.received(peer, message);
      },
      ended(session, reason, peer) {
        hello.end({}, reason);
        options.ended(session, reason, peer);
      },
      count: (event, detail) => count(event, { address: link.remoteAddress, detail }),
    });
  };
};
