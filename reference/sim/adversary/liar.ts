/**
 * A Byzantine peer for the simulator (`Liar` in the code): a member of the cooperative with a real key and no node. It
 * passes every handshake, because its identity is genuine, and then sends messages that no correct node would send
 * (`lies.ts`). It may listen at its address, so that honest nodes dial it and keep it as a peer, or dial one of them
 * briefly.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Frames } from '#contracts/frames.ts';
import type { Cancel } from '#contracts/host.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { GossipMessage } from '#contracts/messages.ts';
import type { CouncilDraft } from '#contracts/ordering.ts';
import { asJson, type EntryLine, type SignedRecord } from '#contracts/records.ts';
import type { SessionSettings } from '#contracts/settings.ts';
import type { Link } from '#contracts/transport.ts';
import { createSession, type Session } from '#reference/node/peers/session.ts';
import { TOPIC, type Cluster, type NodePlace } from '../cluster.ts';
import type { Random } from '../random.ts';

/** A payment that is signed without a check by its author's ledger. */
export interface SignedPayment {
  /** The record it follows; undefined for a first one. */
  readonly after: SignedRecord | undefined;
  readonly to: Did;
  readonly amount: number;
  readonly seeing?: readonly RecordId[];
  readonly memo?: string;
}

export interface Heard {
  readonly peer: Did;
  readonly message: GossipMessage;
}

export interface LiarOptions {
  readonly cluster: Cluster;
  /** The machine whose address and key the Byzantine peer takes. Its node must be down, or must never have started. */
  readonly place: NodePlace;
  readonly layers: NodeLayers;
  readonly settings: SessionSettings;
}

export interface Liar {
  readonly did: Did;
  /** Everybody else in the cooperative. */
  readonly others: readonly Did[];
  readonly random: Random;
  /** Listens at its address, and keeps every node that dials it as a peer. */
  listen(): void;
  /** Dials a machine, completes the handshake, sends these messages and closes the connection. */
  tell(to: NodePlace, messages: readonly GossipMessage[]): void;
  /** Dials a machine, completes the handshake, and calls `begun` with a function that sends a message there. */
  talk(to: NodePlace, begun: (say: (message: GossipMessage) => void) => void): void;
  /** The peers that have a session with it, in the order in which they connected. */
  peers(): readonly Did[];
  say(peer: Did, message: GossipMessage): void;
  /** Sends any bytes directly on the connection, without framing them. */
  spill(peer: Did, bytes: Uint8Array): void;
  /** The frame of a message. */
  frame(message: GossipMessage): Uint8Array;
  /** The most recent messages that it has received. */
  readonly heard: readonly Heard[];
  onHeard(listener: (heard: Heard) => void): Cancel;
  every(intervalMs: number, run: () => void): Cancel;
  /** Signs a payment that follows any of its records, not only its last. */
  sign(payment: SignedPayment): SignedRecord;
  /** Signs a record of the council that follows any of its records. Undefined if no record has this form. */
  signDraft(
    draft: CouncilDraft,
    after: SignedRecord | undefined,
    timestamp: number,
  ): SignedRecord | undefined;
  /** The id that a record with these fields would have if it were genuine. */
  idOf(claim: { readonly [key: string]: Json }): Json;
}

/** At most this many received messages are kept for a replay. */
const HEARD_MAX = 500;

export const createLiar = (options: LiarOptions): Liar => {
  const { cluster, place, layers, settings } = options;
  const { signer } = place;
  const { scheduler } = cluster;
  const content = layers.content();
  const frames: Frames = layers.frames({ content });
  const records = layers.records({ content, network: cluster.cooperative.id });
  const transport = cluster.network.transport(place.address, place.did);
  const random = cluster.random.fork(`liar ${place.name}`);
  const nonces = random.fork('nonces');
  const sessions = new Map<Did, Session>();
  const heard: Heard[] = [];
  const listeners = new Set<(heard: Heard) => void>();

  const begin = (link: Link, expected: Did | undefined, greet: (session: Session) => void): void =>
    void createSession({
      link,
      expected,
      frames,
      records,
      signer,
      network: cluster.cooperative.id,
      host: {
        after: scheduler.after,
        monotonic: scheduler.now,
      },
      nonce: () => Buffer.from(nonces.bytes(16)).toString('base64url'),
      settings,
      onEstablished: greet,
      onMessage(peer, message) {
        const item = { peer, message };
        heard.push(item);
        if (heard.length > HEARD_MAX) heard.shift();
        for (const listener of listeners) listener(item);
      },
      onEnded(session, _reason, peer) {
        if (peer !== undefined && sessions.get(peer) === session) sessions.delete(peer);
      },
      count: () => {},
    });

  const visit = (to: NodePlace, greet: (session: Session) => void): void =>
    transport.dial(to.address, to.did, (result) => {
      if (result.status === 'open') begin(result.link, to.did, greet);
    });

  const following = (after: SignedRecord | undefined) => ({
    network: cluster.cooperative.id,
    author: signer.did,
    sequence: (after?.sequence ?? 0) + 1,
    previous: after?.id ?? null,
  });

  return {
    did: signer.did,
    others: cluster.places.map(({ did }) => did).filter((did) => did !== signer.did),
    random,
    heard,
    listen() {
      void transport.listen(place.address, (link) =>
        begin(link, undefined, (session) => {
          sessions.set(session.peer!, session);
          session.send(frames.encode({ type: 'subscribe', topics: [TOPIC] }));
        }),
      );
    },
    tell(to, messages) {
      visit(to, (session) => {
        for (const message of messages) session.send(frames.encode(message));
        session.close();
      });
    },
    talk(to, begun) {
      visit(to, (session) => begun((message) => session.send(frames.encode(message))));
    },
    peers: () => [...sessions.keys()],
    say: (peer, message) => sessions.get(peer)?.send(frames.encode(message)),
    spill: (peer, bytes) => void sessions.get(peer)?.link.send(bytes),
    frame: (message) => frames.encode(message),
    onHeard(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    every(intervalMs, run) {
      let cancel = scheduler.after(intervalMs, function again() {
        cancel = scheduler.after(intervalMs, again);
        run();
      });
      return () => cancel();
    },
    sign({ after, to, amount, seeing = [], memo = '' }) {
      const accounts: EntryLine[] = [
        { account: to, debit: String(amount) },
        { account: signer.did, credit: String(amount) },
      ];
      const record = records.sign(
        {
          kind: 'icn/entry/1',
          topic: TOPIC,
          ...following(after),
          parents: [...seeing].sort(),
          timestamp: Math.floor(scheduler.now()),
          body: { accounts, memo },
        },
        signer,
      );
      cluster.signed(record.id);
      return record;
    },
    signDraft(draft, after, timestamp) {
      const fields = {
        ...draft,
        ...following(after),
        topic: COUNCIL_TOPIC,
        parents: [],
        timestamp,
      };
      if (!content.canonicalize(fields).ok) return undefined;
      const record = records.sign(fields, signer);
      if (!records.open(asJson(record)).ok) return undefined;
      cluster.signed(record.id);
      return record;
    },
    idOf(claim) {
      const id = content.id(claim);
      return id.ok ? id.value : '';
    },
  };
};
