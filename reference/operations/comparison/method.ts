/**
 * `network.compare`: compares this node with its peers, and explains why records have not arrived.
 *
 *   survey.ts       which topics and peers are compared
 *   differences.ts  who lacks what, by the version vectors
 *   sought.ts       finds the entry that is asked about
 *   entry.ts        why that entry has not arrived
 *   obstacles.ts    the causes between two nodes
 *   stuck.ts        the causes on this node
 *
 * A digest can be a minute old. So the node first exchanges records for a moment, as `sync` does. A difference that
 * remains is then more than a digest that is out of date.
 */
import * as z from 'zod';
import type { VectorClock } from '#contracts/clock.ts';
import { ledgerTopic, type Did, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { Replica } from '#contracts/replicas.ts';
import { isLedger } from '#reference/node/topics/policies.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { currencyMeant, currencyNamed } from '#reference/layers/shared/names/currency.ts';
import { knownTo } from '../shared/accounts.ts';
import { currency, method, ok, person, who } from '../shared/method.ts';
import { membersOf } from '../shared/people.ts';
import { topicName, unknownTopic } from '../topics/methods.ts';
import { diagnose, receiversOf } from './entry.ts';
import { currencyIn, findingView, labelOf, nameIn } from './findings.ts';
import { linkedPeers } from './obstacles.ts';
import { find, isEntry, readSought, type Found, type Sought } from './sought.ts';
import { allFindings, peersIn, replicasIn, type Survey } from './survey.ts';

export const EXCHANGE_MS = 2_000;

const question = z.strictObject({
  peer: person.optional(),
  entry: z.string().max(160).optional(),
  topic: topicName.optional(),
  currency,
});
type Question = z.infer<typeof question>;

const peerOf = (node: Node, typed: string): Outcome<Did, string> => {
  const others = [...node.cutPeers, ...node.foreigners().map(({ did }) => did)];
  const found = who(node, typed, false, () => new Set([...knownTo(node), ...others]));
  if (!found.ok && isEntry(typed)) {
    return refused(found.status, `${typed} is no person. For an entry, put "entry" before it`);
  }
  return found.ok && found.value === node.did
    ? refused('person_self', `${typed} is this node itself: name another one, or none`)
    : found;
};

/**
 * The topic that was asked for. A currency that this node has left is accepted, although its topic is not open: that is
 * a finding.
 */
const topicOf = (node: Node, asked: Question): Outcome<Topic | undefined, string> => {
  const { topic } = asked;
  if (topic !== undefined && asked.currency !== undefined) {
    return refused('params_invalid', 'name a topic or a currency, not both');
  }
  if (topic !== undefined && !isLedger(topic)) {
    const isOpen = node.replicas().some(({ name }) => name === topic);
    return isOpen ? accepted(topic) : unknownTopic(node, topic);
  }
  const typed = topic === undefined ? asked.currency : currencyIn(topic);
  if (typed === undefined) return accepted(undefined);
  const meant = (topic ? currencyNamed : currencyMeant)(node.currencies(), typed);
  if (meant) return accepted(ledgerTopic(meant.name));
  const names = node.currencies().map(({ name, shown = name }) => shown);
  return refused(
    'currency_unknown',
    `expected one of ${names.join(', ')}, got ${asTyped(typed)}. If the stewards have added that currency, their decision has not arrived: type "npm run node compare"`,
  );
};

const byName = (left: { readonly name: string }, right: { readonly name: string }): number =>
  left.name < right.name ? -1 : 1;

const vectorsView = (node: Node, replica: Replica, peers: readonly Did[]) => {
  const viewOf = (did: Did, clock: VectorClock, ageMs: number, isPartial: boolean) => ({
    name: nameIn(node, did),
    did,
    ageMs: Math.round(ageMs),
    isPartial,
    clock: [...clock]
      .map(([author, count]) => ({ name: nameIn(node, author), count }))
      .sort(byName),
  });
  const theirs = peers.flatMap((peer) => {
    const { vector, mayRead } = replica.at(peer);
    return vector && mayRead ? viewOf(peer, vector.clock, vector.ageMs, vector.isPartial) : [];
  });
  return {
    topic: replica.name,
    opener: replica.opener === undefined ? null : nameIn(node, replica.opener),
    vectors: [viewOf(node.did, replica.knowledge.clock(), 0, false), ...theirs.sort(byName)],
  };
};

const topicsView = (survey: Survey, found?: Found) =>
  found && 'record' in found
    ? [vectorsView(survey.node, found.replica, receiversOf(survey, found.replica, found.record))]
    : replicasIn(survey).map((each) => vectorsView(survey.node, each, peersIn(survey, each)));

const unlinkedMembers = ({ node, who: asked }: Survey): readonly string[] => {
  const linked = new Set([node.did, ...linkedPeers(node)]);
  const members = asked ? [] : [...membersOf(node)].filter((did) => !linked.has(did));
  return members.map((did) => nameIn(node, did)).sort();
};

const compareEntry = async (survey: Survey, sought: Sought) => {
  const { node } = survey;
  const located = find(node, sought, survey.topic);
  if (!located.ok) return located;
  const found = located.value;
  const { holders, findings } = await diagnose(survey, sought, found);
  const record = 'record' in found ? found.record : undefined;
  const place = record ?? ('author' in sought ? sought : undefined);
  return ok({
    topics: topicsView(survey, found),
    entry: {
      id: record?.id ?? null,
      label: place ? labelOf(node, place) : null,
      holders: holders.map((did) => nameIn(node, did)),
    },
    findings: findings.map((each) => findingView(node, each)),
    unlinked: unlinkedMembers(survey),
  });
};

const compare = async (node: Node, asked: Question) => {
  const peer = asked.peer === undefined ? accepted(undefined) : peerOf(node, asked.peer);
  if (!peer.ok) return peer;
  const sought = asked.entry === undefined ? accepted(undefined) : readSought(node, asked.entry);
  if (!sought.ok) return sought;
  const named = topicOf(node, asked);
  if (!named.ok) return named;
  // An author numbers her records anew in each topic.
  const isNumbered = sought.value !== undefined && 'author' in sought.value;
  const usual = ledgerTopic(node.network.genesis.currencies[0]!.name);
  const topic = named.value ?? (isNumbered ? usual : undefined);

  const answered = linkedPeers(node).length > 0 ? (await node.sync(EXCHANGE_MS)).answered : [];
  const survey: Survey = { node, who: peer.value, topic, answered };
  if (sought.value) return compareEntry(survey, sought.value);
  return ok({
    topics: topicsView(survey),
    entry: null,
    findings: allFindings(survey).map((each) => findingView(node, each)),
    unlinked: unlinkedMembers(survey),
  });
};

export const comparisonMethods = {
  'network.compare': method(
    'compares the version vectors with those of peers, and explains what has not arrived',
    question,
    compare,
  ),
};
