/** `node:zlib` for a browser: raw DEFLATE by pako, which is a port of zlib. */
import { deflateRaw, inflateRaw } from 'pako';

/** Compresses the bytes as raw DEFLATE. */
export const deflateRawSync = (bytes: Uint8Array, { level = 6 } = {}): Buffer =>
  Buffer.from(deflateRaw(bytes, { level }));

/** Throws if the bytes are not DEFLATE, or if the result is longer than `maxOutputLength`. */
export const inflateRawSync = (bytes: Uint8Array, { maxOutputLength = Infinity } = {}): Buffer => {
  const inflated = inflateRaw(bytes);
  if (inflated.length > maxOutputLength) {
    throw new RangeError(`Cannot create a Buffer larger than ${maxOutputLength} bytes`);
  }
  return Buffer.from(inflated);
};
