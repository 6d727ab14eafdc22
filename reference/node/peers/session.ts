/**
 * A session: one link, from the first byte until it ends.
 *
 *   greeting   both sides say Hello, again and again until the peer is proven: a link may lose frames
 *      |         a Hello that fits
 *   proving    both sides sign what the Hellos said (`handshake.ts`)
 *      |         a proof that fits
 *   open       gossip, and a Ping when the peer is silent (`keepalive.ts`)
 *
 *   refused    a Hello, a proof or a frame was wrong: the link closes, and what still arrives is dropped
 *   ended      the link has closed
 *
 * Gossip that comes before `open` is dropped and counted.
 */
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { Frames, FrameStatus } from '#contracts/frames.ts';
import {
  READS_DELTAS,
  type Digest,
  type DigestOnLink,
  type GossipMessage,
  type Hello,
  type HelloProof,
  type Message,
  type Ping,
} from '#contracts/messages.ts';
import type { PeerView, SessionEvent } from '#contracts/node.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { accepted, refused, type Outcome, type Refused } from '#contracts/outcome.ts';
import type { SessionSettings } from '#contracts/settings.ts';
import type { CloseReason, Link } from '#contracts/transport.ts';
import { createTokenBucket } from '#reference/layers/shared/token-bucket.ts';
import type { Deltas } from './deltas.ts';
import { createHandshake, type HandshakeOptions } from './handshake.ts';
import { createOutbox } from './outbox.ts';
import { createPulse } from './keepalive.ts';
import { NO_TRAFFIC, withMessage } from './traffic.ts';

/** Hellos, proofs, pings and pongs of one link: so many at once, then one in so much time. */
export const SESSION_WORDS_MAX = 20;
export const SESSION_WORD_SPACING_MS = 100;

/** Frames of one link that are no message: so many at once, then one in so much time; what goes on ends it. */
export const SLIPS_MAX = 8;
export const SLIP_SPACING_MS = 5_000;

/** Messages that the session answers or checks itself. All others go to gossip. */
const OWN_WORDS: ReadonlySet<Message['type']> = new Set(['hello', 'hello-proof', 'ping', 'pong']);

export interface SessionOptions extends HandshakeOptions {
  readonly link: Link;
  readonly frames: Frames;
  readonly host: Pick<Host, 'after' | 'monotonic'>;
  /** Makes a new nonce. */
  readonly nonce: () => string;
  readonly settings: SessionSettings;
  /** Without it, both sides send only whole digests. */
  readonly deltas?: Deltas | undefined;
  readonly established: (session: Session, peer: Did) => void;
  readonly received: (peer: Did, message: GossipMessage) => void;
  /** The proven peer sent a nonce that it has just made. */
  readonly heardNonce?: (peer: Did, nonce: string) => void;
  /** Exactly once; `peer` if it had been established. */
  readonly ended: (session: Session, reason: CloseReason, peer: Did | undefined) => void;
  readonly count: (event: SessionEvent, detail: string) => void;
}

export interface Session {
  readonly link: Link;
  /** The peer, if it is proven. */
  readonly peer: Did | undefined;
  /** Monotonic times: when the link opened, and when the peer was proven. */
  readonly openedAt: number;
  readonly establishedAt: number | undefined;
  /** Nothing more will happen. */
  readonly ended: boolean;
  /** Why this side closed the link, if it did. */
  readonly refusal: string | undefined;
  /** The peer, if its Hello names another network. */
  readonly foreigner: Foreigner | undefined;
  /** Round trip of the last Ping; undefined before the first answer. */
  readonly roundTripMs: number | undefined;
  readonly traffic: NonNullable<PeerView['traffic']>;
  /** The form in which a digest is sent on this link. Call it once for each digest that is sent. */
  shorten(digest: Digest): DigestOnLink;
  /** `message` is the content of the frame. Its records count as traffic. */
  send(frame: Uint8Array, message?: GossipMessage): void;
  close(): void;
}

