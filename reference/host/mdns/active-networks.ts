/**
 * Tracks the networks on which this node uses mDNS, as they come and go.
 *
 * A computer that has slept may have moved. So all of its networks count as new then, also those that look the same.
 */
import type { Search } from '#contracts/surroundings.ts';
import { chooseAddress, chooseInterface, type Subnet } from './interfaces.ts';
import type { Multicast } from './multicast.ts';
import type { Schedule } from './schedule.ts';

/** A longer time between two calls of `look` means that the computer has slept. */
const SLEPT_MS = 5_000;

/** A network on which this node announces itself, answers and asks. */
export interface ActiveNetwork {
  readonly network: Subnet;
  readonly schedule: Schedule;
  /** Whether a packet of this computer has come back. If multicast works, the kernel loops each packet back. */
  isHeard: boolean;
  /** The last thing that went wrong there, in the system's words. */
  trouble: string | undefined;
}

/** What limits the networks, and what depends on them. */
export interface ActiveNetworksOptions {
  /** The only address that others can dial, if there is one. */
  readonly host: string | undefined;
  /** An address of the only interface to use, if somebody has chosen one. */
  readonly interface: string | undefined;
  /** A clock in milliseconds that goes on while the computer sleeps. */
  readonly clock: () => number;
  readonly scheduleFor: (network: Subnet) => Schedule;
  /** Is called when a network has gone. The announcements of the hosts for which `isAway` holds are no longer valid. */
  readonly left: (isAway: (host: string) => boolean) => void;
}

/** The active networks, and where this node looks for peers. */
export interface ActiveNetworks {
  /** Follows the computer to other networks: `present` are all that it has now. */
  look(present: readonly Subnet[], multicast: Multicast): void;
  readonly all: readonly ActiveNetwork[];
  /** Whether a host belongs to one of these networks. */
  include(host: string): boolean;
  /** Notes that a packet from this address has arrived. */
  heard(source: string): void;
  /** Notes that no packet could be sent from this address, or that none can be received there. */
  failed(address: string, trouble: string): void;
  /** Where this node looks for peers, or why it cannot, for showing to people. */
  search(): Search;
}

const chooserOf = ({ host, interface: via }: ActiveNetworksOptions) => {
  if (via !== undefined) return chooseInterface(via);
  return host === undefined ? (all: readonly Subnet[]) => all : chooseAddress(host);
};

/** The list of networks is empty until the first call of `look`. */
export const createActiveNetworks = (options: ActiveNetworksOptions): ActiveNetworks => {
  const { clock, scheduleFor, left } = options;
  const chosen = options.interface ?? options.host;
  const choose = chooserOf(options);
  let all: readonly ActiveNetwork[] = [];
  let lookedAtMs = clock();

  const begin = (network: Subnet): ActiveNetwork => ({
    network,
    schedule: scheduleFor(network),
    isHeard: false,
    trouble: undefined,
  });

  const whyNowhere = (shown: readonly ActiveNetwork[]): string => {
    const silent = (shown.length > 0 ? shown : all).filter(({ isHeard }) => !isHeard);
    if (silent.length > 0) {
      const addresses = silent.map(({ network: { address }, trouble }) =>
        trouble === undefined ? address : `${address} (${trouble})`,
      );
      return `multicast does not come back on ${addresses.join(' and ')}`;
    }
    return chosen === undefined
      ? 'this computer is in no network, so only its own nodes are found. Connect it, and the node goes on by itself'
      : `no interface of this computer has the address ${chosen}`;
  };

  return {
    get all() {
      return all;
    },
    look(present, multicast) {
      const hasSlept = clock() - lookedAtMs > SLEPT_MS;
      lookedAtMs = clock();
      const networks = choose(present);
      const stays = ({ network }: ActiveNetwork): boolean =>
        !hasSlept && networks.some(({ id }) => id === network.id);
      const staying = all.filter(stays);
      const gone = all.filter((active) => !staying.includes(active));
      for (const { network, schedule } of gone) {
        schedule.stop();
        multicast.leave(network.address);
      }
      if (gone.length > 0) left((host) => !staying.some(({ network }) => network.includes(host)));
      // The list is rebuilt even if all networks stay, because their order may have changed.
      all = networks.map(
        (network) => staying.find((active) => active.network.id === network.id) ?? begin(network),
      );
      if (gone.length > 0 || staying.length < networks.length)
        for (const { address } of networks) multicast.join(address);
      for (const active of all) {
        if (!staying.includes(active)) active.schedule.announce();
        // Peers of a network that has gone may be on another one too.
        if (gone.length > 0 || !staying.includes(active)) active.schedule.search();
      }
    },
    include: (host) => all.some(({ network }) => network.includes(host)),
    heard(source) {
      for (const active of all) if (active.network.address === source) active.isHeard = true;
    },
    failed(address, trouble) {
      for (const active of all) if (active.network.address === address) active.trouble = trouble;
    },
    search() {
      // A network inside this computer is not shown, unless the user has chosen it.
      const shown = all.filter(({ network }) => chosen !== undefined || !network.isInside);
      const places = shown.filter(({ isHeard }) => isHeard).map(({ network }) => network.address);
      return { places, reason: places.length > 0 ? undefined : whyNowhere(shown) };
    },
  };
};
