/**
 * The certificate that a listener shows: kept from one start to the next, and renewed before it ends.
 *
 * Its hash is part of the node's address, so its owner is told of every change. Trouble with what was kept never
 * keeps a node from starting: a damaged certificate is put aside, one that cannot be read is left alone.
 */
import { messageOf } from '#contracts/faults.ts';
import { makeCertificate, readCertificate } from './certificate.ts';
import type { Certificate } from './certificate.ts';
import type { Showcase } from './listen.ts';
import type { WebTransportSettings } from './settings.ts';

/** Where a certificate outlives the process. All errors name the place. */
export interface CertificateKeeper {
  /** What was kept last, if anything. */
  read(): Promise<string | undefined>;
  /** A certificate and its private key. */
  write(pem: string): Promise<void>;
  /** Puts away what was kept, for its owner to look at. Gives the place. */
  putAside(): Promise<string>;
}

/** What the owner of a node has to know: its address is another one, or will be after the next start. */
export type CertificateNews = (
  event: 'certificate_changed' | 'certificate_not_kept',
  reason: string,
) => void;

export interface KeepingOptions {
  readonly settings: WebTransportSettings;
  readonly now: () => number;
  /** Without one every start makes a new certificate, and so a new address. */
  readonly keeper: CertificateKeeper | undefined;
  readonly tell: CertificateNews;
}

export interface Certificates extends Showcase {
  stop(): void;
}

/** The certificate of now. One that is no longer valid by our clock is soon replaced. Never rejects. */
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
      // Its owner may make it readable, and then has the old address again.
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
