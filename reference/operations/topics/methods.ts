/**
 * The `gossip.*` methods of a node. They report on the records of each topic, and open, close, read and publish in
 * topics that are not ledgers.
 */
import * as z from 'zod';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { messageOf } from '#contracts/faults.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import { CLOCK_COMPONENTS_MAX } from '#contracts/messages.ts';
import type { Node, TopicView } from '#contracts/node.ts';
import { refused, type Accepted, type Refused } from '#contracts/outcome.ts';
import { NOTE_BYTES_MAX, type NoteBody, type SignedRecord } from '#contracts/records.ts';
import {
  isReserved,
  RETENTION_DEFAULT,
  RETENTION_RECORDS_MAX,
  TOPIC_SCOPES,
  type TopicAccess,
  type TopicOpenStatus,
  type TopicPolicy,
} from '#contracts/topics.ts';
import { TRUST_CLASSES } from '#contracts/trust.ts';
import { quoted } from '#reference/terminal/text.ts';
import { knownTo } from '../shared/accounts.ts';
import { NOTES_MAX, TOPIC_DAYS_MAX } from '../shared/limits.ts';
import {
  people,
  peopleIn,
  change,
  method,
  none,
  notRunning,
  ok,
  person,
  who,
  type MethodAnswer,
} from '../shared/method.ts';
import { nameOf, personNamed } from '../shared/people.ts';

/** The most people that a request can name for a private topic. */
const ALLOWED_MAX = 1_024;

const DAY_MS = 86_400_000;
/** One answer lists at most this many ids. To get all ids of a ledger, export it. */
const HEADS_SHOWN_MAX = 64;

const TRY_AGAIN = 'Try again when "npm run node invitations" shows the topic';

const EXPECTED = 'expected a topic, such as garden:plans';
export const topicName = z.string().min(1, EXPECTED).max(128, EXPECTED);
const ofTopic = z.strictObject({ topic: topicName });
type OfTopic = z.infer<typeof ofTopic>;

/** Who reads a topic, as people write it: `members`, `public`, `alice, bob`, `trusted as Partner`, `this node`. */
const accessText = (node: Node, { access, isPublic, scope }: TopicPolicy): string => {
  if (scope === 'local') return 'this node';
  switch (access.access) {
    case 'Public':
      return isPublic ? 'public' : 'members';
    case 'Private':
      return access.allowed.map((did) => nameOf(did, node.network.genesis)).join(', ');
    case 'TrustGated':
      return `trusted as ${access.minTrust}`;
  }
};

const view = (node: Node, topic: TopicView) => {
  const { access: _, isPublic: __, scope, retention, opener, ...rest } = topic;
  return {
    ...rest,
    access: accessText(node, topic),
    scope,
    retention: retention === undefined ? null : { ...retention },
    ...(opener && { opener: nameOf(opener, node.network.genesis), outdated: [] as string[] }),
  };
};

/** The topic in which this node publishes under a name, if the name is open. */
const openUnder = (node: Node, name: Topic): TopicView | undefined =>
  node.topics().find((each) => each.topic === name);

/** Whether a topic is for all members or for the public. */
const isForAll = (topic: TopicView): boolean =>
  topic.scope === 'network' && topic.opener === undefined;

/** The command that opens a topic for all members or the public, as `isPublic` says, and accepts no invitation. */
const openForAll = ({ topic, isPublic }: Pick<TopicPolicy, 'topic' | 'isPublic'>): string =>
  `"open ${topic} ${isPublic ? 'public' : 'members'}"`;

/** The commands that accept this node's invitations to a topic of this name, one for each member who has opened one. */
const offersOf = (node: Node, name: Topic): string =>
  node
    .invitations()
    .filter((each) => each.name === name)
    .map(({ opener }) => `"open ${name} by ${quoted(nameOf(opener, node.network.genesis))}"`)
    .join(' or ');

/** Says who reads the topic that is open under a name, and how to get another topic of that name. */
const openAlready = (node: Node, open: TopicView, asked: Wish): string => {
  const { topic: name, opener, isPublic } = open;
  const by = opener === undefined ? '' : `, by ${nameOf(opener, node.network.genesis)}`;
  const offers = offersOf(node, name);
  return [
    `${name} is open already${by}, for: ${accessText(node, open)}`,
    ...(isPublic ? [`To keep it among members, type ${openForAll({ topic: name })}`] : []),
    ...(isForAll(open) && !isByRule(asked)
      ? []
      : [`Before you open another topic of that name, type "close ${name}"`]),
    ...(offers === '' ? [] : [`For the private topic, type ${offers}`]),
  ].join('. ');
};

