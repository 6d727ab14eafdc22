/**
 * Runs the protocol of one link (a connection to a peer), from the first byte until the link ends. A session has these
 * states:
 *
 *   greeting   both sides repeat their Hello until the peer has proven its DID, because a link may lose frames
 *      |         a valid Hello arrives
 *   proving    both sides sign the content of the Hellos (`handshake.ts`)
 *      |         a valid proof arrives
 *   open       both sides gossip, and send a Ping when the peer is silent (`keepalive.ts`)
 *
 *   refused    a Hello, a proof or a frame was invalid: the link closes, and later messages are dropped
 *   ended      the link has closed
 *
 * Gossip messages that arrive before `open` are dropped and counted.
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
import type { PeerView, SessionEvent, Traffic } from '#contracts/node.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { accepted, refused, type Outcome, type Refused } from '#contracts/outcome.ts';
import type { SessionSettings } from '#contracts/settings.ts';
import type { CloseReason, Link } from '#contracts/transport.ts';
import { createTokenBucket, type TokenBucket } from '#reference/layers/shared/token-bucket.ts';
import type { Deltas } from './deltas.ts';
import { createHandshake, type Handshake, type HandshakeOptions } from './handshake.ts';
import { createOutbox, type Outbox } from './outbox.ts';
import { createKeepalive, type Keepalive } from './keepalive.ts';
import { NO_TRAFFIC, withMessage } from './traffic.ts';

/** The token bucket for the control messages of one link: its size, and the time in which one token refills. */
export const CONTROL_MESSAGES_MAX = 20;
export const CONTROL_MESSAGE_SPACING_MS = 100;

/** The token bucket for the malformed messages of one link. If it is empty, the next one ends the link. */
export const MALFORMED_MESSAGES_MAX = 8;
export const MALFORMED_MESSAGE_SPACING_MS = 5_000;

/** The session handles these control messages itself. All others go to gossip. */
const CONTROL_TYPES: ReadonlySet<Message['type']> = new Set([
  'hello',
  'hello-proof',
  'ping',
  'pong',
]);

export interface SessionOptions extends HandshakeOptions {
  readonly link: Link;
  readonly frames: Frames;
  readonly host: Pick<Host, 'after' | 'monotonic'>;
  /** Makes a new nonce. */
  readonly nonce: () => string;
  readonly settings: SessionSettings;
  /** Shortens and expands digests (`deltas.ts`). If it is undefined, both sides send only whole digests. */
  readonly deltas?: Deltas | undefined;
  readonly onEstablished: (session: Session, peer: Did) => void;
  readonly onMessage: (peer: Did, message: GossipMessage) => void;
  /** Called with each fresh nonce of the authenticated peer, from its Hello or from a Ping. */
  readonly onNonce?: ((peer: Did, nonce: string) => void) | undefined;
  /** Called exactly once. `peer` is undefined if the session was never established. */
  readonly onEnded: (session: Session, reason: CloseReason, peer: Did | undefined) => void;
  readonly count: (event: SessionEvent, detail: string) => void;
}

export interface Session {
  readonly link: Link;
  /** The peer, if it has proven its DID. */
  readonly peer: Did | undefined;
  /** The monotonic time at which the link opened. */
  readonly openedAt: number;
  /** The monotonic time at which the peer proved its DID. */
  readonly establishedAt: number | undefined;
  /** Whether the link has closed. This state is final. */
  readonly ended: boolean;
  /** Why this side closed the link, if it did. */
  readonly refusal: string | undefined;
  /** The peer, if its Hello names another network. */
  readonly foreigner: Foreigner | undefined;
  /** The round-trip time of the last answered Ping. Undefined before the first answer. */
  readonly roundTripMs: number | undefined;
  readonly traffic: NonNullable<PeerView['traffic']>;
  /** The form in which a digest is sent on this link. The caller must call this once for each digest that it sends. */
  shorten(digest: Digest): DigestOnLink;
  /**
   * Sends a frame, or drops it if the outbox is full. `message` is the content of the frame, whose records are counted
   * in `traffic`.
   */
  send(frame: Uint8Array, message?: GossipMessage): void;
  close(): void;
}

