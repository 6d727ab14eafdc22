/**
 * Which learned addresses a node dials. A member can write anything into a note, and must not be able to aim other
 * members' nodes at their own computers, at link-local services, or at a whole network.
 *
 * Only one spelling of each address is accepted, so that none gets past these rules, or past `forget`, in another.
 */

/** Numeric host, port, and the hash of a certificate if the transport is WebTransport. */
const NUMERIC = /^(\d+\.\d+\.\d+\.\d+|\[[0-9a-f:]+\]):[1-9]\d{0,4}(\/[\w-]{43})?$/;
const LOOPBACK = /^(?:127\.|\[::1\])/;
/** Global unicast (2000::/3) and unique local addresses (fc00::/7). That leaves out IPv4 addresses in IPv6 form. */
const UNICAST_V6 = /^\[(?:[23][0-9a-f]{3}|f[cd][0-9a-f]{2}):/;

/** Not "this network" (0/8), link-local (169.254/16), multicast or reserved (from 224 on, with broadcast). */
const isUnicastV4 = (host: string): boolean => {
  const first = Number.parseInt(host);
  return first > 0 && first < 224 && !host.startsWith('169.254.');
};

/** The parser of URLs refuses a wrong number, and writes every host in its shortest form. */
const isCanonical = (address: string, host: string): boolean =>
  URL.canParse(`http://${address}`) && new URL(`http://${address}`).hostname === host;

/** Whether a node that listens at `listening` may dial an address from a note. */
export const isDialable = (address: string, listening: string): boolean => {
  const [, host, certificate] = NUMERIC.exec(address) ?? [];
  if (host === undefined || !isCanonical(address, host)) return false;
  const isSameTransport = (certificate !== undefined) === listening.includes('/');
  if (!isSameTransport) return false;
  if (LOOPBACK.test(host)) return LOOPBACK.test(listening);
  return host.startsWith('[') ? UNICAST_V6.test(host) : isUnicastV4(host);
};
