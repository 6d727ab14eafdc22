/** Reads a text file as a stream. It may be compressed by gzip, and may begin with a byte-order mark. */
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { markedEncoding, NOT_UTF8 } from './text-encoding.ts';

/** The first bytes of an input, and all of it. */
const peek = async (
  input: AsyncIterable<Buffer>,
  length: number,
): Promise<readonly [head: Buffer, whole: AsyncIterable<Buffer>]> => {
  const chunks = input[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < length) {
    const next = await chunks.next();
    if (next.done === true) break;
    head = Buffer.concat([head, next.value]);
  }
  const whole = async function* () {
    yield head;
    yield* { [Symbol.asyncIterator]: () => chunks };
  };
  return [head, whole()];
};

/** The input, unpacked if it is compressed by gzip. */
export async function* gunzipped(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const [head, whole] = await peek(input, 2);
  const isGzip = head.toString('hex', 0, 2) === '1f8b';
  yield* isGzip ? pipeline(Readable.from(whole), createGunzip(), () => undefined) : whole;
}

/**
 * The text of a file as UTF-8, unpacked and without a mark. Throws if it is not valid in the encoding of its mark, or
 * is UTF-16 without a mark. Any other file passes unchanged, so the caller must check it with `isUtf8`, and can then
 * name the line.
 */
export async function* plainText(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const [head, whole] = await peek(gunzipped(input), 3);
  const encoding = markedEncoding(head);
  if (encoding === undefined) {
    // UTF-16 without a mark would pass `isUtf8`, but its first line has zeros between its letters.
    const hasZero = head.find((byte) => byte === 0 || byte === 0x0a) === 0;
    if (hasZero && head.some((byte) => byte !== 0)) throw new Error(NOT_UTF8);
    return yield* whole;
  }
  const decoder = new TextDecoder(encoding, { fatal: true });
  try {
    for await (const chunk of whole) yield Buffer.from(decoder.decode(chunk, { stream: true }));
    decoder.decode();
  } catch (cause) {
    const isInvalid = (cause as NodeJS.ErrnoException).code === 'ERR_ENCODING_INVALID_ENCODED_DATA';
    throw isInvalid ? new Error(NOT_UTF8, { cause }) : cause;
  }
}
