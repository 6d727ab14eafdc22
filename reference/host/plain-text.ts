/**
 * Reads a text file in the forms in which people and their programs save it: UTF-8 or UTF-16, with or without a
 * byte-order mark, plain or compressed by gzip.
 */
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { encodingOf } from './text-encoding.ts';

export { unmarked } from './text-encoding.ts';

/** The compression formats that are refused, by their first bytes. */
const PACKED: { readonly [begin: string]: string } = {
  '504b0304': 'zip',
  '425a6839': 'bzip2',
  fd377a58: 'xz',
  '28b52ffd': 'zstd',
};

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

async function* decoded(encoding: string, input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const decoder = new TextDecoder(encoding);
  for await (const chunk of input) yield Buffer.from(decoder.decode(chunk, { stream: true }));
}

/** The text of a file as UTF-8, without a mark and unpacked. */
export async function* plainText(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const [head, whole] = await peek(input, 4);
  const begin = head.toString('hex', 0, 4);
  if (Object.hasOwn(PACKED, begin)) {
    throw new Error(`it is compressed by ${PACKED[begin]}: unpack it first`);
  }
  if (begin.startsWith('1f8b')) {
    const unpacked = pipeline(Readable.from(whole), createGunzip(), () => undefined);
    yield* plainText(unpacked as AsyncIterable<Buffer>);
  } else if (encodingOf(head) !== 'utf-8') yield* decoded(encodingOf(head), whole);
  else if (begin.startsWith('efbbbf')) {
    let isFirst = true;
    for await (const chunk of whole) {
      yield isFirst ? chunk.subarray(3) : chunk;
      isFirst = false;
    }
  } else yield* whole;
}
