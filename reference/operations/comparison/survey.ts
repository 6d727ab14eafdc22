/**
 * Part of `network.compare`: selects the topics and peers of one comparison (a survey), and collects the findings about
 * all their records.
 */
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Replica } from '#contracts/replicas.ts';
import { differencesOf, silence, type Pair } from './differences.ts';
import { isInGap, type Finding } from './findings.ts';
import { linkedPeers, notServed, obstacleOfLink, obstaclesOfLinks } from './obstacles.ts';
import { leftCurrencies, newestInQuarantine, oldestWaiting } from './stuck.ts';

export interface Survey {
  readonly node: Node;
  /** The peer and the topic that were asked for, if any. */
  readonly who: Did | undefined;
  readonly topic: Topic | undefined;
  /** The peers that have answered during this comparison. */
  readonly answered: readonly Did[];
}

/** The replica of the requested topic. Without a topic, the result has those of the ledgers and of the council. */
export const replicasIn = ({ node, topic }: Survey): readonly Replica[] =>
  node
    .replicas()
    .filter(({ name, isDurable }) => (topic === undefined ? isDurable : name === topic))
    .sort((left, right) => (left.name < right.name ? -1 : 1));

/** The requested peer, or else all linked peers that may read the topic. */
export const peersIn = ({ node, who }: Survey, replica: Replica): readonly Did[] =>
  who ? [who] : linkedPeers(node).filter((peer) => replica.at(peer).mayRead);

export const pairIn = (survey: Survey, replica: Replica, peer: Did, there: string): Pair => {
  const { node, answered } = survey;
  return { node, replica, peer, hasAnswered: answered.includes(peer), there };
};

/** The command with which a peer can look at a topic. The name of a topic is only for its readers. */
export const compareThere = (replica: Replica | undefined, peer: Did): string =>
  replica?.at(peer).mayRead ? `compare topic ${replica.name}` : 'compare';

/** The findings about the links with the peers, and about their vectors. */
export const peerFindings = (survey: Survey): readonly Finding[] => {
  const { node, who, topic, answered } = survey;
  const replicas = replicasIn(survey);
  const findings = (who ? [who] : linkedPeers(node)).flatMap((peer) => {
    const there = compareThere(topic === undefined ? undefined : replicas[0], peer);
    const obstacle = obstacleOfLink(node, peer, there);
    if (obstacle) return [obstacle];
    const shared = replicas.filter((replica) => who !== undefined || replica.at(peer).mayRead);
    // A peer that is no member takes no part in the exchange, so its silence means nothing.
    if (shared.length === 0 && node.membership(peer) !== 'member') return [];
    const differences = shared.flatMap((each) =>
      differencesOf(pairIn(survey, each, peer, compareThere(each, peer))),
    );
    const isSilent = differences.length === 0 && !answered.includes(peer);
    return isSilent ? [silence(node, peer, there)] : differences;
  });
  const hasGaps = ({ gaps }: Finding): number => Number(gaps !== undefined);
  // A newcomer may not even know her peers as members.
  const unserved = topic === undefined && findings.length === 0 ? notServed(node) : undefined;
  return [
    ...(unserved ? [unserved] : []),
    ...findings.sort((left, right) => hasGaps(right) - hasGaps(left)),
    ...(who ? [] : obstaclesOfLinks(node)),
  ];
};

export const leftIn = ({ node, topic }: Survey): readonly Finding[] =>
  leftCurrencies(node, topic === undefined ? undefined : [topic]);

/** All findings of a survey. A record that a gap covers is explained with that gap, and not named again. */
export const allFindings = (survey: Survey): readonly Finding[] => {
  const { node, who } = survey;
  const ofPeers = peerFindings(survey);
  const stuck = replicasIn(survey).flatMap((replica) => {
    const ofTopic = ofPeers.filter(({ topic }) => topic === replica.name);
    const isMeant = (record: SignedRecord): boolean =>
      record.author === (who ?? record.author) && !ofTopic.some((each) => isInGap(each, record));
    return [
      ...oldestWaiting(node, replica, isMeant),
      ...newestInQuarantine(node, replica.name, who),
    ];
  });
  const isNew = ({ reason }: Finding): boolean => !ofPeers.some((each) => each.reason === reason);
  return [...stuck.filter(isNew), ...leftIn(survey), ...ofPeers];
};
