/** Converts a Bloom filter of lab 08 (pull protocol) into the form that it has in a message. */
import type { Filter as InMessage } from '#contracts/messages.ts';
import type { Filter } from './given.ts';

export const inMessage = ({ salt, bits, hashes, data }: Filter, count: number): InMessage => ({
  salt,
  bits,
  hashes,
  count,
  data: Buffer.from(data).toString('base64url'),
});
