/** The `network.*` methods of a node: its identity and status, and its connections to peers. */
import * as z from 'zod';
import type { Did } from '#contracts/identifiers.ts';
import type { Candidate } from '#contracts/host.ts';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { lagViews } from '../comparison/lags.ts';
import { keyWarningOf } from '../credit/forks.ts';
import { unmovedFor, unmovedViews } from '../credit/unmoved.ts';
import { clockView } from '../shared/clock-view.ts';
import { change, method, none, notRunning, ok, person, who } from '../shared/method.ts';
import { nameOf } from '../shared/people.ts';
import { whyHopeless } from './hopeless-address.ts';
import { foreignView, reasonText } from './link-reports.ts';
import { ownAddressesOf } from './reachable.ts';
import { sync, syncParams } from './sync.ts';
import { unconfirmedOf } from './unconfirmed.ts';
import { homeView } from '../home/methods.ts';
import { newcomerView } from '../joining/requests.ts';
import { conductView, hundredths } from '../trust/methods.ts';

/** Where this node looks for peers, and what it found instead of them. */
const finding = (node: Node) => {
  const { genesis } = node.network;
  const { search } = node;
  return {
    search: search ? { places: search.places, reason: search.reason ?? null } : null,
    foreign: node.foreigners().map((each) => foreignView(each, genesis)),
    dials: node.dials().map(({ address, peer, reason, foreigner }) => ({
      address,
      peer: peer === undefined ? null : nameOf(peer, genesis),
      reason: reason === undefined ? null : reasonText(reason),
      foreign: foreigner ? foreignView(foreigner, genesis) : null,
    })),
  };
};

const status = async (node: Node) =>
  ok({
    did: node.did,
    name: nameOf(node.did, node.network.genesis),
    network: { name: node.network.genesis.name, id: node.network.id },
    address: node.address ?? null,
    addresses: await ownAddressesOf(node),
    running: node.address !== undefined,
    peers: node.peers().length,
    cut: node.cutPeers.map((did) => nameOf(did, node.network.genesis)),
    records: node.topics().reduce((sum, { records }) => sum + records, 0),
    unconfirmed: unconfirmedOf(node),
    ...keyWarningOf(node),
    unmoved: unmovedViews(node, unmovedFor(node)),
    ...newcomerView(node),
    home: homeView(node),
    clock: node.clock().aheadMs === undefined ? null : clockView(node, node.clock()),
    counters: Object.fromEntries(node.counters()),
    ...finding(node),
    lags: lagViews(node),
    ...(node.layerReport && { layers: node.layerReport() }),
  });

const peers = (node: Node) =>
  ok(
    node.peers().map(({ did, address, side, roundTripMs }) => {
      const { trustClass, conduct } = node.trust(did);
      return {
        name: nameOf(did, node.network.genesis),
        did,
        address,
        side,
        roundTripMs: roundTripMs === undefined ? null : hundredths(roundTripMs),
        class: trustClass,
        conduct: conductView(conduct),
      };
    }),
  );

const cuts = z.strictObject({
  cut: z.array(person).max(128).optional(),
  heal: z.boolean().optional(),
});

const fault = (node: Node, asked: z.infer<typeof cuts>) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  const dids: Did[] = [];
  for (const text of asked.cut ?? []) {
    const found = who(node, text);
    if (!found.ok) return found;
    if (found.value === node.did) return refused('person_self', `${text} is this node itself`);
    dids.push(found.value);
  }
  if (asked.heal) node.heal();
  node.cut(dids);
  return ok({ cut: node.cutPeers.map((did) => nameOf(did, node.network.genesis)) });
};

const toDial = z.strictObject({
  address: z.string(),
  /** Whether to stop dialling this address. An open connection stays open. */
  forget: z.boolean().optional(),
});

const dial = async (node: Node, { address, forget = false }: z.infer<typeof toDial>) => {
  if (forget) {
    const isKnown =
      (await node.addressBook?.remove(address)) ||
      node.dials().some((each) => each.address === address) ||
      node.peerExchange.hasLearned(address);
    if (!isKnown)
      return refused(
        'address_unknown',
        `${address} is not among the addresses that this node dials`,
      );
    node.lose(undefined, address);
    await node.peerExchange.forget(address);
    return ok({ forgotten: address });
  }
  const hopeless = whyHopeless(address, node.address);
  if (hopeless !== undefined) return refused('params_invalid', `address: ${hopeless}`);
  const refusal = notRunning(node);
  if (refusal) return refusal;
  // A full disk must not keep a node from its peers.
  const isRemembered = await node.addressBook?.add(address).then(
    () => true,
    () => false,
  );
  node.meet({ address, did: undefined } satisfies Candidate);
  return ok({ dialling: address, ...(isRemembered && { remembered: true }) });
};

export const networkMethods = {
  'network.status': method(
    'shows the DID, the addresses and the counts of this node',
    none,
    status,
  ),
  'network.peers': method('lists the open links', none, peers),
  'network.sync': method('waits until records are exchanged with peers', syncParams, sync),
  'network.dial': change('dials an address until it answers', toDial, dial),
  'network.fault': change(
    'cuts the links with some peers or allows all links again, for a demonstration',
    cuts,
    fault,
  ),
};
