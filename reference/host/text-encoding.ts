/** Turns bytes into text. They are UTF-8, unless a byte-order mark names UTF-16. The workbench uses this too. */

const MARKS = { 'utf-8': 'efbbbf', 'utf-16le': 'fffe', 'utf-16be': 'feff' };

/** The refusal of a file that is not valid in its encoding, in words that can follow the name of the file. */
export const NOT_UTF8 = 'it is not in UTF-8: save the file again with the encoding UTF-8';

/** The encoding that the byte-order mark at the start names, or undefined if there is no mark. */
export const markedEncoding = (bytes: Uint8Array): string | undefined => {
  const start = bytes.subarray(0, 3).toHex();
  return Object.entries(MARKS).find(([, mark]) => start.startsWith(mark))?.[0];
};

/** The text without its mark. An invalid byte becomes U+FFFD, so use `validText` for names and amounts. */
export const decodeText = (bytes: Uint8Array): string =>
  new TextDecoder(markedEncoding(bytes)).decode(bytes);

/** Like `decodeText`, but returns undefined for an invalid byte, and for the zeros of UTF-16 without a mark. */
export const validText = (bytes: Uint8Array): string | undefined => {
  try {
    const text = new TextDecoder(markedEncoding(bytes), { fatal: true }).decode(bytes);
    return text.includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
};
