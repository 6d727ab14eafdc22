/** Two QUIC transports on the loopback interface, and waiting for them in real time. */
import { randomBytes } from 'node:crypto';
import { networkInterfaces } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Did } from '#contracts/identifiers.ts';
import type { Transport } from '#contracts/transport.ts';
import { publicKeyOf } from '#reference/host/transport/quic/identity.ts';
import { createQuicTransport } from '#reference/host/transport/quic/quic.ts';
import type { QuicSettings } from '#reference/host/transport/quic/settings.ts';
import type { LinkPair } from '#test/support/link-suite.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';

const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';

/** did:key of an Ed25519 key, on its own so that these tests stand on the transport alone. */
export const didOf = (publicKey: Uint8Array): Did => {
  let value = BigInt(`0xed01${Buffer.from(publicKey).toString('hex')}`);
  let digits = '';
  for (; value > 0n; value /= 58n) digits = `${BASE58[Number(value % 58n)]}${digits}`;
  return `did:key:z${digits}` as Did;
};

/** Whether this machine can speak IPv6 with itself. */
export const hasIPv6 = Object.values(networkInterfaces())
  .flat()
  .some((each) => each?.address === '::1');

/** Polls until the predicate holds; rejects with the name of what it waited for. */
export const until = async (predicate: () => boolean, what: string): Promise<void> => {
  const start = performance.now();
  while (!predicate()) {
    if (performance.now() - start > DEADLINE_MS)
      throw new Error(`waited ${DEADLINE_MS} ms in vain for ${what}`);
    await sleep(2);
  }
};

export interface Peer {
  readonly transport: Transport;
  readonly did: Did;
}

/** A transport of somebody new, whose dials wait for a busy machine. */
export const createPeer = (settings: Partial<QuicSettings> = {}): Peer => {
  const seed = randomBytes(32);
  return {
    transport: createQuicTransport({
      seed,
      didOf,
      settings: { dialTimeoutMs: DEADLINE_MS, ...settings },
    }),
    did: didOf(publicKeyOf(seed)),
  };
};

export const quicPair = (settings: Partial<QuicSettings> = {}): LinkPair => {
  const flushing = { closeFlushMs: DEADLINE_MS, ...settings };
  const [left, right] = [createPeer(flushing), createPeer(flushing)];
  const hasty = createPeer({ dialTimeoutMs: 500 });
  return {
    left: left.transport,
    hasty: hasty.transport,
    right: right.transport,
    listenAddress: '127.0.0.1:0',
    rightDid: right.did,
    wrongDid: didOf(publicKeyOf(randomBytes(32))),
    until,
    close: async () => {
      await Promise.all([left, hasty, right].map(({ transport }) => transport.close()));
    },
  };
};
