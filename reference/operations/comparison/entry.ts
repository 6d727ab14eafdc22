/**
 * Part of `network.compare`: explains why one entry has not arrived, either at the peers (if this node stores it) or at
 * this node.
 */
import type { Did } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Replica } from '#contracts/replicas.ts';
import { isLedger } from '#reference/node/topics/policies.ts';
import { brief } from '../shared/phrases.ts';
import { notPermitted, whyPeerLacks } from './differences.ts';
import { isInGap, labelOf, nameIn, type Finding } from './findings.ts';
import { linkedPeers, obstacleOfLink, obstaclesOfLinks } from './obstacles.ts';
import type { Found, Sought } from './sought.ts';
import {
  leftCurrencies,
  quarantineFinding,
  unlistedWaiting,
  verdictFinding,
  waitingFinding,
} from './stuck.ts';
import { leftIn, pairIn, peerFindings, peersIn, replicasIn, type Survey } from './survey.ts';

/** How long a peer gets to say whether it holds the entry. */
const PROBE_MS = 1_000;

export interface Diagnosis {
  /** The nodes that are known to hold the entry, this one included. */
  readonly holders: readonly Did[];
  /** The most certain finding comes first. */
  readonly findings: readonly Finding[];
}

/**
 * The peers to check: the requested peer, or else the payees. Unless the requested peer is linked, the possible relays
 * follow.
 */
export const receiversOf = (
  survey: Survey,
  replica: Replica,
  { author, body }: SignedRecord,
): readonly Did[] => {
  const { node, who } = survey;
  if (who && (linkedPeers(node).includes(who) || !replica.at(who).mayRead)) return [who];
  const named = 'accounts' in body ? body.accounts.map(({ account }) => account) : [];
  const first = who ? [who] : named.filter((did) => did !== author && did !== node.did);
  return [...new Set([...first, ...peersIn({ ...survey, who: undefined }, replica)])];
};

const diagnoseHeld = async (
  survey: Survey,
  replica: Replica,
  record: SignedRecord,
): Promise<Diagnosis> => {
  const { node } = survey;
  const { id, author, sequence } = record;
  const topic = replica.name;
  const receivers = receiversOf(survey, replica, record);
  const unproven = (): readonly Did[] => receivers.filter((did) => !replica.at(did).holds(record));
  const lacking = await replica.probe(id, unproven(), PROBE_MS);

  const findingOf = (peer: Did): Finding => {
    // The id and the topic of a private record are only for its readers.
    const there = replica.at(peer).mayRead
      ? `compare entry ${brief(id)} topic ${topic}`
      : 'compare';
    const hasAnswered = lacking.includes(peer);
    const why =
      obstacleOfLink(node, peer, there) ??
      whyPeerLacks({ ...pairIn(survey, replica, peer, there), hasAnswered });
    const gaps = [{ author, from: sequence, to: sequence }];
    return { ...why, peer, topic, ...(hasAnswered && { behind: 'peer', gaps }) };
  };
  const others = unproven();
  const verdict = isLedger(topic) ? verdictFinding(node, id) : undefined;
  return {
    holders: [node.did, ...receivers.filter((did) => !others.includes(did))],
    findings: [
      ...(verdict ? [verdict] : []),
      ...leftCurrencies(node, [topic]),
      ...others.map(findingOf),
    ],
  };
};

/** An id reveals neither its author nor its topic, so a cause is certain only if it blocks all records in question. */
const whyIdIsAbsent = (survey: Survey, prefix: string): readonly Finding[] => {
  const { node, who, topic } = survey;
  const there = `compare entry ${prefix}`;
  const obstacle = who && obstacleOfLink(node, who, there);
  if (obstacle) return [obstacle];
  if (linkedPeers(node).length === 0) return obstaclesOfLinks(node);
  const ofPeers = peerFindings(survey).filter(({ behind }) => behind !== 'peer');
  const isClosed = ({ cause, gaps }: Finding): boolean =>
    !gaps && (cause === 'not_subscribed' || cause === 'not_permitted');
  if (who && topic !== undefined && ofPeers.every(isClosed) && ofPeers.length > 0) return ofPeers;
  const hints = [
    ...replicasIn(survey).flatMap(unlistedWaiting),
    ...leftIn(survey),
    ...ofPeers.filter((each) => !isClosed(each)),
  ];
  const reason = `this node has not found the entry, and an id does not tell its author${hints.length > 0 ? '. So it cannot know whether one of the next findings is the cause' : ''}`;
  return [{ cause: 'unknown', reason, peer: who, there }, ...hints];
};

const whyNumberIsAbsent = (survey: Survey, author: Did, sequence: number): readonly Finding[] => {
  const { node, who, topic } = survey;
  const replicas = replicasIn(survey);
  const [first] = replicas;
  if (first && !replicas.some((each) => each.mayPublish(author))) {
    return [notPermitted(node, first, author)];
  }
  const counting = peerFindings(survey).filter((each) => isInGap(each, { author, sequence }));
  if (counting.length > 0) return counting;
  const source = who ?? (author === node.did ? undefined : author);
  const obstacles = source
    ? peerFindings({ ...survey, who: source }).filter(({ gaps }) => !gaps)
    : obstaclesOfLinks(node);
  if (obstacles.length > 0) return obstacles;
  const label = labelOf(node, { author, sequence });
  const reason = `${source ? `the vector of ${nameIn(node, source)} does not count` : 'no vector counts'} ${label} in ${topic}, so this node cannot know whether that entry exists`;
  return [{ cause: 'unknown', reason, peer: source, topic }];
};

export const diagnose = async (
  survey: Survey,
  sought: Sought,
  found: Found,
): Promise<Diagnosis> => {
  const { node, topic } = survey;
  if (found.is === 'held') return diagnoseHeld(survey, found.replica, found.record);
  const absent = (): readonly Finding[] => {
    if (topic !== undefined && replicasIn(survey).length === 0) return leftIn(survey);
    return 'prefix' in sought
      ? whyIdIsAbsent(survey, sought.prefix)
      : whyNumberIsAbsent(survey, sought.author, sought.sequence);
  };
  const findingsOf = (): readonly Finding[] => {
    if ('record' in found) return [waitingFinding(node, found.replica, found.record)];
    if (found.is === 'absent') return absent();
    return [quarantineFinding(node, found.item), ...(found.item.proven ? [] : absent())];
  };
  return { holders: [], findings: findingsOf() };
};
