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

const AFTER_MOVE =
  'Without mDNS, earlier invitations and peers that dial the old address may not reach this node. Send them a new invitation: npm run node invite';

const portOf = (address: string): number => parseAddress(address)!.port;

/** Whether a peer that dials the old address may miss the new one. */
const hasMoved = (before: string, now: string): boolean => {
  const place = parseAddress(now)!;
  const { host } = isAnywhere(place.host) ? parseAddress(before)! : place;
  return formatAddress({ ...place, host }) !== before;
};

/** Listens at this port, or at `listen` if the port is taken. Gives the bound address. */
const listenAt = (node: Node, listen: string, port: number): Promise<string> =>
  node.start(formatAddress({ ...parseAddress(listen)!, port }), []).catch((error: unknown) => {
    if (!(error instanceof Fault && error.code === 'port_in_use')) throw error;
    return node.start(listen, []);
  });

/** An address may be of the other transport, or be this node's own by now. */
const dialRemembered = (node: Node, address: string): void => {
  const obstacle = whyHopeless(address, node.address);
  if (obstacle === undefined) node.meet({ address, did: undefined });
  else printWarning(printable(`the remembered address ${address} is not dialled: ${obstacle}. To remove it: npm run node dial ${quoted(address)} forget`)); // prettier-ignore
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
      if (keepsPort && portOf(address) !== portOf(listening)) {
        printWarning(`port ${portOf(listening)} is in use by another program, so this node uses port ${portOf(address)} from now on. ${AFTER_MOVE}`); // prettier-ignore
      } else if (hasMoved(listening, address) && !args.values.has('json')) {
        printWarning(`this node's address was ${listening} before. ${AFTER_MOVE}`);
      }
    }
    await updateStartFile(home, (file) => ({
      peers: withAddresses(file.peers, typedPeers),
      ...(command === 'start' && { listening: address }),
    })).catch((error: unknown) => {
      printWarning(`this node cannot remember its port and its peers: ${messageOf(error)}`);
    });

    if (wishedName !== null) await requestToJoin(node, wishedName);
    for (const candidate of typed.peers) node.meet(candidate);
    for (const each of withAddresses(peers, typedPeers)) {
      if (!typedPeers.includes(each)) dialRemembered(node, each);
    }
    return address;
  };

  return { ...typed, addressBook: addressBookOf(home), connect };
};
