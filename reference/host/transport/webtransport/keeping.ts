/**
 * Manages the certificate of a WebTransport listener: stores it across restarts, and renews it before it expires.
 *
 * Its hash is part of the node's address, so every change is reported to the operator. A problem with the stored
 * certificate never prevents a start: a damaged one is moved aside, and one that cannot be read is left alone.
 */
import { messageOf } from '#contracts/faults.ts';
import { makeCertificate, readCertificate } from './certificate.ts';
import type { Certificate } from './certificate.ts';
import type { Showcase } from './listen.ts';
import type { WebTransportSettings } from './settings.ts';

/** The storage that keeps a certificate across restarts. Each of its errors names the location. */
export interface CertificateKeeper {
  /** Reads the stored certificate, if there is one. */
  read(): Promise<string | undefined>;
  /** Stores a certificate and its private key. */
  write(pem: string): Promise<void>;
  /** Moves the stored certificate aside, so that the operator can inspect it. Resolves with the new location. */
  putAside(): Promise<string>;
}

/** Reports to the operator that the node's address has changed, or will change at the next start. */
export type CertificateNews = (
  event: 'certificate_changed' | 'certificate_not_kept',
  reason: string,
) => void;

export interface KeepingOptions {
  readonly settings: WebTransportSettings;
  readonly now: () => number;
  /** Without a keeper, every start makes a new certificate, and so a new address. */
  readonly keeper: CertificateKeeper | undefined;
  readonly tell: CertificateNews;
}

export interface Certificates extends Showcase {
  stop(): void;
}

/** Loads or makes the current certificate, and replaces it soon if it is not valid by our clock. Never rejects. */
export const createCertificates = async (options: KeepingOptions): Promise<Certificates> => {
  const { settings, now, tell } = options;
  let { keeper } = options;
  const watchers = new Set<(certificate: Certificate) => void>();

  const notKept = (error: unknown): void =>
    tell(
      'certificate_not_kept',
      `${messageOf(error)}. Until that is fixed, this node has a new address after each start`,
    );
  const make = (): Certificate => {
    const made = makeCertificate(now(), settings.certificateMs);
    keeper?.write(made.pem).catch(notKept);
    return made;
  };
  const replace = (why: string): Certificate => {
    const made = make();
    const reason = `${why}. The address of this node now ends in /${made.hash}; its older addresses no longer work`;
    tell('certificate_changed', reason);
    return made;
  };

  /** Why a certificate has to be replaced, if it has to. */
  const objectionTo = ({ validFrom, validUntil }: Certificate): string | undefined => {
    const day = (at: number): string => new Date(at).toISOString().slice(0, 10);
    if (now() >= validUntil - settings.renewBeforeMs)
      return `The certificate was renewed, because it is valid until ${day(validUntil)} only`;
    // The clock was ahead when it was made, and is right again.
    if (now() < validFrom)
      return `The certificate was replaced, because it is not valid before ${day(validFrom)}`;
    return undefined;
  };

  const begin = async (): Promise<Certificate> => {
    let kept: string | undefined;
    try {
      kept = await keeper?.read();
    } catch (error) {
      // The stored certificate is not overwritten: the operator may make it readable, and so get the old address back.
      keeper = undefined;
      notKept(error);
    }
    if (kept === undefined) return make();
    try {
      const certificate = readCertificate(kept);
      const objection = objectionTo(certificate);
      return objection === undefined ? certificate : replace(objection);
    } catch (damage) {
      const place = await keeper?.putAside().catch((error: unknown) => {
        keeper = undefined;
        notKept(error);
      });
      const where = place === undefined ? '' : ` and is now ${place}`;
      return replace(`The certificate is damaged (${messageOf(damage)})${where}`);
    }
  };

  let current = await begin();
  const check = (): void => {
    const objection = objectionTo(current);
    if (objection === undefined) return;
    current = replace(objection);
    for (const changed of watchers) changed(current);
  };
  const timer = setInterval(check, settings.renewCheckMs);
  timer.unref();

  return {
    current: () => current,
    watch: (changed) => {
      watchers.add(changed);
      return () => watchers.delete(changed);
    },
    stop: () => clearInterval(timer),
  };
};
