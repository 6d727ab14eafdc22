/**
 * Parses and formats the addresses of the transports: `host:port`, with brackets around an IPv6 host (`[::1]:7001`). If
 * a transport identifies a peer by its certificate, the address includes the certificate's hash: `127.0.0.1:7001/HASH`.
 */
import { isIP } from 'node:net';

export interface HostPort {
  readonly host: string;
  readonly port: number;
  /** SHA-256 of a certificate (DER), base64url without padding: 43 letters. */
  readonly certificate?: string;
}

const PATTERN =
  /^(?:\[([0-9A-Fa-f:.]{2,45})\]|([^\s:/[\]]{1,253})):([0-9]{1,5})(?:\/([A-Za-z0-9_-]{43}))?$/;

/** Returns undefined if the text is not an address. Port 0 is accepted: the caller decides whether it may be used. */
export const parseAddress = (text: string): HostPort | undefined => {
  const match = PATTERN.exec(text);
  if (match === null) return undefined;
  const port = Number(match[3]);
  if (port > 65_535) return undefined;
  const [, bracketed, plain = '', , certificate] = match;
  const host = bracketed ?? plain;
  return certificate === undefined ? { host, port } : { host, port, certificate };
};

/**
 * Whether a host is `0.0.0.0` or `::`, in any spelling. It means all addresses of a computer, and cannot be dialled.
 */
export const isAnywhere = (host: string): boolean => isIP(host) > 0 && /^[0.:]+$/.test(host);

/** Converts an IPv4 address from an IPv6 socket, such as `::ffff:10.0.0.7`, to `10.0.0.7`. Others stay unchanged. */
export const plainIp = (ip: string): string => ip.replace(/^::ffff:(?=[0-9.]+$)/i, '');

/** Advice to append to the message about an invalid address. It is empty unless the mistake is a common one. */
export const addressHint = (text: string): string => {
  if (text.includes('%'))
    return '. An address with a zone (%) cannot be used: take another address of that machine';
  return /^[0-9a-f:]*:[0-9a-f]*:/i.test(text) ? '. An IPv6 address needs brackets: [::1]:7001' : '';
};

export const formatAddress = ({ host, port, certificate }: HostPort): string => {
  const isBare = host.includes(':') && !host.startsWith('[');
  const place = isBare ? `[${host}]:${port}` : `${host}:${port}`;
  return certificate === undefined ? place : `${place}/${certificate}`;
};

/** Converts `/ip4/127.0.0.1/udp/7001/...` to `127.0.0.1:7001`. Text in another form is returned unchanged. */
export const addressOfMultiaddr = (multiaddr: string): string => {
  const match = /^\/ip[46]\/([^/]+)\/udp\/([0-9]+)(?:\/|$)/.exec(multiaddr);
  if (match === null) return multiaddr;
  return formatAddress({ host: match[1] ?? '', port: Number(match[2]) });
};
