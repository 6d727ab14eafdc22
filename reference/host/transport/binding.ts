/**
 * Channel binding for both transports: computes a value that identifies one link (connection). As its first bytes, each
 * end sends a token of sixteen fresh random bytes.
 *
 * The dialler opens the only stream of the connection, and both ends write on it. The listener learns of a stream from
 * its first byte, so the dialler sends its token first. The listener answers with its own.
 *
 *     binding = SHA-256(what the handshake proved || dialler's token || listener's token)
 *
 * Over QUIC, the first part is "icn/link/1" and the keys of the dialler and the listener. Over WebTransport, it is
 * "icn/link/webtransport/1" and the hash of the listener's certificate.
 *
 * The binding proves nothing by itself. The TLS handshake has proven those keys, and both tokens travelled inside that
 * connection, so two parties agree on the binding if and only if they are the two ends of it. Neither end can give two
 * links the same binding, because the other end chooses half of the random bytes (if only the dialler sent a token, it
 * could reuse one). A relay that talks to each end under its own key changes a key in the hash. The binding is not a
 * TLS exporter (RFC 9266), which neither library offers, so an end that reveals its tokens reveals its binding.
 *
 * The listener's answer costs one round trip (0.2 ms on loopback). In return, `open` means that the other process has
 * accepted the link. The handshake cannot show that: in TLS 1.3, a client finishes before the server has checked its
 * certificate.
 */
import { createHash, randomBytes } from 'node:crypto';
import type { ByteStream } from './stream-link.ts';

const TOKEN_BYTES = 16;

const readToken = async (stream: ByteStream): Promise<Uint8Array> => {
  const token = new Uint8Array(TOKEN_BYTES);
  for (let length = 0; length < TOKEN_BYTES;) {
    const bytes = await stream.read(TOKEN_BYTES - length);
    if (bytes === null) throw new Error('the stream ended before its token');
    token.set(bytes, length);
    length += bytes.length;
  }
  return token;
};

const bindingOf = (parts: readonly (Uint8Array | string)[]): string => {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest('hex');
};

/**
 * The dialler's half of the exchange. Rejects if the connection ends first. To set a deadline, the caller aborts the
 * connection.
 */
export const bindDialled = async (
  stream: ByteStream,
  proved: readonly (Uint8Array | string)[],
): Promise<string> => {
  const own = randomBytes(TOKEN_BYTES);
  await stream.write(own);
  const theirs = await readToken(stream);
  return bindingOf([...proved, own, theirs]);
};

/** The listener's half of the exchange. It rejects in the same way as `bindDialled`. */
export const bindAccepted = async (
  stream: ByteStream,
  proved: readonly (Uint8Array | string)[],
): Promise<string> => {
  const own = randomBytes(TOKEN_BYTES);
  const theirs = await readToken(stream);
  await stream.write(own);
  return bindingOf([...proved, theirs, own]);
};
