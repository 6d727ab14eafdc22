/** Runs `node invite`: finds out where newcomers can dial this node, and makes the invitation. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIP } from 'node:net';
import { Fault } from '#contracts/faults.ts';
import { runningOr } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { readHomeNetwork } from '#reference/daemon/home/key-and-genesis.ts';
import { refuseIfInUse } from '#reference/daemon/home/running-nodes.ts';
import { readStartFile, updateStartFile } from '#reference/daemon/home/start-file.ts';
import {
  encodeInvitation,
  INVITATION_ADDRESSES_MAX,
  isInvitable,
  LINE_LENGTH_MAX,
} from '#reference/daemon/joining/invitation.ts';
import { callNode, type Control } from '#reference/daemon/serving/client.ts';
import { textKind, writeOutput } from '#reference/host/output-file.ts';
import { isAnywhere, parseAddress } from '#reference/host/transport/address.ts';
import { mainHostOf, ownHosts, reachableAt } from '#reference/operations/network/reachable.ts';
import { printWarning } from '#reference/terminal/print.ts';

const INVITATION = textKind('an invitation', /^murmur\d[a-z2-7]+9?\s*$/);

export interface Invited {
  /** The invitation, or null if it was written to `file`. */
  readonly invitation: string | null;
  readonly file: string | null;
  readonly replaced: boolean;
  readonly addresses: readonly string[];
  readonly running: boolean;
}

interface Place {
  readonly listening: string;
  readonly running: boolean;
}

const placeOfRunning = async (control: Control): Promise<Place> => {
  const status = await callNode(control, 'network.status');
  if (!status.ok) throw new Fault('node_unreachable', status.reason);
  return { listening: status.value.address!, running: true };
};

const freePort = async (): Promise<number> => {
  const socket = createSocket('udp4');
  await once(socket.bind(0), 'listening');
  const { port } = socket.address();
  socket.close();
  return port;
};

/** Warns if the node remembers an address that this computer does not have, because the invitation will name it. */
const warnIfLost = async (listening: string): Promise<void> => {
  const { host } = parseAddress(listening)!;
  if (isIP(host) === 0 || isAnywhere(host)) return;
  const socket = createSocket(isIP(host) === 6 ? 'udp6' : 'udp4');
  await once(socket.bind(0, host), 'listening').catch(() => {
    printWarning(
      `this node remembers "host ${host}", but this computer does not have that address now. ` +
        'Start the node with another "host", and invite again',
    );
  });
  socket.close();
};

/** A node that has never run gets its port now, so that its owner can invite first and then start it. */
const placeOfStopped = async (home: Home): Promise<Place> => {
  await refuseIfInUse(home);
  const listening = (await readStartFile(home)).listening ?? `0.0.0.0:${await freePort()}`;
  await warnIfLost(listening);
  const host = await mainHostOf(listening);
  await updateStartFile(home, () => ({ listening, ...(host && { host }) }));
  return { listening, running: false };
};

/** Checks the typed addresses. Over WebTransport, it adds the TLS certificate's hash to each. Throws Fault `usage`. */
const typedAddresses = (typed: readonly string[], listening: string): readonly string[] => {
  const wrong = typed.find((address) => !isInvitable(address) || address.includes('/'));
  if (wrong !== undefined || typed.length > INVITATION_ADDRESSES_MAX) {
    throw new Fault(
      'usage',
      `address: expected up to ${INVITATION_ADDRESSES_MAX} of HOST:PORT, such as coop.example.org:7001, got ${wrong ?? typed.length}`,
    );
  }
  const [hash = ''] = /\/.*/.exec(listening) ?? [];
  return typed.map((address) => `${address}${hash}`);
};

/** Writes a file if one is named, or if the invitation is long. `typed` replaces the addresses of this computer. */
export const invite = async (
  home: Home,
  typed: readonly string[] | undefined,
  namedFile: string | undefined,
): Promise<Invited> => {
  const { genesis } = await readHomeNetwork(home);
  const { listening, running } = await runningOr(home, placeOfRunning, () => placeOfStopped(home));
  const addresses = typed
    ? typedAddresses(typed, listening)
    : reachableAt(listening, await ownHosts()).slice(0, INVITATION_ADDRESSES_MAX);
  const invitation = encodeInvitation(genesis, addresses);
  const file = namedFile ?? (invitation.length > LINE_LENGTH_MAX ? 'invitation.txt' : null);
  const replaced = file !== null && writeOutput(file, INVITATION, `${invitation}\n`);
  return { invitation: file === null ? invitation : null, file, replaced, addresses, running };
};
