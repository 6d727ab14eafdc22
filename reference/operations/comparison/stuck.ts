/**
 * Part of `network.compare`: the findings about records that have reached this node and are stuck, because they wait,
 * are in quarantine, or are hidden.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { QuarantineRecord } from '#contracts/quarantine.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import type { Replica } from '#contracts/replicas.ts';
import { counted, quoted } from '#reference/terminal/text.ts';
import { frozenKeys } from '../credit/forks.ts';
import { brief, noteOf } from '../shared/phrases.ts';
import { labelOf, nameIn, typedName, type Finding } from './findings.ts';

/**
 * Follows the waiting ancestors of `record` to the end. Returns the last waiting record, and the parent that it lacks,
 * if any.
 */
const rootOf = (
  replica: Replica,
  record: SignedRecord,
): { readonly waiter: SignedRecord; readonly parent: RecordId | undefined } => {
  const waiting = new Map(replica.waiting().map((each) => [each.id, each]));
  for (let waiter = record; ;) {
    const absent = linksOf(waiter).filter((id) => !replica.knowledge.has(id));
    const next = absent.map((id) => waiting.get(id)).find((each) => each !== undefined);
    if (!next) return { waiter, parent: absent[0] };
    waiter = next;
  }
};

export const waitingFinding = (node: Node, replica: Replica, record: SignedRecord): Finding => {
  const { waiter, parent } = rootOf(replica, record);
  const { author, sequence, previous, certificate = '' } = waiter;
  const topic = replica.name;
  const begin = `${labelOf(node, record)} has arrived, and waits for`;
  if (parent === undefined) {
    const reason = `${begin} the stewards' certificate ${brief(certificate)}, which this node lacks`;
    return { cause: 'waiting', reason, topic, here: `compare topic ${COUNCIL_TOPIC}` };
  }
  const isPrevious = parent === previous;
  const lacked = isPrevious ? labelOf(node, { author, sequence: sequence - 1 }) : brief(parent);
  // A sequence number can be looked up in the vectors of peers. It identifies the missing record only if this node has
  // no record of another branch with that number.
  const isUnique = isPrevious && (replica.knowledge.clock().get(author) ?? 0) < sequence - 1;
  // The author is the peer to ask, because an author stores all parents of their own record.
  const source = author === node.did ? '' : `${typedName(node, author)} `;
  const question = isUnique ? `entry ${quoted(lacked)}` : `${source}entry ${brief(parent)}`;
  return {
    cause: 'waiting',
    reason: `${begin} its ${waiter === record ? 'parent' : 'ancestor'} ${lacked}, which this node lacks`,
    topic,
    here: `compare ${question} topic ${topic}`,
  };
};

/** The sequence number that an item claims. A forged one may claim any. */
export const sequenceOf = ({ claim }: QuarantineRecord): number => Number(Object(claim).sequence);

/**
 * Why a stored entry does not count, or undefined if it counts. This works even after its item has left the quarantine.
 */
export const verdictFinding = (node: Node, id: RecordId): Finding | undefined => {
  const { record, verdict, standing } = node.judged(id);
  const { status } = verdict;
  if (status === 'accepted' && standing === 'stands') return undefined;
  const [author, frozen] = [nameIn(node, record.author), frozenKeys(node).has(record.author)];
  const item = node.quarantine.list().find((each) => each.id === id && each.proven);
  const ofItem = item && `quarantine get ${brief(item.key)}`;
  return {
    cause: status === 'pending' ? 'waiting' : 'in_quarantine',
    reason: `${labelOf(node, record)} (${brief(id)}) has arrived, but ${noteOf({ status, standing, author, frozen })}`,
    topic: record.topic,
    here: status === 'accepted' ? 'ledger conflicts' : ofItem,
  };
};

export const quarantineFinding = (node: Node, item: QuarantineRecord): Finding => {
  const { id, key, topic, author, proven, peer, detail } = item;
  const held = proven && node.verdict(id) ? verdictFinding(node, id) : undefined;
  const label = labelOf(node, { author, sequence: sequenceOf(item) });
  const sender = peer === null || peer === node.did ? 'a file' : nameIn(node, peer);
  const reason = proven
    ? `${label} (${brief(id)}) has arrived, but was refused: ${detail}`
    : `a forged or damaged copy of ${label} has come from ${sender}. It tells nothing about the real entry`;
  return held ?? { cause: 'in_quarantine', reason, topic, here: `quarantine get ${brief(key)}` };
};

/** One finding for each currency that this node has left. `topics` narrows them. */
export const leftCurrencies = (node: Node, topics?: readonly Topic[]): readonly Finding[] =>
  node
    .currencies()
    .filter(({ name, isFollowed }) => !isFollowed && (topics?.includes(ledgerTopic(name)) ?? true))
    .map(({ name, shown = name, isFounding }) => ({
      cause: 'not_subscribed',
      reason: `this node has left ${shown}, so it ${isFounding ? 'hides the' : 'neither receives nor passes on'} entries in that currency`,
      topic: ledgerTopic(name),
      here: `currencies follow ${name}`,
    }));

/** The finding for a learner's gossip layer, which only counts its waiting records and cannot list them. */
export const unlistedWaiting = (replica: Replica): readonly Finding[] => {
  const { name: topic, waitingCount } = replica;
  if (waitingCount === 0 || replica.waiting().length > 0) return [];
  const reason = `in ${topic}, the gossip of this node keeps ${counted(waitingCount, 'record', 'records')} waiting, and cannot say which`;
  return [{ cause: 'waiting', reason, topic }];
};

/** The oldest of the waiting records that `isMeant` accepts. */
export const oldestWaiting = (
  node: Node,
  replica: Replica,
  isMeant: (record: SignedRecord) => boolean,
): readonly Finding[] => {
  const record = replica.waiting().find(isMeant);
  return record ? [waitingFinding(node, replica, record)] : unlistedWaiting(replica);
};

/** The newest item of a topic in quarantine, by any author or by one. */
export const newestInQuarantine = (node: Node, topic: Topic, author?: Did): readonly Finding[] => {
  const [item, ...older] = node.quarantine
    .list()
    .filter((each) => each.topic === topic && each.author === (author ?? each.author));
  if (!item) return [];
  const newest = quarantineFinding(node, item);
  const reason = `${newest.reason}. The quarantine has ${counted(older.length, 'older item', 'older items')} too`;
  return [older.length === 0 ? newest : { ...newest, reason, here: 'quarantine list' }];
};
