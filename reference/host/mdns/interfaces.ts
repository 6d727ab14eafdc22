/**
 * Lists the networks of this computer for mDNS: one for each IPv4 address of an interface that is up.
 *
 * Nothing is left out, because nodes of one computer meet on its loopback interface, and those of its containers on a
 * bridge. But people are shown only networks that can lead to other computers, and the most likely one first.
 */
import { createSocket } from 'node:dgram';
import { readdir } from 'node:fs/promises';
import { BlockList, isIPv4 } from 'node:net';
import { networkInterfaces, type NetworkInterfaceInfo } from 'node:os';

/** One IPv4 address of this computer, and the network that it belongs to. */
export interface Subnet {
  /** Two networks with one id are the same one. Another interface with the same address is another network. */
  readonly id: string;
  /** Name of the interface. */
  readonly name: string;
  readonly address: string;
  readonly isLoopback: boolean;
  /** Only this computer, its containers and its virtual machines can be there. */
  readonly isInside: boolean;
  /** Whether an IPv4 address belongs to this network. */
  includes(host: string): boolean;
}

/** The multicast address of mDNS. */
export const GROUP = '224.0.0.251';

/**
 * Whether an interface is a point-to-point tunnel, as most VPNs are: it has no hardware address, or no subnet around
 * its address.
 */
const isTunnel = ({ mac, cidr }: NetworkInterfaceInfo): boolean =>
  mac === '00:00:00:00:00:00' || cidr?.endsWith('/32') === true;

/**
 * Whether an interface is a bridge that leads to no other computer: none of its ports is a device, or is built on one.
 * Only Linux reports that. On other systems the result is false.
 */
const isInnerBridge = async (name: string): Promise<boolean> => {
  const entriesOf = (path: string): Promise<readonly string[]> => readdir(`/sys/class/net/${path}`);
  try {
    const ports = await Promise.all((await entriesOf(`${name}/brif`)).map(entriesOf));
    return !ports.flat().some((entry) => entry === 'device' || entry.startsWith('lower_'));
  } catch {
    return false;
  }
};

/** The source address that the system would choose for multicast, if it has one. Nothing is sent. */
const mainAddress = (): Promise<string | undefined> =>
  new Promise((resolve) => {
    const socket = createSocket('udp4');
    const end = (address?: string): void => {
      socket.close();
      resolve(address);
    };
    socket.once('error', () => end());
    socket.once('connect', () => end(socket.address().address));
    socket.connect(5353, GROUP);
  });

const networkOf = async (name: string, info: NetworkInterfaceInfo): Promise<Subnet> => {
  const { address, cidr, mac, internal } = info;
  const members = new BlockList();
  members.addSubnet(address, Number(cidr?.split('/')[1] ?? 32), 'ipv4');
  return {
    id: [name, mac, cidr ?? address].join(' '),
    name,
    address,
    isLoopback: internal,
    isInside: internal || (await isInnerBridge(name)),
    includes: (host) => isIPv4(host) && members.check(host, 'ipv4'),
  };
};

/**
 * Lists the networks. Loopback comes first, since a node of this computer is best reached there. The network that the
 * system prefers comes next, and tunnels come last: a VPN is often the preferred one, but neighbours are not in it.
 *
 * Rejects if the system cannot list them, as when too many files are open.
 */
export const listNetworks = async (): Promise<readonly Subnet[]> => {
  const found = Object.entries(networkInterfaces()).flatMap(([name, list = []]) =>
    list.filter(({ family }) => family === 'IPv4').map((info) => ({ name, info })),
  );
  const outer = found.filter(({ info }) => !info.internal);
  const main = outer.length > 1 ? await mainAddress() : undefined;
  const rankOf = (info: NetworkInterfaceInfo): number => {
    if (info.internal) return 0;
    if (isTunnel(info)) return 3;
    return info.address === main ? 1 : 2;
  };
  return Promise.all(
    found
      .sort((left, right) => rankOf(left.info) - rankOf(right.info))
      .map(({ name, info }) => networkOf(name, info)),
  );
};

/** Chooses the networks on which a node uses mDNS, each time that they may have changed. */
export type ChooseNetworks = (networks: readonly Subnet[]) => readonly Subnet[];

/** The network with this address. All of 127.0.0.0/8 is the loopback interface. */
export const chooseAddress =
  (host: string): ChooseNetworks =>
  (networks) =>
    networks.filter(
      ({ address, isLoopback, includes }) => address === host || (isLoopback && includes(host)),
    );

/**
 * The interface that has this address. It stays chosen if a router gives it another one, and if it goes and comes back.
 */
export const chooseInterface = (address: string): ChooseNetworks => {
  const atAddress = chooseAddress(address);
  let name: string | undefined;
  return (networks) => {
    const found = atAddress(networks);
    name = found[0]?.name ?? name;
    return found.length > 0 ? found : networks.filter((network) => network.name === name);
  };
};
