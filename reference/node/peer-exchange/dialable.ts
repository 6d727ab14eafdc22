/**
 * Decides which addresses a node may dial when it has learned them by peer exchange. A member can write anything into
 * its address note. It must not be able to make other nodes dial their own computers, link-local services, or a whole
 * network.
 *
 * Only the canonical spelling of an address is accepted. Otherwise another spelling could bypass these rules, or the
 * list of addresses that the operator has excluded (`forget` in `peer-exchange.ts`).
 */

/** Matches a numeric host, a port, and the hash of a TLS certificate if the transport is WebTransport. */
const NUMERIC = /^(\d+\.\d+\.\d+\.\d+|\[[0-9a-f:]+\]):[1-9]\d{0,4}(\/[\w-]{43})?$/;
const LOOPBACK = /^(?:127\.|\[::1\])/;
/**
 * Matches global unicast (2000::/3) and unique local addresses (fc00::/7). This excludes IPv4 addresses in IPv6 form.
 */
const UNICAST_V6 = /^\[(?:[23][0-9a-f]{3}|f[cd][0-9a-f]{2}):/;

/**
 * Whether the host is outside "this network" (0/8), link-local (169.254/16), and the multicast, reserved and broadcast
 * addresses (from 224 on).
 */
const isUnicastV4 = (host: string): boolean => {
  const first = Number.parseInt(host);
  return first > 0 && first < 224 && !host.startsWith('169.254.');
};

/** Whether the host has its canonical spelling. The URL parser refuses invalid numbers, and normalises every host. */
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
