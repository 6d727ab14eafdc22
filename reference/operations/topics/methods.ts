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
  RETENTION_DEFAULT,
  RETENTION_RECORDS_MAX,
  TOPIC_SCOPES,
  type TopicAccess,
  type TopicOpenStatus,
} from '#contracts/topics.ts';
import { TRUST_CLASSES } from '#contracts/trust.ts';
import { quoted } from '#reference/terminal/text.ts';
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
import { nameOf } from '../shared/people.ts';

/** The most people that a request can name for a private topic. */
const ALLOWED_MAX = 1_024;

const DAY_MS = 86_400_000;
/** One answer lists at most this many ids. To get all ids of a ledger, export it. */
const HEADS_SHOWN_MAX = 64;

const EXPECTED = 'expected a topic, such as garden:plans';
export const topicName = z.string().min(1, EXPECTED).max(128, EXPECTED);
const ofTopic = z.strictObject({ topic: topicName });
type OfTopic = z.infer<typeof ofTopic>;

/** A rule as people write it: `public`, `alice, bob`, `trusted as Partner`. */
const accessText = (node: Node, access: TopicAccess): string => {
  switch (access.access) {
    case 'Public':
      return 'public';
    case 'Private':
      return access.allowed.map((did) => nameOf(did, node.network.genesis)).join(', ');
    case 'TrustGated':
      return `trusted as ${access.minTrust}`;
  }
};

const view = (node: Node, topic: TopicView) => {
  const { access, scope, retention, opener, ...rest } = topic;
  return {
    ...rest,
    access: accessText(node, access),
    scope,
    retention: retention === undefined ? null : { ...retention },
    ...(opener && { opener: nameOf(opener, node.network.genesis), outdated: [] as string[] }),
  };
};

/** The commands that accept this node's invitations to a topic of this name, one for each member who has opened one. */
const offersOf = (node: Node, name: Topic): string =>
  node
    .invitations()
    .filter((each) => each.name === name)
    .map(({ opener }) => `"open ${name} by ${quoted(nameOf(opener, node.network.genesis))}"`)
    .join(' or ');

/** Why a topic was not opened, and what to type in its place. */
const notOpened = (
  node: Node,
  { topic: name, by }: { readonly topic: Topic; readonly by?: string | undefined },
  refusal: Refused<TopicOpenStatus>,
): Refused<TopicOpenStatus> => {
  const offers = offersOf(node, name);
  switch (refusal.status) {
    case 'topic_ambiguous':
      return refused(refusal.status, `${refusal.reason}: type ${offers}, or "open ${name} public"`);
    case 'topic_exists':
      return offers === ''
        ? refusal
        : refused(refusal.status, `${refusal.reason}. For the private topic, type ${offers}`);
    case 'invitation_unknown':
      return refused(
        refusal.status,
        `${by} has not opened ${name} for you, or no reader of it is linked. "npm run node invitations" shows what waits for you`,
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
  public: z.boolean().default(false),
  scope: z.enum(TOPIC_SCOPES).default('network'),
  records: z.int().min(1).max(RETENTION_RECORDS_MAX).default(RETENTION_DEFAULT.recordsMax),
  days: z
    .int()
    .min(1)
    .max(TOPIC_DAYS_MAX)
    .default(RETENTION_DEFAULT.ageMsMax / DAY_MS),
});

const open = async (node: Node, asked: z.infer<typeof wish>) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  const { allowed, minTrust, scope, records, days, by } = asked;
  if (allowed !== undefined && minTrust !== undefined) {
    return refused('params_invalid', 'a topic has a list of readers or a lowest class, not both');
  }
  const isByRule = allowed !== undefined || minTrust !== undefined || scope === 'local';
  if (by !== undefined && (isByRule || asked.public)) {
    return refused('params_invalid', `only ${by} decides who reads the topic of ${by}`);
  }
  if (asked.public && isByRule) {
    return refused(
      'params_invalid',
      'a public topic is for everybody: type "public" without "for", "trusted" and "local"',
    );
  }
  const opener = by === undefined ? undefined : who(node, by);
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
  const retention = { recordsMax: records, ageMsMax: days * DAY_MS };
  const whose = asked.public ? 'everybody' : opener?.value;
  const outcome = node.open({ topic: asked.topic, access, scope, retention }, whose);
  if (!outcome.ok) return notOpened(node, asked, outcome);
  const found = node.topics().find((each) => each.topic === asked.topic);
  const opened = ok({
    topic: asked.topic,
    access: accessText(node, found?.access ?? access),
    scope,
    ...(found?.opener && { opener: nameOf(found.opener, node.network.genesis) }),
  });
  return kept(node, opened, `${asked.topic} is open`);
};

export const unknownTopic = (node: Node, name: Topic): Refused<'topic_unknown'> =>
  refused(
    'topic_unknown',
    `${name} is not open here: type ${offersOf(node, name) || `"open ${name}"`}`,
  );

const close = async (node: Node, asked: OfTopic) => {
  const refusal = notRunning(node);
  if (refusal) return refusal;
  if (node.close(asked.topic)) {
    return kept(node, ok({ closed: asked.topic }), `${asked.topic} is closed`);
  }
  return node.topics().some((each) => each.topic === asked.topic)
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
  const known = node.topics().find((each) => each.topic === asked.topic);
  if (!known) return unknownTopic(node, asked.topic);
  if (known.retention === undefined) {
    const command = asked.topic === COUNCIL_TOPIC ? 'council status' : 'history';
    return refused('topic_reserved', `${asked.topic} has no notes: type "npm run node ${command}"`);
  }
  const records = node.said(asked.topic).slice(-asked.limit);
  return ok({ topic: asked.topic, said: records.map((record) => saying(node, record)) });
};

const heads = (node: Node, asked: OfTopic) => {
  if (!node.topics().some((each) => each.topic === asked.topic))
    return unknownTopic(node, asked.topic);
  const ids = node.knowledge(asked.topic).heads();
  return ok({ topic: asked.topic, count: ids.length, heads: ids.slice(0, HEADS_SHOWN_MAX) });
};

/** The digest that the node would send for a topic at this moment. */
const digest = (node: Node, asked: OfTopic) => {
  const found = node.topics().find((each) => each.topic === asked.topic);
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
