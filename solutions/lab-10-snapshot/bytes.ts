/** The plain solution: the hash and the length stand in front of the string. */
import { hash } from '#given/lab-10-snapshot';

const HASH = 64;

/** The hash, the number of characters, a line break, and the string. */
export const seal = (text: string): Uint8Array =>
  new TextEncoder().encode(`${hash(text)}${text.length}\n${text}`);

export const unseal = (bytes: Uint8Array): string | undefined => {
  const all = new TextDecoder().decode(bytes);
  const start = all.indexOf('\n') + 1;
  const text = all.slice(start, start + Number(all.slice(HASH, start)));
  return hash(text) === all.slice(0, HASH) ? text : undefined;
};
