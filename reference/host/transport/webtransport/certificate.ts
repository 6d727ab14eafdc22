/**
 * Makes and reads the self-signed certificate of a WebTransport listener. Diallers identify the listener by the hash of
 * this certificate (they pin it).
 *
 * A dialler that pins a hash does not check the issuer, so a self-signed certificate is enough. It is X.509 version 3,
 * has an ECDSA key on P-256, and is valid for at most 14 days. Browsers and the library require those three for a
 * pinned hash (W3C WebTransport, "custom certificate requirements"). Node can read certificates but cannot make them,
 * so the DER is written here: a dozen fields of RFC 5280 section 4.1, most of them constant.
 *
 * A library would cost too much (selfsigned: 9 ms and twelve packages; @peculiar/x509: 151 ms to import).
 */
import { createHash, generateKeyPairSync, randomBytes, sign, X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';

export interface Certificate {
  /** The certificate and then its private key, as PEM. This text is stored in a file. */
  readonly pem: string;
  /** The hash that peers pin: SHA-256 of the certificate, as base64url. */
  readonly hash: string;
  /** Both times are in milliseconds since 1970. */
  readonly validFrom: number;
  readonly validUntil: number;
}

const DAY_MS = 86_400_000;
/** The longest validity period that a pinned certificate may have. */
export const CERTIFICATE_MS_MAX = 14 * DAY_MS;
/** A certificate is valid from this long before it was made, for peers whose clock is behind. */
const BEGINS_BEFORE_MS = DAY_MS;

/** Tag, length, content (X.690). No content here is longer than 65 535 bytes. */
const der = (tag: number, ...contents: readonly Uint8Array[]): Buffer => {
  const content = Buffer.concat(contents);
  const { length } = content;
  const prefix =
    length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...prefix]), content]);
};
const SEQUENCE = 0x30;
const SET = 0x31;
/** ecdsa-with-SHA256, 1.2.840.10045.4.3.2. */
const ALGORITHM = der(SEQUENCE, Buffer.from('06082a8648ce3d040302', 'hex'));
/** One common name (2.5.4.3), the same for issuer and subject; nobody reads it. */
const NAME = der(
  SEQUENCE,
  der(SET, der(SEQUENCE, Buffer.from('0603550403', 'hex'), der(0x0c, Buffer.from('murmuration')))),
);
const VERSION_3 = Buffer.from('a003020102', 'hex');

/**
 * Encodes a time: before 2050 as UTCTime with a two-digit year, and later as GeneralizedTime (RFC 5280 section
 * 4.1.2.5).
 */
const time = (at: number): Buffer => {
  const text = new Date(at).toISOString().replace(/\.\d+|[-:T]/g, '');
  return text < '2050' ? der(0x17, Buffer.from(text.slice(2))) : der(0x18, Buffer.from(text));
};

/** A serial number is positive: its first bit is 0 and its first byte is not. */
const serial = (): Buffer => {
  const bytes = randomBytes(16);
  bytes[0] = ((bytes[0] ?? 0) & 0x3f) | 0x40;
  return der(0x02, bytes);
};

/** SHA-256 of a certificate's DER, base64url. */
export const hashOf = (certificate: Uint8Array): string =>
  createHash('sha256').update(certificate).digest('base64url');

/** A new key and its certificate, valid from a day ago for `lastsMs` in all. */
export const makeCertificate = (now: number, lastsMs: number): Certificate => {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const beginsAt = now - BEGINS_BEFORE_MS;
  const body = der(
    SEQUENCE,
    VERSION_3,
    serial(),
    ALGORITHM,
    NAME,
    der(SEQUENCE, time(beginsAt), time(beginsAt + lastsMs)),
    NAME,
    publicKey.export({ format: 'der', type: 'spki' }),
  );
  const signature = sign('sha256', body, privateKey);
  const certificate = der(SEQUENCE, body, ALGORITHM, der(0x03, Buffer.from([0]), signature));
  const read = new X509Certificate(certificate);
  return {
    pem: `${read.toString()}${privateKey.export({ format: 'pem', type: 'pkcs8' })}`,
    ...factsOf(read),
  };
};

const factsOf = (read: X509Certificate): Omit<Certificate, 'pem'> => ({
  hash: hashOf(read.raw),
  validFrom: Date.parse(read.validFrom),
  validUntil: Date.parse(read.validTo),
});

/** Parses a stored certificate with its key. Throws, with a message for people, if a listener cannot use it. */
export const readCertificate = (pem: string): Certificate => {
  if (pem.trim() === '') throw new Error('it is empty');
  let facts: Omit<Certificate, 'pem'>;
  try {
    facts = factsOf(new X509Certificate(pem));
  } catch (error) {
    throw new Error('it holds no whole certificate', { cause: error });
  }
  try {
    createSecureContext({ cert: pem, key: pem });
  } catch (error) {
    throw new Error('its private key is missing or does not fit', { cause: error });
  }
  if (facts.validUntil - facts.validFrom > CERTIFICATE_MS_MAX)
    throw new Error('it is valid for more than 14 days, which peers refuse');
  return { pem, ...facts };
};
