/**
 * Connects the node of `node start` and `node sync` to the network, with the typed options and with the address, the
 * peers and the choices that `start.json` remembers.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Node } from '#contracts/node.ts';
import type { DaemonOptions } from '#reference/daemon/daemon.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import {
  addressBookOf,
  readStartFile,
  updateStartFile,
  withAddresses,
} from '#reference/daemon/home/start-file.ts';
import { transportOf } from '#reference/daemon/transports.ts';
import { formatAddress, isAnywhere, parseAddress } from '#reference/host/transport/address.ts';
import { requestToJoin } from '#reference/operations/joining/requests.ts';
import { whyHopeless } from '#reference/operations/network/hopeless-address.ts';
import { mainHostOf, ownAddressesOf, ownHosts } from '#reference/operations/network/reachable.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { printable, quoted } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { linkOptionsOf, peersOf, reachOf, rememberedLines, type Reach } from './link-words.ts';
import { sharingOf, type Sharing } from './sharing.ts';

const AFTER_MOVE =
  'Without mDNS, earlier invitations and peers that dial the old address may not reach this node. Send them a new invitation: npm run node invite';

const portOf = (address: string): number => parseAddress(address)!.port;

/** Whether a peer that dials the old address may miss the new one. */
const hasMoved = (before: string, now: string): boolean => {
  const place = parseAddress(now)!;
  const { host } = isAnywhere(place.host) ? parseAddress(before)! : place;
  return formatAddress({ ...place, host }) !== before;
};

/** Listens at this port, or at `listen` if the port is taken or forbidden. Gives the bound address. */
const listenAt = (node: Node, listen: string, port: number): Promise<string> =>
  node.start(formatAddress({ ...parseAddress(listen)!, port }), []).catch((error: unknown) => {
    if (!(error instanceof Fault)) throw error;
    return node.start(listen, []);
  });

/** What the owner must know if peers may not find the node where it was. */
const moveWarning = (before: string, now: string): string | undefined => {
  if (transportOf(before) !== transportOf(now)) {
    return `this node had another transport before. If its peers still have that, start it with "transport ${transportOf(before)}"`;
  }
  const what = portOf(before) === portOf(now) ? 'another address' : `port ${portOf(before)}`;
  return hasMoved(before, now) ? `this node had ${what} before. ${AFTER_MOVE}` : undefined;
};

/**
 * The same warning for a node that listens at all addresses, if its computer has lost its main address and has another.
 */
const hostWarning = async (
  before: string | undefined,
  now: string | undefined,
): Promise<string | undefined> =>
  before === undefined || now === undefined || (await ownHosts()).includes(before)
    ? undefined
    : printable(`this node had another address before, ${before}. ${AFTER_MOVE}`);

/** Dials a remembered address, or warns why not: it may be of the other transport, or have become this node's own. */
const dialRemembered = (node: Node, address: string): void => {
  const obstacle =
    transportOf(address) === transportOf(node.address!)
      ? whyHopeless(address, node.address)
      : `to dial it, add "transport ${transportOf(address)}" to this command`;
  if (obstacle === undefined) node.meet({ address, did: undefined });
  else
    printWarning(
      printable(
        `the remembered address ${address} is not dialled: ${obstacle}. If you no longer need it: npm run node dial ${quoted(address)} forget`,
      ),
    );
};

export interface RememberedLinks
  extends ReturnType<typeof linkOptionsOf>, Pick<DaemonOptions, 'addressBook' | 'connect'> {
  /** The setting of peer exchange. It is known when `connect` has run. */
  readonly sharing: () => Sharing;
  readonly reach: Reach;
}

/**
 * The daemon's network options, which read and update `start.json`. Throws Fault `usage`. A `sync` is over in a moment,
 * so its own address does not replace the one that peers know, and its `alone` or `mdns` is not remembered either.
 */
export const rememberedLinks = async (
  home: Home,
  args: ParsedArgs,
  command: 'start' | 'sync',
): Promise<RememberedLinks> => {
  // If the file is unreadable, `connect` fails before the node listens. A fault of the key or the store comes first.
  const reach = reachOf(args, await readStartFile(home).catch(() => undefined));
  const typed = linkOptionsOf(args, reach);
  const typedPeers = peersOf(args);
  let sharing = sharingOf(args, undefined);

  const connect = async (node: Node): Promise<string> => {
    const before = await readStartFile(home);
    const { listening, peers, wishedName } = before;
    sharing = sharingOf(args, before.isShared);
    const keepsPort = listening !== null && !args.values.has('port') && parseAddress(typed.listen);
    const address = await (
      keepsPort ? listenAt(node, typed.listen, portOf(listening)) : node.start(typed.listen, [])
    ).catch((error: unknown) => {
      // The computer may have lost the remembered address. Only the owner may choose a wider one.
      if (error instanceof Fault && error.code === 'settings_invalid') {
        const remembered = reach.remembered.filter(({ words }) => words !== 'alone');
        error.message = [error.message, ...rememberedLines({ ...reach, remembered })].join(' ');
      }
      throw error;
    });

    const host = await mainHostOf(address);
    if (command === 'start' && listening !== null) {
      const warning = moveWarning(listening, address) ?? (await hostWarning(before.host, host));
      if (keepsPort && portOf(address) !== portOf(listening)) {
        printWarning(
          `port ${portOf(listening)} is in use or not allowed, so this node uses port ${portOf(address)} from now on. ${AFTER_MOVE}`,
        );
      } else if (warning !== undefined && !args.values.has('json')) printWarning(warning);
    }
    await updateStartFile(home, (file) => ({
      peers: withAddresses(file.peers, typedPeers),
      ...(command === 'start' && {
        listening: address,
        host: host ?? file.host,
        isShared: sharing.toRemember,
        isAlone: reach.isAlone || undefined,
      }),
    })).catch((error: unknown) => {
      printWarning(
        `this node cannot remember its peers, or the words "port", "host" and "alone": ${messageOf(error)}`,
      );
    });

    if (!sharing.isShared) node.peerExchange.withdraw();
    else node.peerExchange.start(command === 'start' ? () => ownAddressesOf(node) : undefined);
    if (wishedName !== null) {
      await requestToJoin(node, wishedName).catch((error: unknown) => {
        printWarning(`your wished name was not sent (${messageOf(error)}): tell it to a steward`);
      });
    }
    for (const candidate of typed.peers) node.meet(candidate);
    for (const each of withAddresses(peers, typedPeers)) {
      if (!typedPeers.includes(each)) dialRemembered(node, each);
    }
    return address;
  };

  return { ...typed, addressBook: addressBookOf(home), connect, sharing: () => sharing, reach };
};