const foreignerOf = (
  { proven, remoteAddress, side }: Link,
  { did, network }: Hello,
): Foreigner => ({
  did: proven ?? did,
  proven: proven !== undefined,
  address: remoteAddress,
  side,
  network: network as NetworkId,
});

/** A session without deltas has never asked for one. */
const refuseDelta = (digest: DigestOnLink): Outcome<Digest, 'message_malformed'> =>
  digest.base === undefined
    ? accepted(digest)
    : refused('message_malformed', 'digest.base: expected a whole clock');

type State = 'greeting' | 'proving' | 'open' | 'refused' | 'ended';

export const createSession = (options: SessionOptions): Session => {
  const { link, frames, host, nonce, settings, deltas, count } = options;
  const handshake = createHandshake(options, nonce());
  const openedAt = host.monotonic();
  const pulse = createPulse(settings, openedAt);
  const outbox = createOutbox(link, settings.queuedBytesMax);
  const decoder = frames.decoder();
  const words = createTokenBucket(SESSION_WORD_SPACING_MS, SESSION_WORDS_MAX);
  const slips = createTokenBucket(SLIP_SPACING_MS, SLIPS_MAX);
  const timers = new Set<Cancel>();
  let state: State = 'greeting';
  /** The peer can read compressed frames. */
  let inflates = false;
  /** The last Ping of the peer asked for deltas. */
  let readsDeltas = false;
  /** Of their Hello. */
  let greeting = '';
  /** Known from `open` on, and still after the end. */
  let peer: Did | undefined;
  let establishedAt: number | undefined;
  let refusal: string | undefined;
  let foreigner: Foreigner | undefined;
  let [sent, received] = [NO_TRAFFIC, NO_TRAFFIC];

  const session: Session = {
    link,
    get peer() {
      return peer;
    },
    openedAt,
    get establishedAt() {
      return establishedAt;
    },
    get ended() {
      return state === 'ended';
    },
    get refusal() {
      return refusal;
    },
    get foreigner() {
      return foreigner;
    },
    get roundTripMs() {
      return pulse.roundTripMs;
    },
    get traffic() {
      return { sent, received };
    },
    shorten: (digest) => deltas?.shorten(host.monotonic(), digest, readsDeltas) ?? digest,
    send(whole, message) {
      if (state === 'ended') return;
      const frame = inflates && frames.pack ? frames.pack(whole) : whole;
      if (!outbox.send(frame))
        count('send_dropped', `${outbox.bytes} bytes already wait for this peer`);
      else if (message) sent = withMessage(sent, message);
    },
    close: () => link.close(),
  };

  /** Nothing comes after `ended`, whatever was under way when the link closed. */
  const enter = (next: State): void => {
    if (state !== 'ended') state = next;
  };

  const sendMessage = (message: Message): void => session.send(frames.encode(message));

  const after = (delayMs: number, run: () => void): void => {
    if (state === 'ended') return;
    const cancel = host.after(delayMs, () => {
      timers.delete(cancel);
      run();
    });
    timers.add(cancel);
  };

  /** Closes the link. Messages that arrive before it has closed still count. */
  const hangUp = (event: SessionEvent, reason: string): void => {
    count(event, reason);
    refusal ??= reason;
    link.close();
  };

  /** Closes the link. Messages that arrive before it has closed are dropped. */
  const refuse = ({ status, reason }: Refused<SessionEvent>): void => {
    enter('refused');
    hangUp(status, reason);
  };

  /** Drops a frame, or closes the link. */
  const refuseFrame = (now: number, outcome: Refused<FrameStatus>): void => {
    const reason = `${outcome.status}: ${outcome.reason}`;
    // After any other fault nobody knows where the next frame begins, or the peer has another version.
    const isSlip = outcome.status === 'message_malformed' && slips.take(now);
    if (isSlip) count('frame_refused', reason);
    else refuse(refused('frame_refused', reason));
  };

  const sendHello = (): void => {
    if (peer !== undefined) return;
    sendMessage({ type: 'hello', ...handshake.mine, ...(frames.pack && { inflates: true }) });
    after(settings.helloRetryMs, sendHello);
  };

  /** The peer repeats its Hello until our proof has arrived, so a Hello is answered in every state. */
  const receiveHello = (hello: Hello): void => {
    const proof = handshake.answer(hello);
    if (!proof.ok) {
      if (peer === undefined && hello.network !== options.network)
        foreigner = foreignerOf(link, hello);
      refuse(proof);
      return;
    }
    if (state === 'greeting') enter('proving');
    inflates = hello.inflates === true;
    greeting = hello.nonce;
    sendMessage(proof.value);
  };

  const receiveProof = (proof: HelloProof): void => {
    if (state === 'greeting') count('message_before_hello', proof.type);
    if (state !== 'proving') return;
    const proven = handshake.verify(proof);
    if (!proven.ok) {
      refuse(proven);
      return;
    }
    enter('open');
    peer = proven.value;
    establishedAt = host.monotonic();
    after(settings.pingIntervalMs, checkPulse);
    options.heardNonce?.(peer, greeting);
    options.established(session, peer);
  };

  const newPing = (): Ping => ({
    type: 'ping',
    nonce: deltas ? nonce().slice(0, -READS_DELTAS.length) + READS_DELTAS : nonce(),
  });

  const receivePing = (ping: Ping): void => {
    if (peer !== undefined) options.heardNonce?.(peer, ping.nonce);
    readsDeltas = ping.nonce.endsWith(READS_DELTAS);
    if (ping.baseUnknown !== undefined) deltas?.forget(ping.baseUnknown);
    sendMessage({ type: 'pong', nonce: ping.nonce });
  };

  const receiveDigest = (from: Did, digest: DigestOnLink): void => {
    const now = host.monotonic();
    const whole = deltas?.expand(now, digest) ?? refuseDelta(digest);
    if (whole.ok) {
      options.received(from, whole.value);
      return;
    }
    const { status, reason } = whole;
    if (status === 'message_malformed') refuseFrame(now, { ...whole, status });
    else count(status, reason);
    if (status === 'digest_base_unknown') sendMessage({ ...newPing(), baseUnknown: digest.topic });
  };

  const checkPulse = (): void => {
    const now = host.monotonic();
    const failure = pulse.failure(now, decoder.pendingBytes);
    if (failure) {
      hangUp(failure.status, failure.reason);
      return;
    }
    if (pulse.isPingDue(now)) {
      const ping = newPing();
      pulse.pinged(now, ping.nonce);
      sendMessage(ping);
    }
    after(settings.pingIntervalMs, checkPulse);
  };

  const receive = (message: Message): void => {
    if (OWN_WORDS.has(message.type) && !words.take(host.monotonic())) {
      count('session_too_often', message.type);
      return;
    }
    switch (message.type) {
      case 'hello':
        receiveHello(message);
        return;
      case 'hello-proof':
        receiveProof(message);
        return;
      case 'ping':
        receivePing(message);
        return;
      case 'pong':
        pulse.ponged(host.monotonic(), message.nonce);
        return;
      default:
        if (peer === undefined) count('message_before_hello', message.type);
        else if (message.type === 'digest') receiveDigest(peer, message);
        else {
          received = withMessage(received, message);
          options.received(peer, message);
        }
    }
  };

  link.open({
    received(bytes) {
      const now = host.monotonic();
      const outcomes = decoder.push(bytes);
      pulse.received(now, outcomes.length > 0 || decoder.pendingBytes === bytes.length);
      for (const outcome of outcomes) {
        if (state === 'refused' || state === 'ended') return;
        if (outcome.ok) receive(outcome.value);
        else refuseFrame(now, outcome);
      }
    },
    drained: outbox.flush,
    closed(reason) {
      enter('ended');
      for (const cancel of timers) cancel();
      timers.clear();
      outbox.clear();
      const end = decoder.end();
      if (!end.ok) count('frame_refused', `${end.status}: ${end.reason}`);
      options.ended(session, reason, peer);
    },
  });

  after(settings.helloTimeoutMs, () => {
    if (peer === undefined)
      hangUp('hello_timed_out', `no key was proven in ${settings.helloTimeoutMs} ms`);
  });
  sendHello();
  return session;
};