/** The peer, and the monotonic time at which it proved its DID. */
interface Proven {
  readonly peer: Did;
  readonly since: number;
}

type State =
  | { readonly is: 'greeting' }
  | { readonly is: 'proving'; readonly helloNonce: string }
  | { readonly is: 'open'; readonly proven: Proven }
  | {
      readonly is: 'refused' | 'ended';
      readonly proven: Proven | undefined;
      readonly foreigner: Foreigner | undefined;
    };

const provenIn = (state: State): Proven | undefined =>
  'proven' in state ? state.proven : undefined;

const foreignerIn = (state: State): Foreigner | undefined =>
  'foreigner' in state ? state.foreigner : undefined;

/** The state that the functions of one session share. */
interface Context {
  readonly options: SessionOptions;
  /** The public interface of this session. */
  readonly session: Session;
  readonly handshake: Handshake;
  readonly keepalive: Keepalive;
  readonly outbox: Outbox;
  readonly decoder: ReturnType<Frames['decoder']>;
  readonly controlMessageLimit: TokenBucket;
  readonly errorLimit: TokenBucket;
  readonly timers: Set<Cancel>;
  /** The encodings that the peer can read. Its Hello offers compression, and each of its Pings may ask for deltas. */
  readonly peerReads: { compressed: boolean; deltas: boolean };
  readonly traffic: { sent: Traffic; received: Traffic };
  state: State;
  /** Why this side closed the link. A timeout sets it without a change of state. */
  refusal: string | undefined;
}

/** Opens the link, and sends the first Hello. */
export const createSession = (options: SessionOptions): Session => {
  const { link, frames, host, settings, records, signer, network, expected, twins } = options;
  const handshake = createHandshake(
    { link, records, signer, network, expected, twins },
    options.nonce(),
  );
  const openedAt = host.monotonic();
  const context: Context = {
    options,
    session: sessionOf(link, openedAt, () => context),
    handshake,
    keepalive: createKeepalive(settings, openedAt),
    outbox: createOutbox(link, settings.queuedBytesMax),
    decoder: frames.decoder(),
    controlMessageLimit: createTokenBucket(CONTROL_MESSAGE_SPACING_MS, CONTROL_MESSAGES_MAX),
    errorLimit: createTokenBucket(MALFORMED_MESSAGE_SPACING_MS, MALFORMED_MESSAGES_MAX),
    timers: new Set(),
    peerReads: { compressed: false, deltas: false },
    traffic: { sent: NO_TRAFFIC, received: NO_TRAFFIC },
    state: { is: 'greeting' },
    refusal: undefined,
  };

  link.open({
    received: (bytes) => onBytes(context, bytes),
    drained: context.outbox.flush,
    closed: (reason) => onClosed(context, reason),
  });
  after(context, settings.helloTimeoutMs, onHelloTimeout);
  sendHello(context);
  return context.session;
};

/**
 * Builds the public interface. The session is itself a member of the context, so it gets the context through a
 * function.
 */
const sessionOf = (link: Link, openedAt: number, context: () => Context): Session => ({
  link,
  openedAt,
  get peer() {
    return provenIn(context().state)?.peer;
  },
  get establishedAt() {
    return provenIn(context().state)?.since;
  },
  get ended() {
    return context().state.is === 'ended';
  },
  get refusal() {
    return context().refusal;
  },
  get foreigner() {
    return foreignerIn(context().state);
  },
  get roundTripMs() {
    return context().keepalive.roundTripMs;
  },
  get traffic() {
    return { ...context().traffic };
  },
  shorten: (digest) => shorten(context(), digest),
  send: (frame, message) => sendFrame(context(), frame, message),
  close: () => link.close(),
});

// --- Receiving ----------------------------------------------------------------------------------------

const onBytes = (context: Context, bytes: Uint8Array): void => {
  const { decoder, keepalive } = context;
  const now = context.options.host.monotonic();
  const outcomes = decoder.push(bytes);
  keepalive.onBytes(now, outcomes.length > 0 || decoder.pendingBytes === bytes.length);
  for (const outcome of outcomes) {
    if (context.state.is === 'refused' || context.state.is === 'ended') return;
    if (outcome.ok) onMessage(context, outcome.value);
    else onBadFrame(context, now, outcome);
  }
};

