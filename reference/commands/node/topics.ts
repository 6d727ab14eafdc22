/**
 * The `node` commands that list, open, close, write and read gossip topics: `topics`, `invitations`, `open`, `close`,
 * `publish` and `read`.
 */
import { Fault } from '#contracts/faults.ts';
import { RETENTION_DEFAULT, RETENTION_RECORDS_MAX } from '#contracts/topics.ts';
import { TRUST_CLASSES } from '#contracts/trust.ts';
import { openNode } from '#reference/daemon/ask.ts';
import { invitedLine } from '#reference/operations/topics/invited-line.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { NOTES_MAX, TOPIC_DAYS_MAX } from '#reference/operations/shared/limits.ts';
import { short } from '#reference/operations/shared/phrases.ts';
import { quoted, table, time } from '#reference/terminal/text.ts';
import { oneOf, wholeNumber } from '#reference/terminal/words.ts';
import { listedByCommas } from '#reference/terminal/lists.ts';
import { question, show, showJson, subcommand } from './subcommand.ts';

const DAYS = RETENTION_DEFAULT.ageMsMax / 86_400_000;

/** With this width for the readers, the table of topics fits into 80 columns. */
const READERS_WIDTH_MAX = 21;

/** Shortens a long list of readers: `alice, bob and 7 more`. */
const readers = (access: string): string => {
  if (access.length <= READERS_WIDTH_MAX) return access;
  const names = access.split(', ');
  const shorter = names
    .map((_, more) => `${names.slice(0, -more).join(', ')} and ${more} more`)
    .slice(1)
    .find((each) => each.length <= READERS_WIDTH_MAX);
  return shorter ?? `${names.length} people`;
};

/** The table of topics. The columns `waiting` and `forked` are left out if they are 0 in every row. */
export const printTopics = (held: ResultOf<'gossip.topics'>): readonly string[] => {
  const rows = held.map((each) => ({
    topic: each.opener === undefined ? each.topic : `${each.topic} by ${each.opener}`,
    for: readers(each.access),
    records: each.records,
    authors: each.authors,
    waiting: each.waiting,
    forked: each.forked.length,
    fingerprint: short(each.fingerprint),
  }));
  const columns = (
    ['topic', 'for', 'records', 'authors', 'waiting', 'forked', 'fingerprint'] as const
  ).filter(
    (column) => !['waiting', 'forked'].includes(column) || rows.some((row) => row[column] !== 0),
  );
  return table(
    columns,
    rows.map((row) => columns.map((column) => row[column])),
  );
};

const printInvitations = (invited: ResultOf<'gossip.invitations'>): readonly string[] =>
  invited.length > 0 ? invited.map(invitedLine) : ['no private topic waits for you'];

/** Lists the topics, and also the invitations to private topics. */
export const topics = subcommand({
  summary: 'lists the topics and counts their records',
  async run(home, args) {
    await using node = openNode(home);
    const held = await node.ask('gossip.topics');
    const invited = await node.ask('gossip.invitations');
    const invitations = invited.ok ? invited.value : [];
    if (held.ok && args.values.has('json')) return showJson(held, { invitations });
    const code = show(held, args, printTopics);
    if (held.ok && invitations.length > 0) show(invited, args, printInvitations);
    return code;
  },
});

export const invitations = question({
  summary: 'lists private topics that you are invited to',
  onlyRunning: true,
  method: 'gossip.invitations',
  print: printInvitations,
});

export const open = question({
  summary: 'opens a topic for members, such as garden:plans',
  usage: 'TOPIC',
  restMin: 1,
  restMax: 1,
  words: {
    for: {
      value: 'WHO,...',
      summary: 'makes it private: only you and these people publish and read',
    },
    trusted: {
      value: 'CLASS',
      summary: `admits only members of this class or a higher class: ${TRUST_CLASSES.join(', ')}`,
    },
    by: { value: 'WHO', summary: 'joins the private topic that WHO opened for you' },
    members: {
      summary: 'is for all members, even if you are invited to a private topic; undoes "public"',
    },
    public: { summary: 'lets anybody with network.json read it, even if it is open already' },
    local: { summary: 'sends its records to no peer' },
    records: {
      value: 'N',
      summary: 'keeps at most N records',
      byDefault: String(RETENTION_DEFAULT.recordsMax),
    },
    days: { value: 'N', summary: 'keeps a record for N days', byDefault: String(DAYS) },
  },
  onlyRunning: true,
  method: 'gossip.open',
  params(args) {
    const { values, rest } = args;
    const names = values.get('for');
    const allowed = names === undefined ? undefined : listedByCommas(names);
    if (allowed?.includes('')) {
      throw new Fault('usage', 'for: expected names, separated by commas');
    }
    const limit = (word: string, max: number): number | undefined =>
      values.has(word) ? wholeNumber(args, word, max, [1, max]) : undefined;
    return {
      topic: rest[0]!,
      allowed,
      minTrust: oneOf(args, 'trusted', TRUST_CLASSES),
      by: values.get('by'),
      members: values.has('members'),
      public: values.has('public'),
      scope: values.has('local') ? 'local' : 'network',
      records: limit('records', RETENTION_RECORDS_MAX),
      days: limit('days', TOPIC_DAYS_MAX),
    };
  },
  print: ({ topic, access, scope, opener, by, unadmitted = [], needsRestart }) => [
    `${topic} is open here, for: ${scope === 'local' ? 'this node only' : access}`,
    ...(access === 'public' && opener === undefined
      ? [
          `Anybody with network.json can read all its notes here. To undo that: npm run node open ${topic} members`,
        ]
      : []),
    ...(needsRestart ? ['The new limits apply from the next start of this node.'] : []),
    ...unadmitted.map(
      (name) => `${name} is no member, and reads nothing until the stewards admit that key.`,
    ),
    ...(by === undefined
      ? []
      : [
          `opened by ${opener}; each other reader types: npm run node open ${topic} by ${quoted(by)}`,
        ]),
  ],
});

export const close = question({
  summary: 'closes a topic on this node',
  usage: 'TOPIC',
  restMin: 1,
  restMax: 1,
  onlyRunning: true,
  method: 'gossip.close',
  params: ({ rest: [topic = ''] }) => ({ topic }),
  print: ({ closed }) => [`${closed} is closed here`],
});

export const publish = question({
  summary: 'publishes a text in a topic that you opened',
  usage: 'TOPIC TEXT',
  restMin: 2,
  restMax: 2,
  onlyRunning: true,
  method: 'gossip.publish',
  params: ({ rest: [topic = '', text = ''] }) => ({ topic, text }),
  print: ({ topic, id }) => [`published in ${topic}: record ${short(id)}`],
});

export const read = question({
  summary: 'lists the texts of a topic, in causal order',
  usage: 'TOPIC',
  restMin: 1,
  restMax: 1,
  words: {
    limit: { value: 'N', summary: 'lists only the last N texts', byDefault: String(NOTES_MAX) },
  },
  onlyRunning: true,
  method: 'gossip.said',
  params: (args) => ({
    topic: args.rest[0]!,
    limit: wholeNumber(args, 'limit', NOTES_MAX, [1, NOTES_MAX]),
  }),
  print: ({ said }) =>
    said.length > 0
      ? table(
          ['time (UTC)', 'author', 'number', 'text'],
          said.map(({ timestamp, author, sequence, text }) => [
            time(timestamp),
            author,
            sequence,
            text,
          ]),
        )
      : ['this node has no record of this topic'],
});
