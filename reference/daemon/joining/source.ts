/** Reads what a newcomer joins a network with: an invitation, a file with an invitation, or a `network.json`. */
import { existsSync } from 'node:fs';
import { CONTENT_BYTES_MAX } from '#contracts/content.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Network } from '#contracts/node.ts';
import { readNamedText } from '#reference/terminal/read-input.ts';
import { decodeInvitation, looksLikeInvitation } from './invitation.ts';

export interface Source {
  readonly network: Network;
  /** Where the inviter's node listens. A `network.json` has no addresses. */
  readonly addresses: readonly string[];
}

/** `parse` reads the founding document, and names its origin in an error. */
export const readSource = async (
  typed: string,
  parse: (origin: string, bytes: Uint8Array) => Network,
): Promise<Source> => {
  const fromInvitation = (text: string): Source => {
    const { addresses, document } = decodeInvitation(text);
    return { network: parse('the invitation', document), addresses };
  };
  if (!existsSync(typed) && looksLikeInvitation(typed)) return fromInvitation(typed);
  const bytes = await readNamedText(typed, CONTENT_BYTES_MAX).catch((cause: unknown) => {
    const reason = `${messageOf(cause)}. Expected the network.json of the founder, or an invitation`;
    throw new Fault('network_missing', `${typed}: ${reason}`, { cause });
  });
  return looksLikeInvitation(bytes.toString())
    ? fromInvitation(bytes.toString())
    : { network: parse(typed, bytes), addresses: [] };
};
