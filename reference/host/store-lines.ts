/**
 * Streams a store as lines, for a backup: `["key","value"]` for each entry, in key order, as they were when the reading
 * began. They come in chunks of many lines, so that a reader on a socket is not woken for each.
 *
 * The resume point (cached results for a quick start) is left out, because a node makes it again from the records.
 */
import type { DurableStore } from '#contracts/host.ts';

const PIECE_CHARACTERS = 65_536;
const POINT = /^point(\/|$)/;

export async function* storeLines(store: Pick<DurableStore, 'load'>): AsyncGenerator<Buffer> {
  let piece = '';
  for await (const entry of store.load('')) {
    if (POINT.test(entry[0])) continue;
    piece += `${JSON.stringify(entry)}\n`;
    if (piece.length < PIECE_CHARACTERS) continue;
    yield Buffer.from(piece);
    piece = '';
  }
  if (piece !== '') yield Buffer.from(piece);
}