/** Why a topic was not opened, and what to type in its place. */
const notOpened = (
  node: Node,
  asked: Wish,
  refusal: Refused<TopicOpenStatus>,
): Refused<TopicOpenStatus> => {
  const { topic: name, by } = asked;
  const open = openUnder(node, name);
  switch (refusal.status) {
    case 'topic_ambiguous':
      return refused(
        refusal.status,
        `${refusal.reason}: type ${offersOf(node, name)}. ` +
          `For the topic of all members, type ${openForAll({ topic: name })}`,
      );
    case 'topic_exists':
      return open ? refused(refusal.status, openAlready(node, open, asked)) : refusal;
    case 'invitation_unknown':
      return refused(
        refusal.status,
        `${by} has not opened ${name} for you, or no reader of it is linked. ${TRY_AGAIN}`,
      );
    default:
      return refusal;
  }
};

/**
 * Saves a snapshot before it returns the answer, so that a restart does not undo the change. If saving fails, it
 * refuses, and `meanwhile` describes what is true until the next start.
 */
const kept = async <Value>(
  node: Node,
  answer: Accepted<Value>,
  meanwhile: string,
): Promise<MethodAnswer<Value, 'store_failed'>> => {
  if (!node.snapshots) return answer;
  return node.keep().then(
    () => answer,
    (error: unknown) =>
      refused(
        'store_failed',
        `${meanwhile}, until the next start: ${messageOf(error)}. Then "npm run node snapshot save"`,
      ),
  );
};

const wish = z.strictObject({
  topic: topicName,
  allowed: z.array(people).max(ALLOWED_MAX).optional(),
  minTrust: z.enum(TRUST_CLASSES).optional(),
  by: person.optional(),
  members: z.boolean().default(false),
  public: z.boolean().default(false),
  scope: z.enum(TOPIC_SCOPES).default('network'),
  records: z.int().min(1).max(RETENTION_RECORDS_MAX).optional(),
  days: z.int().min(1).max(TOPIC_DAYS_MAX).optional(),
});
type Wish = z.infer<typeof wish>;

/** Whether a wish chooses the readers itself: by a list, by a trust class, or as this node only. */
const isByRule = ({ allowed, minTrust, scope }: Wish): boolean =>
  allowed !== undefined || minTrust !== undefined || scope === 'local';

/** Why the words of a wish contradict each other, if they do. */
const contradictionIn = (asked: Wish): string | undefined => {
  const { allowed, minTrust, by, members } = asked;
  if (allowed !== undefined && minTrust !== undefined) {
    return 'a topic has a list of readers or a lowest class, not both';
  }
  if (by !== undefined && (isByRule(asked) || members || asked.public)) {
    return `only ${by} decides who reads the topic of ${by}`;
  }
  if (members && asked.public) return 'expected "members" or "public", got both';
  return isByRule(asked) && (members || asked.public)
    ? `type "${members ? 'members' : 'public'}" without "for", "trusted" and "local", which choose fewer readers`
    : undefined;
};

/** Finds the opener whom `by` names. This node may know an opener only from the invitation. */
const openerNamed = (node: Node, by: string): ReturnType<typeof who> => {
  const openers = node.invitations().map(({ opener }) => opener);
  const found = who(node, by, false, () => new Set([...knownTo(node), ...openers]));
  return found.ok || found.status !== 'person_unknown'
    ? found
    : refused(
        found.status,
        `${found.reason}${found.reason.endsWith('?') ? '' : '.'} ` +
          `A new member's name arrives over a link. ${TRY_AGAIN}`,
      );
};

/** The answer for a topic that was opened. `by` is what another reader types, so it is never the mere end of a DID. */
const openedView = (node: Node, topic: TopicView) => {
  const { genesis } = node.network;
  const { access, scope, opener } = topic;
  const readers = access.access === 'Private' && scope === 'network' ? access.allowed : [];
  const unadmitted = readers
    .filter((did) => node.membership(did) !== 'member')
    .map((did) => nameOf(did, genesis));
  const name = opener && nameOf(opener, genesis);
  return {
    topic: topic.topic,
    access: accessText(node, topic),
    scope,
    ...(opener &&
      name && { opener: name, by: personNamed(name, genesis) === opener ? name : opener }),
    ...(unadmitted.length > 0 && { unadmitted }),
  };
};

