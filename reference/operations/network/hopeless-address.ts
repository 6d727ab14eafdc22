/** Checks an address that a person wants the node to dial, and explains why it cannot lead to a connection, if so. */
import { isIPv4 } from 'node:net';
import { ownAddresses } from '#reference/host/mdns/own-addresses.ts';
import {
  addressHint,
  formatAddress,
  isAnywhere,
  parseAddress,
} from '#reference/host/transport/address.ts';

/** Whether a host is this computer, for a node that listens at `listening`. */
const isHere = (host: string, listening: string): boolean => {
  const ip = host.toLowerCase() === 'localhost' ? '127.0.0.1' : host;
  if (ip === listening) return true;
  if (!isAnywhere(listening) || (listening === '0.0.0.0' && !isIPv4(ip))) return false;
  return ip.startsWith('127.') || ownAddresses().includes(ip);
};

/**
 * Why no dial of this address can lead to a link, and what to give instead; undefined if one can. `own` is where this
 * node listens, if it does: an address ends with a hash over WebTransport, and never over QUIC.
 */
export const whyHopeless = (address: string, own: string | undefined): string | undefined => {
  const listening = own === undefined ? undefined : parseAddress(own);
  const hasHash = listening?.certificate !== undefined;
  const form = hasHash ? 'host:port/hash' : 'host:port, such as 127.0.0.1:7001';
  const parsed = parseAddress(address);
  if (!parsed || parsed.port === 0) return `expected ${form}${addressHint(address)}`;
  const { host, port, certificate } = parsed;
  if (isAnywhere(host)) {
    const example = formatAddress({ ...parsed, host: '192.168.1.20' });
    return `${host} stands for all addresses of a computer: give one of them, such as ${example}`;
  }
  if (!listening) return undefined;
  if (port === listening.port && isHere(host, listening.host)) {
    return 'this is the address of this node itself: give the one of another node';
  }
  if (hasHash === (certificate !== undefined)) return undefined;
  return hasHash
    ? `expected ${form}, because this node uses WebTransport. "npm run node status" prints it there`
    : `expected ${form}, because this node uses QUIC. An address with a hash is one of WebTransport: start both nodes with the same transport`;
};
