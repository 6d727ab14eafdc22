/**
 * Lets a stopped node ask its remembered peers before it signs. Its key may have signed in another data directory, and
 * a second record with the same sequence number would fork the account.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Fault } from '#contracts/faults.ts';
import type { Candidate } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import { DIALS_PER_MINUTE_MAX } from '#contracts/peer-exchange.ts';
import { formatAddress, parseAddress } from '#reference/host/transport/address.ts';
import { isPending } from '#reference/node/peers/peering.ts';
import { isLedger } from '#reference/node/topics/policies.ts';
import { nameOf } from '#reference/operations/shared/people.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { printable } from '#reference/terminal/text.ts';
import type { Home } from './home/home.ts';
import { readStartFile, type StartFile } from './home/start-file.ts';
import { rememberedTransport } from './lazy-transport.ts';
import { transportOf } from './transports.ts';

/** The longest wait for the answers of peers. */
const CATCH_UP_MS_MAX = 2_000;
const POLL_MS = 10;

/** The addresses that a person has given, and then those from peer exchange, beginning with each member's first. */
const rememberedPeers = (node: Node, file: StartFile, listening: string): readonly Candidate[] => {
  const given = file.peers.filter((each) => transportOf(each) === rememberedTransport(file));
  const members = file.isShared === false ? [] : [...node.peerExchange.storedAddresses(listening)];
  const learned = members
    .flatMap(([did, addresses]) => addresses.map((address, rank) => ({ address, did, rank })))
    .sort((one, other) => one.rank - other.rank)
    .slice(0, DIALS_PER_MINUTE_MAX);
  return [...given.map((address) => ({ address, did: undefined })), ...learned];
};

/** Whether a peer may still answer. One answer is not enough, because that peer may be behind too. */
const isDialling = (node: Node, candidates: readonly Candidate[]): boolean => {
  const linked = new Set(node.peers().map(({ did }) => did));
  return (
    node.dials().some(isPending) ||
    candidates.some(({ did }) => did !== undefined && !linked.has(did))
  );
};

/** Whether a peer's digest of a ledger counts more records of this node's key than this node holds. */
const holdsLaterRecords = (node: Node, peer: Did): boolean =>
  node.replicas().some((replica) => {
    const claimed = replica.at(peer).vector?.clock.get(node.did) ?? 0;
    return isLedger(replica.name) && claimed > (replica.knowledge.clock().get(node.did) ?? 0);
  });

/** Refuses to sign while a connected peer holds later records of this node's key. */
export const refusalIfBehind = (node: Node): Refused<'sync_incomplete'> | undefined => {
  const ahead = node.peers().find(({ did }) => holdsLaterRecords(node, did));
  return (
    ahead &&
    refused(
      'sync_incomplete',
      `nothing is signed, because ${nameOf(ahead.did, node.network.genesis)} holds later records of your key, and they have not all arrived. To fetch them: npm run node sync`,
    )
  );
};

/**
 * Connects a node that `openOffline` has opened to its remembered peers, if it has any, and exchanges records with
 * them. The connections stay open until the node stops. Returns a refusal if the node must not sign.
 */
export const catchUp = async (
  home: Home,
  node: Node,
  timeoutMs = CATCH_UP_MS_MAX,
): Promise<Refused<'sync_incomplete'> | undefined> => {
  const file = await readStartFile(home);
  const listening = file.listening ?? '0.0.0.0:0';
  const candidates = rememberedPeers(node, file, listening);
  if (candidates.length === 0) return undefined;

  try {
    await node.start(formatAddress({ host: parseAddress(listening)!.host, port: 0 }), candidates);
  } catch (error) {
    // For example, a laptop is in another network, and no longer has its remembered address.
    if (!(error instanceof Fault)) throw error;
    printWarning(printable(`no peer can be asked: ${error.message}`));
    return undefined;
  }
  const endMs = performance.now() + timeoutMs;
  const leftMs = (): number => Math.max(0, endMs - performance.now());
  while (leftMs() > 0 && isDialling(node, candidates)) await sleep(POLL_MS);
  if (node.peers().length > 0) await node.sync(leftMs());
  return refusalIfBehind(node);
};
