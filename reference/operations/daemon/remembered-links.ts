/** How `start` and `sync` go on the network: with what was typed, and with what `start.json` remembers. */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Node } from '#contracts/node.ts';
import { formatAddress, isAnywhere, parseAddress } from '#reference/host/transport/address.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { printable, quoted } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import type { Home } from '../home/home.ts';
import {
  addressBookOf,
  readStartFile,
  updateStartFile,
  withAddresses,
} from '../home/start-file.ts';
import { requestToJoin } from '../joining/requests.ts';
import { whyHopeless } from '../network/hopeless-address.ts';
import type { DaemonOptions } from './daemon.ts';
import { linkOptionsOf, peersOf } from './link-words.ts';
import { transportOf } from './transports.ts';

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

/** An address may be of the other transport, or be this node's own by now. */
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

/**
 * The options of a daemon that remembers. Throws Fault `usage`. A `sync` is over in a moment, so its own address does not
 * replace the one that peers know.
 */
export const rememberedLinks = (
  home: Home,
  args: ParsedArgs,
  command: 'start' | 'sync',
): ReturnType<typeof linkOptionsOf> & Pick<DaemonOptions, 'addressBook' | 'connect'> => {
  const typed = linkOptionsOf(args);
  const typedPeers = peersOf(args);

  const connect = async (node: Node): Promise<string> => {
    const { listening, peers, wishedName } = await readStartFile(home);
    const keepsPort = listening !== null && !args.values.has('port') && parseAddress(typed.listen);
    const address = await (keepsPort
      ? listenAt(node, typed.listen, portOf(listening))
      : node.start(typed.listen, []));

    if (command === 'start' && listening !== null) {
      const warning = moveWarning(listening, address);
      if (keepsPort && portOf(address) !== portOf(listening)) {
        printWarning(
          `port ${portOf(listening)} is in use or not allowed, so this node uses port ${portOf(address)} from now on. ${AFTER_MOVE}`,
        );
      } else if (warning !== undefined && !args.values.has('json')) printWarning(warning);
    }
    await updateStartFile(home, (file) => ({
      peers: withAddresses(file.peers, typedPeers),
      ...(command === 'start' && { listening: address }),
    })).catch((error: unknown) => {
      printWarning(`this node cannot remember its port and its peers: ${messageOf(error)}`);
    });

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

  return { ...typed, addressBook: addressBookOf(home), connect };
};