const onMessage = (context: Context, message: Message): void => {
  const { host, count } = context.options;
  if (CONTROL_TYPES.has(message.type) && !context.controlMessageLimit.take(host.monotonic())) {
    return count('session_too_often', message.type);
  }
  switch (message.type) {
    case 'hello':
      return onHello(context, message);
    case 'hello-proof':
      return onProof(context, message);
    case 'ping':
      return onPing(context, message);
    case 'pong':
      return context.keepalive.onPong(host.monotonic(), message.nonce);
    default:
      return onGossip(context, message);
  }
};

const onGossip = (context: Context, message: GossipMessage): void => {
  const { options, state, traffic } = context;
  if (state.is !== 'open') return options.count('message_before_hello', message.type);
  if (message.type === 'digest') return onDigest(context, state.proven.peer, message);
  traffic.received = withMessage(traffic.received, message, options.signer.did);
  options.onMessage(state.proven.peer, message);
};

/** Drops the frame, or closes the link. */
const onBadFrame = (context: Context, now: number, outcome: Refused<FrameStatus>): void => {
  const reason = `${outcome.status}: ${outcome.reason}`;
  // Only a malformed message is tolerated. After any other fault, the start of the next frame is unknown, or the peer
  // has another version.
  const isTolerated = outcome.status === 'message_malformed' && context.errorLimit.take(now);
  if (isTolerated) context.options.count('frame_refused', reason);
  else refuse(context, refused('frame_refused', reason));
};

// --- Sending ------------------------------------------------------------------------------------------

const sendFrame = (context: Context, plain: Uint8Array, message?: GossipMessage): void => {
  const { state, outbox, peerReads, traffic } = context;
  const { frames, count } = context.options;
  if (state.is === 'ended') return;
  const frame = peerReads.compressed && frames.pack ? frames.pack(plain) : plain;
  if (!outbox.send(frame)) {
    return count('send_dropped', `${outbox.bytes} bytes already wait for this peer`);
  }
  const peer = state.is === 'open' ? state.proven.peer : undefined;
  if (message) traffic.sent = withMessage(traffic.sent, message, peer);
};

const sendControl = (context: Context, message: Message): void =>
  sendFrame(context, context.options.frames.encode(message));

// --- The handshake ------------------------------------------------------------------------------------

const sendHello = (context: Context): void => {
  const { frames, settings } = context.options;
  if (provenIn(context.state)) return;
  const { mine } = context.handshake;
  sendControl(context, { type: 'hello', ...mine, ...(frames.pack && { inflates: true }) });
  after(context, settings.helloRetryMs, sendHello);
};

/**
 * Answers a Hello, even in the state `open`, because the peer repeats its Hello until this node's proof has arrived.
 */
const onHello = (context: Context, hello: Hello): void => {
  const { link, network } = context.options;
  const proof = context.handshake.answer(hello);
  if (!proof.ok) {
    const isForeign = !provenIn(context.state) && hello.network !== network;
    return refuse(context, proof, isForeign ? foreignerOf(link, hello) : undefined);
  }
  if (context.state.is === 'greeting') context.state = { is: 'proving', helloNonce: hello.nonce };
  context.peerReads.compressed = hello.inflates === true;
  sendControl(context, proof.value);
};

const onProof = (context: Context, proof: HelloProof): void => {
  const { options, state } = context;
  if (state.is === 'greeting') options.count('message_before_hello', proof.type);
  if (state.is !== 'proving') return;
  const verified = context.handshake.verify(proof);
  if (!verified.ok) return refuse(context, verified);
  const peer = verified.value;
  context.state = { is: 'open', proven: { peer, since: options.host.monotonic() } };
  after(context, options.settings.pingIntervalMs, onKeepaliveTimer);
  options.onNonce?.(peer, state.helloNonce);
  options.onEstablished(context.session, peer);
};

const onHelloTimeout = (context: Context): void => {
  if (provenIn(context.state)) return;
  const { helloTimeoutMs } = context.options.settings;
  closeLink(context, 'hello_timed_out', `no key was proven in ${helloTimeoutMs} ms`);
};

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

