/**
 * The WebTransport transport: implements the contract `Transport` over TLS 1.3 and HTTP/2, for networks that block UDP.
 *
 * It proves no DID. A listener has a self-signed certificate, whose hash is part of its address (`127.0.0.1:7001/HASH`)
 * and of its mDNS announcement. A dialler has no certificate. The pinned hash shows that the dialler has reached the
 * intended machine. The Hello proves which node is there: its signatures cover the link's binding, and with it the
 * certificate. So `proven` is undefined, and the session must compare `expected`.
 *
 * A certificate lasts at most 14 days. `keeper` stores it, so that the address survives a restart, and it is renewed in
 * time while the node runs. Open links survive a renewal, but the address changes. Peers that use mDNS learn the new
 * address. An address that was entered by hand must be entered again.
 *
 * Other limits remain, given the underlying library (`library.ts`):
 * - There is no backpressure before `open`. A peer that sends more than `unreadBytesMax` until then is disconnected.
 * - A peer that vanishes without a packet is not detected here. The session's Ping detects it.
 * - It uses only HTTP/2, so one lost packet delays all that comes after it.
 * - A stranger may hold `inboundLinksMax + handshakesMax` connections for `dialTimeoutMs`.
 */
import type { Transport } from '#contracts/transport.ts';
import { createLinkSet, createTransport } from '../parts.ts';
import { createContext } from './context.ts';
import { createDialler } from './dial.ts';
import { listen } from './listen.ts';
import { createCertificates } from './keeping.ts';
import type { CertificateKeeper, CertificateNews, Certificates } from './keeping.ts';
import { WEBTRANSPORT_SETTINGS } from './settings.ts';
import type { WebTransportSettings } from './settings.ts';

export interface WebTransportOptions {
  /** Settings that override those of `WEBTRANSPORT_SETTINGS`. */
  readonly settings?: Partial<WebTransportSettings>;
  /** Stores the certificate. Without a keeper, every start makes a new certificate, and so a new address. */
  readonly keeper?: CertificateKeeper;
  /** Returns the milliseconds since 1970. Default: `Date.now`. */
  readonly now?: () => number;
  /** Called when the certificate, and with it the address, has changed or will change. */
  readonly tell?: CertificateNews;
}

/** A transport that listens with a certificate of its own; nothing is opened or made before it listens. */
export const createWebTransport = (options: WebTransportOptions = {}): Transport => {
  const settings: WebTransportSettings = { ...WEBTRANSPORT_SETTINGS, ...options.settings };
  const now = options.now ?? Date.now;
  const links = createLinkSet();
  let isClosed = false;
  let certificates: Promise<Certificates> | undefined;

  const context = createContext(settings, () => isClosed, links);
  return createTransport({
    links,
    dials: createDialler(context),
    listen: async (address, accepted) => {
      certificates ??= createCertificates({
        settings,
        now,
        keeper: options.keeper,
        tell: options.tell ?? (() => undefined),
      });
      return listen(context, await certificates, address, accepted);
    },
    closing: () => {
      isClosed = true;
    },
    released: () => void certificates?.then((held) => held.stop()),
  });
};
