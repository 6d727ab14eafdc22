/**
 * The transports that a node can use, QUIC and WebTransport. Opens the chosen one with the key or the certificate of
 * the data directory.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Transport } from '#contracts/transport.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { encodeDid } from '#reference/layers/records/did.ts';
import { addressHint, parseAddress } from '#reference/host/transport/address.ts';
import type { CertificateKeeper } from '#reference/host/transport/webtransport/keeping.ts';
import { rename } from '#start/busy-files.mjs';
import type { Home } from './home/home.ts';

export const TRANSPORTS = ['quic', 'webtransport'] as const;
export type TransportKind = (typeof TRANSPORTS)[number];

/** The names of the transports in texts for people. */
export const TRANSPORT_NAMES = { quic: 'QUIC', webtransport: 'WebTransport' } as const;

/** Only an address of WebTransport has the hash of a certificate. */
export const transportOf = (address: string): TransportKind =>
  parseAddress(address)?.certificate === undefined ? 'quic' : 'webtransport';

/** Keeps the certificate beside the key: its hash is part of the address that others have noted. */
const keeperIn = (home: Home): CertificateKeeper => {
  const path = join(home.directory, 'certificate.pem');
  const damagedPath = `${path}.damaged`;
  /**
   * Throws an error with a reason such as `EACCES: permission denied`, without the call and the path that Node adds.
   */
  const failed = (what: string) => (error: unknown) => {
    throw new Error(`${path} cannot be ${what} (${messageOf(error).split(',')[0]})`, {
      cause: error,
    });
  };
  return {
    read: () =>
      readFile(path, 'utf8').catch((error: unknown) =>
        (error as NodeJS.ErrnoException).code === 'ENOENT' ? undefined : failed('read')(error),
      ),
    write: (pem) => writeFileDurably(path, pem, 0o600).catch(failed('written')),
    putAside: () => rename(path, damagedPath).then(() => damagedPath, failed('renamed')),
  };
};

export interface TransportChoice {
  readonly kind: TransportKind;
  readonly home: Home;
  readonly seed: Uint8Array;
  /** The most connections that others may open. */
  readonly inboundLinksMax: number;
  /** Is called for a problem that is not fatal, with an event for the log and its reason. */
  readonly warned: (event: string, reason: string) => void;
}

const WITHOUT_QUIC = 'Or start all nodes of your network with "transport webtransport".';

export const openTransport = async (choice: TransportChoice): Promise<Transport> => {
  const settings = { inboundLinksMax: choice.inboundLinksMax };
  // A transport is imported only when it is opened. Most commands need only its name.
  if (choice.kind === 'quic') {
    const problem = (await import('#reference/host/transport/quic/native.ts')).quicProblem();
    // A node does not change its transport by itself, because its peers would have to change too.
    if (problem !== undefined)
      throw new Fault('transport_unavailable', `${problem} ${WITHOUT_QUIC}`);
    const { createQuicTransport } = await import('#reference/host/transport/quic/quic.ts');
    return createQuicTransport({ seed: choice.seed, didOf: encodeDid, settings });
  }
  const { createWebTransport } =
    await import('#reference/host/transport/webtransport/webtransport.ts');
  return createWebTransport({ settings, keeper: keeperIn(choice.home), tell: choice.warned });
};

/** Throws Fault `usage` if the address of a peer does not have the form that the transport needs. */
export const checkPeers = (kind: TransportKind, peers: readonly string[]): void => {
  const expected = kind === 'quic' ? 'host:port' : 'host:port/hash';
  for (const peer of peers) {
    const parsed = parseAddress(peer);
    const isNamed = parsed !== undefined && parsed.port > 0;
    if (!isNamed || (parsed.certificate === undefined) !== (kind === 'quic')) {
      throw new Fault(
        'usage',
        `peers: expected ${expected}, separated by commas, got ${peer}${addressHint(peer)}`,
      );
    }
  }
};