// --- Keepalive ----------------------------------------------------------------------------------------

const onKeepaliveTimer = (context: Context): void => {
  const { options, keepalive, decoder } = context;
  const now = options.host.monotonic();
  const failure = keepalive.failure(now, decoder.pendingBytes);
  if (failure) return closeLink(context, failure.status, failure.reason);
  if (keepalive.isPingDue(now)) {
    const ping = newPing(context);
    keepalive.onPingSent(now, ping.nonce);
    sendControl(context, ping);
  }
  after(context, options.settings.pingIntervalMs, onKeepaliveTimer);
};

/** Makes a Ping. The end of its nonce shows the peer whether this side reads deltas. */
const newPing = ({ options: { deltas, nonce } }: Context): Ping => ({
  type: 'ping',
  nonce: deltas ? nonce().slice(0, -READS_DELTAS.length) + READS_DELTAS : nonce(),
});

const onPing = (context: Context, ping: Ping): void => {
  const { options, state } = context;
  if (state.is === 'open') options.onNonce?.(state.proven.peer, ping.nonce);
  context.peerReads.deltas = ping.nonce.endsWith(READS_DELTAS);
  if (ping.baseUnknown !== undefined) options.deltas?.forget(ping.baseUnknown);
  sendControl(context, { type: 'pong', nonce: ping.nonce });
};

// --- Digests as deltas (`deltas.ts`) ------------------------------------------------------------------

const shorten = ({ options, peerReads }: Context, digest: Digest): DigestOnLink =>
  options.deltas?.shorten(options.host.monotonic(), digest, peerReads.deltas) ?? digest;

const onDigest = (context: Context, peer: Did, digest: DigestOnLink): void => {
  const { options } = context;
  const now = options.host.monotonic();
  const whole = options.deltas?.expand(now, digest) ?? refuseDelta(digest);
  if (whole.ok) return options.onMessage(peer, whole.value);
  const { status, reason } = whole;
  if (status === 'message_malformed') return onBadFrame(context, now, { ...whole, status });
  options.count(status, reason);
  if (status === 'digest_base_unknown') {
    sendControl(context, { ...newPing(context), baseUnknown: digest.topic });
  }
};

/** Accepts only a whole digest, because a session without `deltas` has never asked for a delta. */
const refuseDelta = (digest: DigestOnLink): Outcome<Digest, 'message_malformed'> =>
  digest.base === undefined
    ? accepted(digest)
    : refused('message_malformed', 'digest.base: expected a whole clock');

// --- Timers, and the end ------------------------------------------------------------------------------

/** Sets a timer that is cancelled when the link closes. */
const after = (context: Context, delayMs: number, run: (context: Context) => void): void => {
  const { options, state, timers } = context;
  if (state.is === 'ended') return;
  const cancel = options.host.after(delayMs, () => {
    timers.delete(cancel);
    run(context);
  });
  timers.add(cancel);
};

/** Closes the link. Messages that arrive before it has closed are still handled. */
const closeLink = (context: Context, event: SessionEvent, reason: string): void => {
  context.options.count(event, reason);
  context.refusal ??= reason;
  context.options.link.close();
};

/** Closes the link. Messages that arrive before it has closed are dropped. */
const refuse = (context: Context, why: Refused<SessionEvent>, foreigner?: Foreigner): void => {
  const { state } = context;
  // The state `ended` is final, even if the link closed while a message was being handled.
  if (state.is !== 'ended') context.state = { is: 'refused', proven: provenIn(state), foreigner };
  closeLink(context, why.status, why.reason);
};

const onClosed = (context: Context, reason: CloseReason): void => {
  const { options, state, timers, outbox, decoder } = context;
  const proven = provenIn(state);
  context.state = { is: 'ended', proven, foreigner: foreignerIn(state) };
  for (const cancel of timers) cancel();
  timers.clear();
  outbox.clear();
  const end = decoder.end();
  if (!end.ok) options.count('frame_refused', `${end.status}: ${end.reason}`);
  options.onEnded(context.session, reason, proven?.peer);
};
