/**
 * Writes and verifies the header of a snapshot. It is the first line, and has a magic string, the version, the length
 * of the body, and a checksum.
 *
 * The checksum covers the body and the rest of the header. One strict pattern parses the header, so a flipped bit in
 * the header is detected as reliably as one in the body.
 */
import type { Content } from '#contracts/content.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { SNAPSHOT_BYTES_MAX, SNAPSHOT_MAGIC } from '#contracts/snapshot.ts';

/** The text after the header, and the version of its format. */
export interface Body {
  readonly version: number;
  readonly text: string;
}

/** The form of the header. Nine digits are enough for any length or version, and a double holds them exactly. */
const PATTERN = new RegExp(
  `^(\\{"magic":"${SNAPSHOT_MAGIC}","version":([1-9][0-9]{0,8}),"length":([1-9][0-9]{0,8}))` +
    `,"sha256":"([0-9a-f]{64})"\\}\\n`,
);

const checksumOf = (content: Content, prefix: string, text: string): string =>
  content.hash(`${prefix}}\n${text}`);

/** Puts the header in front of a body. */
export const seal = (content: Content, { version, text }: Body): Uint8Array => {
  const length = Buffer.byteLength(text);
  const prefix = `{"magic":"${SNAPSHOT_MAGIC}","version":${version},"length":${length}`;
  const checksum = checksumOf(content, prefix, text);
  return new TextEncoder().encode(`${prefix},"sha256":"${checksum}"}\n${text}`);
};

/** Returns the body if the bytes are exactly what `seal` made. */
export const unseal = (content: Content, bytes: Uint8Array): Outcome<Body, 'damaged'> => {
  if (bytes.length > SNAPSHOT_BYTES_MAX) {
    return damaged(`expected at most ${SNAPSHOT_BYTES_MAX} bytes, came ${bytes.length}`);
  }
  const whole = textOf(bytes);
  if (whole === undefined) return damaged('expected UTF-8 throughout');
  const [line, prefix = '', version, length, checksum] = PATTERN.exec(whole) ?? [];
  if (line === undefined) {
    return damaged(`expected a header that begins with {"magic":"${SNAPSHOT_MAGIC}"`);
  }
  const bodyBytes = bytes.length - line.length; // The header is ASCII: a character is a byte.
  if (bodyBytes !== Number(length)) {
    return damaged(`expected ${length} bytes of state, came ${bodyBytes}`);
  }
  const text = whole.slice(line.length);
  const computed = checksumOf(content, prefix, text);
  if (computed !== checksum) {
    return damaged(`expected the checksum ${checksum}, computed ${computed}`);
  }
  return accepted({ version: Number(version), text });
};

const damaged = (reason: string) => refused('damaged', reason);

const textOf = (bytes: Uint8Array): string | undefined => {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
};