const openAsAsked = async (node: Node, asked: Wish) => {
  const { topic, allowed, minTrust, scope, records, days, by } = asked;
  const opener = by === undefined ? undefined : openerNamed(node, by);
  if (opener?.ok === false) return opener;
  const dids: Did[] = [];
  for (const text of peopleIn(node, allowed ?? [], ALLOWED_MAX)) {
    const found = who(node, text);
    if (!found.ok) return found;
    dids.push(found.value);
  }
  const access: TopicAccess =
    allowed !== undefined
      ? { access: 'Private', allowed: [...new Set([node.did, ...dids])].sort() }
      : minTrust !== undefined
        ? { access: 'TrustGated', minTrust }
        : { access: 'Public' };
  const whose = asked.members || asked.public ? 'everybody' : opener?.value;
  // A topic that only changes between members and the public keeps its limits.
  const before = whose === 'everybody' ? openUnder(node, topic)?.retention : undefined;
  const { recordsMax, ageMsMax } = before ?? RETENTION_DEFAULT;
  const retention = {
    recordsMax: records ?? recordsMax,
    ageMsMax: days === undefined ? ageMsMax : days * DAY_MS,
  };
  const policy: TopicPolicy = {
    topic,
    access,
    ...(asked.public && { isPublic: true }),
    scope,
    retention,
  };
  const outcome = node.open(policy, whose);
  if (!outcome.ok) return notOpened(node, asked, outcome);
  const needsRestart =
    before !== undefined &&
    (retention.recordsMax !== recordsMax || retention.ageMsMax !== ageMsMax);
  const opened = {
    ...openedView(node, openUnder(node, topic)!),
    ...(needsRestart && { needsRestart }),
  };
  return kept(node, ok(opened), `${topic} is open`);
};

/** Whether a wish that was refused as `topic_exists` asks for the private topic that is open. */
const isRepeated = (node: Node, { by, scope }: Wish, { opener }: TopicView): boolean => {
  if (by === undefined) return scope === 'network' && opener === node.did;
  const meant = openerNamed(node, by);
  return meant.ok && meant.value === opener;
};

const open = async (node: Node, asked: Wish) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  const contradiction = contradictionIn(asked);
  if (contradiction !== undefined) return refused('params_invalid', contradiction);
  const answer = await openAsAsked(node, asked);
  if (answer.ok || (asked.by === undefined && !isByRule(asked))) return answer;
  const other = openUnder(node, asked.topic);
  if (!other || other.scope === 'local' || isReserved(other.topic)) return answer;
  if (answer.status === 'topic_exists' && isRepeated(node, asked, other)) return answer;
  // The next note is probably meant for the private topic, so it must not go to the readers of this one.
  node.withhold(asked.topic);
  return { ...answer, reason: `${answer.reason}. ${withheldText(node, other)}` };
};

/** Says that a topic takes no notes after the refusal of a private one, and how the operator ends that. */
const withheldText = (node: Node, topic: TopicView): string => {
  const { by } = openedView(node, topic);
  const confirm = by === undefined ? openForAll(topic) : `"open ${topic.topic} by ${quoted(by)}"`;
  return (
    `The ${topic.topic} that is open here is for: ${accessText(node, topic)}. ` +
    `It takes no notes from you until you confirm it with ${confirm}`
  );
};

/** The refusal for a topic that is not open. It never advises the bare name, which may open it for all members. */
export const unknownTopic = (node: Node, name: Topic): Refused<'topic_unknown'> => {
  const offers = offersOf(node, name);
  const advice =
    offers ||
    `"open ${name} by WHO" if WHO has opened it for you, ` +
      `or ${openForAll({ topic: name })} to share it with all members`;
  return refused('topic_unknown', `${name} is not open here: type ${advice}`);
};

const close = async (node: Node, asked: OfTopic) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  if (node.close(asked.topic)) {
    return kept(node, ok({ closed: asked.topic }), `${asked.topic} is closed`);
  }
  return openUnder(node, asked.topic)
    ? refused('topic_reserved', `${asked.topic} stays open`)
    : refused('topic_unknown', `${asked.topic} is not open here`);
};

