/**
 * Defines the visitor, a peer that the test scenario of a graft (a run of the learner's layer in a real node) controls
 * directly. It uses real connections, and can send what no correct node would. Its key is new, so no node knows it.
 */
import { randomBytes } from 'node:crypto';
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Message } from '#contracts/messages.ts';
import type { DialResult, Link, Transport } from '#contracts/transport.ts';
import { addressOf } from '#reference/commands/local-cluster.ts';
import { nodeName } from '#reference/commands/node-name.ts';
import { within, type Actor } from '#reference/commands/node-process.ts';
import { openTransport } from '#reference/daemon/transports.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createFrames } from '#reference/layers/frames/frames.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { createHandshake } from '#reference/node/peers/handshake.ts';
import { nonceAt } from '#reference/node/peers/nonces.ts';
import { networkOf } from './entries.ts';
import type { Cast } from './story.ts';
import { EVENT_MS_MAX } from './tap.ts';

const content = createContent();
const frames = createFrames({ content });

export const frameOf = (message: Message): Uint8Array => frames.encode(message);

export const newNonce = (): string => nonceAt(Date.now(), randomBytes(16));

type MessageOf<Type> = Extract<Message, { readonly type: Type }>;

export interface Connection {
  readonly link: Link;
  send(message: Message): void;
  /** Waits for the node's next message of this type. Rejects with a Fault if the connection ends first. */
  receive<Type extends Message['type']>(type: Type): Promise<MessageOf<Type>>;
}

export interface Visitor {
  readonly did: Did;
  /** Opens a connection, and sends nothing. */
  dial(node: Actor): Promise<Connection>;
  /** Opens a connection, and authenticates with its own key. */
  greet(node: Actor): Promise<Connection>;
}

const connect = async (transport: Transport, node: Actor): Promise<Connection> => {
  const address = await addressOf(node);
  const dialled = await new Promise<DialResult>((done) => transport.dial(address, undefined, done));
  if (dialled.status !== 'open') {
    throw new Fault(
      'node_unreachable',
      `no connection to ${nodeName(node.name)}: ${dialled.reason}`,
    );
  }
  const { link } = dialled;
  const decoder = frames.decoder();
  const inbox: Message[] = [];
  let isClosed = false;
  link.open({
    received(bytes) {
      for (const outcome of decoder.push(bytes)) if (outcome.ok) inbox.push(outcome.value);
    },
    drained() {},
    closed() {
      isClosed = true;
    },
  });
  return {
    link,
    send: (message) => void link.send(frameOf(message)),
    receive: <Type extends Message['type']>(type: Type) =>
      within(`a ${type} message from ${nodeName(node.name)}`, EVENT_MS_MAX, async () => {
        const index = inbox.findIndex((message) => message.type === type);
        if (index >= 0) return inbox.splice(index, 1)[0] as MessageOf<Type>;
        if (!isClosed) return undefined;
        throw new Fault(
          'node_unreachable',
          `${nodeName(node.name)} disconnected before it sent a ${type}`,
        );
      }),
  };
};

/** Runs `scene` with a new visitor, and closes the visitor's connections afterwards. */
export const withVisitor = async (
  cast: Cast,
  scene: (visitor: Visitor) => Promise<void>,
): Promise<void> => {
  const seed = randomBytes(32);
  const signer = createSigner(seed);
  const network = await networkOf(cast);
  const records = createRecords({ content, network });
  const kind = cast.yours.transport === 'QUIC' ? 'quic' : 'webtransport';
  // A transport uses its data directory only if it listens, so the visitor can borrow ann's.
  const { home } = cast.ann;
  const transport = await openTransport({ kind, home, seed, inboundLinksMax: 1, warned() {} });

  const greet = async (node: Actor): Promise<Connection> => {
    const connection = await connect(transport, node);
    const { link, send, receive } = connection;
    const options = { link, records, signer, network, expected: node.did };
    const handshake = createHandshake(options, newNonce());
    const proof = handshake.answer(await receive('hello'));
    if (!proof.ok)
      throw new Fault('node_unreachable', `Hello of ${nodeName(node.name)}: ${proof.reason}`);
    // Each frame waits for the answer to the one before, so it arrives in a chunk of its own.
    send({ type: 'hello', ...handshake.mine });
    await receive('hello-proof');
    send(proof.value);
    await receive('subscribe');
    return connection;
  };

  try {
    await scene({ did: signer.did, dial: (node) => connect(transport, node), greet });
  } finally {
    await transport.close();
  }
};
