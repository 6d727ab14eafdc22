/** Records that have reached this node and are stuck here: they wait, are in quarantine, or are hidden. */
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { QuarantineRecord } from '#contracts/quarantine.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import type { Replica } from '#contracts/replicas.ts';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { frozenKeys } from '../credit/forks.ts';
import { brief, noteOf } from '../phrases.ts';
import { labelOf, nameIn, typedName, type Finding } from './findings.ts';

/** The waiting record at the bottom of those for which `record` waits, and the parent that it lacks, if any. */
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
  const lacked =
    parent === previous ? labelOf(node, { author, sequence: sequence - 1 }) : brief(parent);
  // An author holds all the records that she names.
  const source = author === node.did ? '' : ` ${typedName(node, author)}`;
  return {
    cause: 'waiting',
    reason: `${begin} its ${waiter === record ? 'parent' : 'ancestor'} ${lacked}, which this node lacks`,
    topic,
    here: `compare${source} entry ${brief(parent)} topic ${topic}`,
  };
};

/** The sequence number that an item claims. A forged one may claim any. */
export const sequenceOf = ({ claim }: QuarantineRecord): number => Number(Object(claim).sequence);

/** Why a held entry does not count; undefined if it counts. That holds also after its item has left quarantine. */
export const verdictFinding = (node: Node, id: RecordId): Finding | undefined => {
  const { record, verdict, standing } = node.judged(id);
  const { status } = verdict;
  if (status === 'accepted' && standing === 'stands') return undefined;
  const [author, frozen] = [nameIn(node, record.author), frozenKeys(node).has(record.author)];
  const item = node.quarantine.list().find((each) => each.id === id && each.proven);
  const ofItem = item && `quarantine get ${brief(item.key)}`;
  return {
    cause: status === 'pending' ? 'waiting' : 'in_quarantine',
    reason: `${labelOf(node, record)} has arrived, but ${noteOf({ status, standing, author, frozen })}`,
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
    ? `${label} has arrived, but was refused: ${detail}`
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
      reason: `this node has left ${shown}, so it ${isFounding ? 'hides the' : 'receives no'} entries in that currency`,
      topic: ledgerTopic(name),
      here: `currencies follow ${name}`,
    }));

/** The oldest waiting record of a topic and its newest item in quarantine. `author` narrows them. */
export const stuckIn = (node: Node, replica: Replica, author?: Did): readonly Finding[] => {
  const isMeant = (each: { readonly author: Did }): boolean =>
    each.author === (author ?? each.author);
  const waiter = replica.waiting().find(isMeant);
  const [item, ...older] = node.quarantine
    .list()
    .filter((each) => each.topic === replica.name && isMeant(each));
  const newest = item && quarantineFinding(node, item);
  const more = newest && {
    ...newest,
    reason: `${newest.reason}. Older items in quarantine: ${older.length}`,
    here: 'quarantine list',
  };
  return [waiter && waitingFinding(node, replica, waiter), older.length > 0 ? more : newest].filter(
    (finding) => finding !== undefined,
  );
};
