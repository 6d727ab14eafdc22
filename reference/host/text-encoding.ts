/** Detects whether text is UTF-8 or UTF-16, and converts it. It needs no stream, so a browser can use it too. */

/**
 * Detects the encoding of a text from its first bytes. Without a byte order mark, it relies on the fact that every
 * second byte of UTF-16 is 0 in most texts.
 */
export const encodingOf = (head: Buffer): 'utf-8' | 'utf-16le' | 'utf-16be' => {
  const begin = head.toString('hex', 0, 2);
  if (/^(fffe|[^0].00)$/.test(begin)) return 'utf-16le';
  return /^(feff|00[^0].)$/.test(begin) ? 'utf-16be' : 'utf-8';
};

/** Converts a short text that is already in memory to UTF-8 without a byte order mark. */
export const unmarked = (bytes: Buffer): Buffer => {
  const encoding = encodingOf(bytes);
  if (encoding !== 'utf-8') return Buffer.from(new TextDecoder(encoding).decode(bytes));
  return bytes.toString('hex', 0, 3) === 'efbbbf' ? bytes.subarray(3) : bytes;
};
