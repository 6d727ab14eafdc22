/**
 * Encodes and decodes an invitation: the founding document and the addresses of one node, as one word of lower-case
 * letters and digits. These have no special meaning in a shell or a chat, and a double click selects them all.
 *
 *   murmur1   base32( deflate(addresses, a line end, the document)   checksum )   9
 *
 * The last digit is no digit of base32, so the invitation can be found in a longer text. The checksum detects damage.
 * It does not prove who made the invitation.
 */
import { createHash } from 'node:crypto';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { CONTENT_BYTES_MAX } from '#contracts/content.ts';
import { Fault } from '#contracts/faults.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { whyHopeless } from '#reference/operations/network/hopeless-address.ts';
import { fromBase32, toBase32 } from './base32.ts';

/** A longer invitation goes into a file, because chats limit the length of a message. */
export const LINE_LENGTH_MAX = 1_500;
/** The newcomer's node keeps dialling each address, so an invitation may name only a few. */
export const INVITATION_ADDRESSES_MAX = 8;

const VERSION = '1';
const CHECKSUM_BYTES = 8;

export interface InvitationContent {
  readonly addresses: readonly string[];
  /** The founding document as JSON, not checked yet. */
  readonly document: Uint8Array;
}

const checksumOf = (version: string, packed: Uint8Array): Buffer =>
  createHash('sha256').update(version).update(packed).digest().subarray(0, CHECKSUM_BYTES);

/** Whether an invitation may have this address. It will be printed, so it has only characters that are safe there. */
export const isInvitable = (address: string): boolean =>
  /^[\w.:/[\]-]+$/.test(address) && whyHopeless(address, undefined) === undefined;

export const encodeInvitation = (genesis: Genesis, addresses: readonly string[]): string => {
  const packed = deflateRawSync(`${addresses.join(' ')}\n${JSON.stringify(genesis)}`, { level: 9 });
  return `murmur${VERSION}${toBase32(Buffer.concat([packed, checksumOf(VERSION, packed)]))}9`;
};

/**
 * Removes what chats and mail programs add to a long word: line ends, hyphens, quote markers and invisible characters.
 */
const unwrapped = (text: string): string => text.toLowerCase().replace(/[\s>=\p{Pd}\p{Cf}]/gu, '');

/** Whether a text is meant as an invitation, even if it has lost its beginning or its end. */
export const looksLikeInvitation = (text: string): boolean =>
  !/^\s*\{/.test(text) &&
  (/murmur\d[a-z2-7]{8}/.test(unwrapped(text)) || /[a-z2-7]{64}/.test(text));

const damaged = (cause: string): Fault =>
  new Fault(
    'invitation_damaged',
    `the invitation is damaged: ${cause}. Copy it again, from "murmur" to its last character, or ask for it as a file`,
  );

const unpack = (packed: Uint8Array): InvitationContent => {
  let bytes: Buffer;
  try {
    bytes = inflateRawSync(packed, { maxOutputLength: 2 * CONTENT_BYTES_MAX });
  } catch {
    throw damaged('it cannot be unpacked');
  }
  const end = bytes.indexOf('\n');
  const addresses = bytes.toString('utf8', 0, end).split(' ');
  if (addresses.length > INVITATION_ADDRESSES_MAX || !addresses.every(isInvitable)) {
    throw damaged('its addresses cannot be dialled');
  }
  return { addresses, document: bytes.subarray(end + 1) };
};

/** Reads the invitation in a text. Throws Fault `invitation_damaged`, `invitation_newer`, or `usage` if it has several. */
export const decodeInvitation = (text: string): InvitationContent => {
  const found = [...unwrapped(text).matchAll(/murmur(\d)([a-z0-8]{8}[a-z0-8]*)(9?)/g)];
  const whole = found.filter((match) => match[3] !== '');
  if (found.length === 0) throw damaged('its beginning is missing');
  if (whole.length === 0) throw damaged('it is cut off, or has a foreign character');
  if (new Set(whole.map(([all]) => all)).size > 1) {
    throw new Fault('usage', 'this text has several invitations: give only the one that you mean');
  }
  const [, version = '', digits = ''] = whole[0]!;
  const bytes = fromBase32(digits) ?? Buffer.alloc(0);
  const packed = bytes.subarray(0, -CHECKSUM_BYTES);
  if (!checksumOf(version, packed).equals(bytes.subarray(-CHECKSUM_BYTES))) {
    throw damaged('a character is wrong or missing');
  }
  if (version !== VERSION) {
    throw new Fault(
      'invitation_newer',
      'a newer version of the kit made this invitation: upgrade yours, or ask for the file network.json',
    );
  }
  return unpack(packed);
};
