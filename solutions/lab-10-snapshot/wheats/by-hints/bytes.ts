/** What a learner writes who follows each third hint word for word. */
import { hash } from '#given/lab-10-snapshot';

// seal encodes with new TextEncoder().encode. unseal decodes with new TextDecoder().decode.
const encoder = new TextEncoder();
const decoder = new TextDecoder();

// seal puts the hash of the string in front of it. unseal takes the two apart, computes the hash of the string, and
// returns undefined if the two hashes differ.
export const seal = (text: string): Uint8Array =>
  encoder.encode(`${text.length}:${hash(text)}${text}`);

export const unseal = (bytes: Uint8Array): string | undefined => {
  const [, length, sum, rest = ''] = /^(\d+):(.{64})(.*)$/s.exec(decoder.decode(bytes)) ?? [];
  // Store the length of the string too, and let unseal ignore what follows, so that the rest of an older file does no
  // harm. Rename only a file that is there. Write over a state only if another one is durable.
  const text = rest.slice(0, Number(length));
  return hash(text) === sum ? text : undefined;
};
