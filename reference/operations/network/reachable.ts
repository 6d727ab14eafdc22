/** Finds the addresses that others can dial, for a node that listens at all addresses of its computer. */
import type { Node } from '#contracts/node.ts';
import { listNetworks } from '#reference/host/mdns/interfaces.ts';
import { formatAddress, isAnywhere, parseAddress } from '#reference/host/transport/address.ts';

/** The addresses of this computer, the most useful first. Without a network, only this computer itself can dial a node. */
export const ownHosts = async (): Promise<readonly string[]> => {
  const networks = await listNetworks().catch(() => []);
  const outer = networks.filter(({ isInside }) => !isInside);
  return outer.length > 0 ? outer.map(({ address }) => address) : ['127.0.0.1'];
};

/** The address at which a node listens, with `hosts` in place of 0.0.0.0 and [::]. */
export const reachableAt = (listening: string, hosts: readonly string[]): readonly string[] => {
  const parsed = parseAddress(listening);
  if (!parsed || !isAnywhere(parsed.host)) return [listening];
  return hosts.map((host) => formatAddress({ ...parsed, host }));
};

/** The addresses at which others can dial a node now. The list is empty if the node is not running. */
export const ownAddressesOf = async ({ address }: Node): Promise<readonly string[]> =>
  address === undefined ? [] : reachableAt(address, await ownHosts());

/** The main address of this computer, for a node that listens at all of them. Returns undefined without a network. */
export const mainHostOf = async (listening: string): Promise<string | undefined> => {
  const [main] = await ownHosts();
  return isAnywhere(parseAddress(listening)!.host) && main !== '127.0.0.1' ? main : undefined;
};

/** Whether only this computer itself can dial a node that listens everywhere, because there is no network. */
export const isOffline = (
  listening: string | null | undefined,
  addresses: readonly string[],
): boolean => addresses[0] !== listening && addresses[0]?.startsWith('127.') === true;
