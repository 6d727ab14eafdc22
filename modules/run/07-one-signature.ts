/**
 * Identity and Signatures: one signature, several messages. Add a message, or change a byte of the key, and run it
 * again.
 */
import { createHash } from 'node:crypto';
import { hashes, verify } from '@noble/ed25519';
import { encodeDid } from '#reference/layers/records/did.ts';

hashes.sha512 = (message) => createHash('sha512').update(message).digest();

const MESSAGES = ['dora owes ben 1 hour', 'dora owes ben 1000 hours', 'dora owes ben nothing'];

/** The key is the bytes 01 00 ... 00. */
const key = new Uint8Array(32);
key[0] = 1;
/** The signature is the bytes 01 00 ... 00. */
const signature = new Uint8Array(64);
signature[0] = 1;

console.log(`the DID of dora: ${encodeDid(key)}`);
for (const message of MESSAGES) {
  const isValid = verify(signature, new TextEncoder().encode(message), key);
  console.log(`${message.padEnd(24)}  the signature is ${isValid ? 'valid' : 'invalid'}`);
}
