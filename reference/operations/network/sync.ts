/** `network.sync`: waits for the exchange with the linked peers, and explains what is still missing. */
import * as z from 'zod';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { capital } from '#reference/terminal/words.ts';
import { refusalIfExcluded } from '../credit/excluded.ts';
import { keyNewsOf } from '../credit/unmoved.ts';
import { notServedText } from '../joining/not-served.ts';
import { withSyncForDial } from '../shared/command-lines.ts';
import { SYNC_CALL_MS_MAX } from '../shared/limits.ts';
import { notRunning, ok } from '../shared/method.ts';
import { linkedMembers, nameOf } from '../shared/people.ts';
import { foreignLines, foreignView, noLinkLine, reasonText } from './link-reports.ts';
import { unconfirmedOf, unconfirmedText } from './unconfirmed.ts';

export const syncParams = z.strictObject({ timeoutMs: z.int().min(0).max(SYNC_CALL_MS_MAX) });

/** Why there may be no link. */
const obstaclesOf = (node: Node): readonly string[] => [
  ...foreignLines(node.foreigners().map((each) => foreignView(each, node.network.genesis))),
  ...node
    .dials()
    .flatMap(({ address, reason, foreigner }) =>
      reason === undefined || foreigner ? [] : noLinkLine(address, reasonText(reason)),
    ),
];

/** What it means that these peers refuse this node. A refusal proves nothing, so only its own records decide. */
const refusalText = (node: Node, names: string): string => {
  const notServed = notServedText(node);
  if (notServed === undefined) {
    return `the node of ${names} does not serve this key. It may not know of your admission, or somebody has frozen your account. Try again, or with another peer`;
  }
  const { keyWarning } = keyNewsOf(node);
  return [
    notServed,
    ...(unconfirmedOf(node).length > 0
      ? [`This node has sent its own entries to ${names}, but only a member gets a confirmation`]
      : []),
    ...(keyWarning ? [capital(keyWarning)] : []),
  ].join('. ');
};

export const sync = async (node: Node, { timeoutMs }: z.infer<typeof syncParams>) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  const { isComplete, answered, refusing, ahead, unconfirmedIn } = await node.sync(timeoutMs);
  const namesOf = (dids: readonly Did[]): string[] =>
    dids.map((did) => nameOf(did, node.network.genesis)).sort();
  const unconfirmed = unconfirmedOf(node);
  // A restored node has not caught up until it has an answer from a member who can know what it lacks.
  const { objection } = node.home();
  if (isComplete && objection?.status === 'home_copied') {
    return refused('sync_incomplete', withSyncForDial(objection.reason));
  }
  const excluded = isComplete && refusalIfExcluded(node);
  if (excluded) return excluded;
  // A payment that was made during the exchange may still be unconfirmed.
  if (isComplete) return ok({ peers: namesOf(answered), unconfirmed, ...keyNewsOf(node) });

  const payments =
    unconfirmed.length > 0 ? unconfirmedText(unconfirmed) : 'you have no payments left to send';
  const linked = linkedMembers(node);
  // A newcomer's node refuses every member who is no founder, and that says nothing about this node.
  const isMember = node.membership(node.did) === 'member';
  const refusers = refusing.filter((did) => !isMember || linked.includes(did));
  if (answered.length === 0 && refusers.length > 0) {
    return refused('sync_incomplete', refusalText(node, someOf(namesOf(refusers))));
  }
  if (answered.length + ahead.length === 0) {
    const strangers = node.peers().flatMap(({ did }) => (linked.includes(did) ? [] : did));
    const facts = [
      strangers.length > 0
        ? `no member has answered; linked, but not known as a member: ${someOf(namesOf(strangers))}`
        : 'no peer has answered',
      ...obstaclesOf(node),
      payments,
    ];
    const dialled = node.dials().map(({ address }) => address);
    const members = namesOf([...node.peerExchange.addresses().keys()]);
    const nodes = [
      ...(dialled.length > 0 ? [`a node runs at ${dialled.join(' or ')}`] : []),
      ...(members.length > 0 ? [`one of these members is online: ${someOf(members)}`] : []),
    ];
    const retry =
      nodes.length > 0
        ? `Try again while ${nodes.join(', or while ')}`
        : 'Try again while another node runs. If mDNS does not find it, add "peers HOST:PORT"';
    const advice =
      node.cutPeers.length > 0
        ? 'To allow the links that you have cut: npm run node fault heal'
        : retry;
    return refused('no_peer_answered', `${facts.join('; ')}. ${advice}`);
  }
  const topics = unconfirmedIn.map((topic) => node.topicName(topic)).join(', ');
  const facts = [
    ...(ahead.length > 0 ? [`this node has not caught up with ${namesOf(ahead).join(', ')}`] : []),
    ...(topics ? [`no linked peer has confirmed your records in ${topics}`] : []),
    payments,
  ];
  const left = node
    .currencies()
    .find(
      ({ name, isFollowed, isFounding }) =>
        !isFollowed && !isFounding && unconfirmedIn.includes(ledgerTopic(name)),
    );
  const advice = left
    ? `This node has left ${left.name}, so first type: npm run node currencies follow ${left.name}`
    : 'Try again with a longer "timeout", or with another peer';
  return refused('sync_incomplete', `${facts.join('; ')}. ${advice}`);
};
