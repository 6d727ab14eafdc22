/** Exports the message that the reference signs in a handshake, with the interface of lab 06 (signed record). */
import type { Did, Json } from '#contracts/identifiers.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { helloMessage } from '#reference/layers/records/hello.ts';
import type { Facts } from '../given.ts';

const content = createContent();

export const helloText = (signer: Facts, peer: Facts, binding: string): Json => {
  const direction = {
    signer: { ...signer, did: signer.did as Did },
    peer: { ...peer, did: peer.did as Did },
  };
  const message = helloMessage(content, direction, binding);
  if (!message.ok) throw new Error(message.reason);
  return JSON.parse(new TextDecoder().decode(message.value)) as Json;
};
