/** Two WebTransport transports on the loopback interface. */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DialResult, Link, Transport } from '#contracts/transport.ts';
import { createWebTransport } from '#reference/host/transport/webtransport/webtransport.ts';
import type { WebTransportOptions } from '#reference/host/transport/webtransport/webtransport.ts';
import type { CertificateKeeper } from '#reference/host/transport/webtransport/keeping.ts';
import type { WebTransportSettings } from '#reference/host/transport/webtransport/settings.ts';
import type { LinkPair } from '#test/support/link-suite.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { until } from '../quic/quic-pair.ts';

/** Dials wait for a busy machine. */
const PATIENT = { dialTimeoutMs: DEADLINE_MS };

export const createPeer = (settings: Partial<WebTransportSettings> = {}): Transport =>
  createWebTransport({ settings: { ...PATIENT, ...settings } });

/** The same place, behind a certificate that is not there. */
export const elsewhere = (address: string): string =>
  address.replace(/\/.*$/, `/${randomBytes(32).toString('base64url')}`);

export const webTransportPair = (settings: Partial<WebTransportSettings> = {}): LinkPair => {
  const flushing = { closeFlushMs: DEADLINE_MS, ...settings };
  const [left, right] = [createPeer(flushing), createPeer(flushing)];
  return {
    left,
    right,
    listenAddress: '127.0.0.1:0',
    wrongAddress: elsewhere,
    until,
    close: async () => {
      await Promise.all([left.close(), right.close()]);
    },
  };
};

/** A place for a certificate that is gone with the test. */
export const keeperOf = (kept: string | undefined): CertificateKeeper => ({
  read: () => Promise.resolve(kept),
  write: (pem) => Promise.resolve(void (kept = pem)),
  putAside: () => Promise.reject(new Error('nothing here is put aside')),
});

/** What the tests opened. They run side by side, so all of it is closed at the end. */
export const cleanups: (() => unknown)[] = [];
/** Closes everything that the tests opened. Pass it to `afterAll`. */
export const cleanUp = async (): Promise<void> => {
  await Promise.all(cleanups.map((cleanup) => cleanup()));
};

export const LOOPBACK = '127.0.0.1';
export const portOf = (address: string): number => Number(/:(\d+)/.exec(address)?.[1]);

/** Somebody who is closed when the tests are over. */
export const peer = (
  settings: Partial<WebTransportSettings> = {},
  options: WebTransportOptions = {},
): Transport => {
  const transport = createWebTransport({ ...options, settings: { ...PATIENT, ...settings } });
  cleanups.push(() => transport.close());
  return transport;
};
export const dial = (transport: Transport, address: string): Promise<DialResult> =>
  new Promise((resolve) => transport.dial(address, undefined, resolve));
export const dialOpen = async (transport: Transport, address: string): Promise<Link> => {
  const result = await dial(transport, address);
  if (result.status !== 'open') throw new Error(`${result.status}: ${result.reason}`);
  return result.link;
};
/** Dials until there is room, and time: a listener with a short dial time cuts whom a busy machine slows. */
export const dialUntilOpen = async (transport: Transport, address: string): Promise<DialResult> => {
  for (;;) {
    const result = await dial(transport, address);
    if (result.status === 'open') return result;
    await sleep(20);
  }
};
export const listen = async (at: Transport, address = `${LOOPBACK}:0`) => {
  const arrivals: Link[] = [];
  const listener = await at.listen(address, (link) => arrivals.push(link));
  return { arrivals, listener, address: listener.address };
};