const note = z.strictObject({
  topic: topicName,
  text: z
    .string()
    .min(1, 'expected a text that is not empty')
    .refine((text) => Buffer.byteLength(text) <= NOTE_BYTES_MAX, `at most ${NOTE_BYTES_MAX} bytes`)
    .refine((text) => !/\p{Surrogate}/u.test(text), 'half of a surrogate pair has no UTF-8'),
});

const publish = async (node: Node, asked: z.infer<typeof note>) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  const outcome = await node.publish(asked.topic, asked.text);
  if (outcome.ok) return ok({ id: outcome.value, topic: asked.topic });
  if (outcome.status === 'topic_undecided') {
    const offers = offersOf(node, asked.topic);
    const advice = offers === '' ? 'repeat that "open"' : `type ${offers}`;
    const other = withheldText(node, openUnder(node, asked.topic)!);
    return refused(
      outcome.status,
      `you asked for a private ${asked.topic}, which is not open: ${advice}. ${other}`,
    );
  }
  return outcome.status === 'topic_unknown' ? unknownTopic(node, asked.topic) : outcome;
};

/** A record of a topic for an answer. `text` is the text of a note, or else the body as JSON. */
const saying = (node: Node, record: SignedRecord) => ({
  id: record.id,
  author: nameOf(record.author, node.network.genesis),
  sequence: record.sequence,
  timestamp: record.timestamp,
  kind: record.kind,
  text: (record.body as Partial<NoteBody>).text ?? JSON.stringify(record.body),
});

const said = (node: Node, asked: OfTopic & { readonly limit: number }) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  const known = openUnder(node, asked.topic);
  if (!known) return unknownTopic(node, asked.topic);
  if (known.retention === undefined) {
    const command = asked.topic === COUNCIL_TOPIC ? 'council status' : 'history';
    return refused('topic_reserved', `${asked.topic} has no notes: type "npm run node ${command}"`);
  }
  const records = node.said(asked.topic).slice(-asked.limit);
  return ok({ topic: asked.topic, said: records.map((record) => saying(node, record)) });
};

const heads = (node: Node, asked: OfTopic) => {
  if (!openUnder(node, asked.topic)) return unknownTopic(node, asked.topic);
  const ids = node.knowledge(asked.topic).heads();
  return ok({ topic: asked.topic, count: ids.length, heads: ids.slice(0, HEADS_SHOWN_MAX) });
};

/** The digest that the node would send for a topic at this moment. */
const digest = (node: Node, asked: OfTopic) => {
  const found = openUnder(node, asked.topic);
  if (!found) return unknownTopic(node, asked.topic);
  const components = [...node.knowledge(asked.topic).clock()];
  return ok({
    topic: found.topic,
    count: found.records,
    fingerprint: found.fingerprint,
    clock: Object.fromEntries(components.slice(0, CLOCK_COMPONENTS_MAX)),
    more: Math.max(components.length - CLOCK_COMPONENTS_MAX, 0),
  });
};

export const topicMethods = {
  'gossip.topics': method('lists the topics and counts their records', none, (node) =>
    ok(node.topics().map((each) => view(node, each))),
  ),
  'gossip.invitations': method('lists private topics that this node is invited to', none, (node) =>
    ok(
      node.invitations().map(({ name, opener, readers }) => ({
        topic: name,
        opener: nameOf(opener, node.network.genesis),
        readers: readers.map((did) => nameOf(did, node.network.genesis)),
      })),
    ),
  ),
  'gossip.open': change('opens a topic that is not a ledger', wish, open),
  'gossip.close': change('closes a topic on this node', ofTopic, close),
  'gossip.publish': change('publishes a text in a topic that you opened', note, publish),
  'gossip.said': method(
    'lists the records of an open topic, in causal order',
    z.strictObject({ topic: topicName, limit: z.int().min(1).max(NOTES_MAX).default(NOTES_MAX) }),
    said,
  ),
  'gossip.digest': method(
    'shows the digest of a topic: clock, count and fingerprint',
    ofTopic,
    digest,
  ),
  'gossip.heads': method(
    'lists the heads of a topic: records that no other record names',
    ofTopic,
    heads,
  ),
};
