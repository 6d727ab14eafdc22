/** The page on settings and limits agrees with the code. */
import { afterAll, expect, it } from 'vitest';
import { readSettings, settingsSchema } from '#reference/config.ts';
import { COUNCIL_GRANTS_MAX, HEADS_MAX, NAMES_MAX, STEWARDS_MAX } from '#contracts/certificates.ts';
import { CONTENT_BYTES_MAX, DEPTH_MAX } from '#contracts/content.ts';
import { CANDIDATES_MAX } from '#contracts/discovery.ts';
import { FRAME_BYTES_MAX } from '#contracts/frames.ts';
import { AMOUNT_MAX, PENDING_MAX } from '#contracts/ledger.ts';
import { BATCH_MAX, TOPICS_MAX } from '#contracts/messages.ts';
import {
  DIALS_PER_MINUTE_MAX,
  FORGOTTEN_MAX,
  MEMBER_ADDRESSES_MAX,
} from '#contracts/peer-exchange.ts';
import { LINES_MAX, MEMO_BYTES_MAX, PARENTS_MAX, RECORD_BYTES_MAX } from '#contracts/records.ts';
import {
  QUARANTINE_BYTES_MAX,
  QUARANTINE_ITEMS_MAX,
  QUARANTINE_SHARES,
  QUARANTINE_TTL_MS,
} from '#contracts/quarantine.ts';
import { SNAPSHOT_BYTES_MAX, SNAPSHOT_MEMBERS_MAX } from '#contracts/snapshot.ts';
import {
  INVITATIONS_BY_ONE_MAX,
  INVITATIONS_MAX,
  READER_LISTS_MAX,
  READERS_MAX,
  RETENTION_RECORDS_MAX,
  TOPICS_OPEN_MAX,
  TOPICS_OPENED_PER_HOUR_MAX,
} from '#contracts/topics.ts';
import { END_MS_MAX } from '#reference/daemon/daemon.ts';
import { ADDRESSES_MAX } from '#reference/daemon/home/start-file.ts';
import { INVITATION_ADDRESSES_MAX } from '#reference/daemon/joining/invitation.ts';
import { CHANGE_MS_MAX, CHANGES_WAITING_MAX } from '#reference/daemon/serving/changes.ts';
import { BODY_BYTES_MAX } from '#reference/daemon/serving/control.ts';
import { BATCH_REQUESTS_MAX } from '#reference/daemon/serving/json-rpc.ts';
import {
  EVENT_BYTES_KEPT_MAX,
  EVENTS_KEPT_MAX,
  STREAMS_MAX,
} from '#reference/daemon/serving/stream.ts';
import {
  EVENT_BYTES_WAITING_MAX,
  EVENT_MS_MAX,
  EVENTS_WAITING_MAX,
} from '#reference/daemon/serving/watcher.ts';
import { RECORDS_MAX } from '#reference/host/mdns/record-cache.ts';
import { RATIO_MAX } from '#reference/layers/frames/packing.ts';
import {
  CONTROL_MESSAGES_MAX,
  CONTROL_MESSAGE_SPACING_MS,
  MALFORMED_MESSAGE_SPACING_MS,
  MALFORMED_MESSAGES_MAX,
} from '#reference/node/peers/session.ts';
import {
  FOREIGN_REPORT_SPACING_MS,
  FOREIGN_REPORTS_MAX,
  FOREIGNERS_MAX,
} from '#reference/node/peers/foreigners.ts';
import { BASES_MAX, DELTA_SPACING_MS, DELTAS_MAX } from '#reference/node/peers/deltas.ts';
import { LABEL_VALUES_MAX, SPANS_MAX } from '#reference/host/telemetry/metric-store.ts';
import { LINES_MAX as LOG_LINES_MAX, SPAN_MS } from '#reference/host/log-rate.ts';
import { PEERS_NAMED_MAX } from '#reference/node/operator/gauges.ts';
import { ANNOUNCE_WINDOW_MS } from '#reference/node/peers/announce-batcher.ts';
import { QUIC_SETTINGS } from '#reference/host/transport/quic/settings.ts';
import { CONDUCTS_MAX, STATEMENTS_PER_AUTHOR_MAX, STRANGERS_MAX } from '#contracts/trust.ts';
import {
  SUBSCRIPTION_MESSAGES_MAX,
  SUBSCRIPTION_MESSAGE_SPACING_MS,
} from '#reference/node/peers/rates.ts';
import { WEBTRANSPORT_SETTINGS } from '#reference/host/transport/webtransport/settings.ts';
import { WANTS_MAX } from '#reference/layers/gossip/want-list.ts';
import { NOTE_BYTES_MAX } from '#contracts/bodies.ts';
import type { Did } from '#contracts/identifiers.ts';
import { REQUESTS_MAX } from '#contracts/joining.ts';
import { ATTESTATION_DAYS_MAX } from '#contracts/node.ts';
import { CURRENCIES_MAX } from '#reference/layers/council/currencies.ts';
import { NOTICE_HEADS_MAX } from '#reference/layers/council/notices.ts';
import { createPeers } from '#reference/layers/gossip/peers.ts';
import { CURRENCY_LENGTH_MAX } from '#reference/layers/shared/names/currency.ts';
import {
  FEED_STEPS_MAX,
  HISTORY_ROWS_MAX,
  LIST_PAYMENTS_MAX,
  NOTES_MAX,
  TOPIC_DAYS_MAX,
} from '#reference/operations/shared/limits.ts';
import { TRUSTED_ROWS_MAX } from '#reference/operations/trust/methods.ts';
import { cleanUp, inProcess, temporary } from '#test/support/command.ts';
import { readAlerts } from '#test/support/registry.ts';
import { textOf } from '#test/support/text.ts';
import { code, codesIn, hasTables, pageOf, type Row, sectionOf, table } from './page.ts';

const PAGE = 'settings-and-limits';

afterAll(cleanUp);

/** Formats a number with spaces between the thousands: `10 000`. */
const count = (value: number | bigint): string =>
  value.toLocaleString('en-US').replaceAll(',', ' ');

/** Formats a value in the largest unit that divides it, so that nothing is rounded. */
const inUnits =
  (units: readonly (readonly [size: number, name: string])[]) =>
  (value: number): string => {
    const [size, name] = units.find(([each]) => value % each === 0)!;
    return `${count(value / size)} ${name}`;
  };
const bytes = inUnits([
  [2 ** 20, 'MiB'],
  [2 ** 10, 'KiB'],
  [1, 'bytes'],
]);
const DAY_MS = 86_400_000;
const time = inUnits([
  [DAY_MS, 'days'],
  [60_000, 'min'],
  [1_000, 's'],
  [1, 'ms'],
]);
const rate = (burst: number, spacingMs: number): string =>
  `${burst} at once, then one in ${time(spacingMs)}`;

/** A number that its module does not export. */
const constantIn = (file: string, name: string): number => {
  const digits = new RegExp(`const ${name} = ([\\d_]+);`).exec(textOf(`reference/${file}`))?.[1];
  if (digits === undefined) throw new Error(`${file} has no number ${name}`);
  return Number(digits.replaceAll('_', ''));
};

interface Described {
  readonly min: number;
  readonly max: number;
  readonly reason: string;
  readonly tooLow?: string;
  readonly tooHigh?: string;
}

const defaults = readSettings();

const lowered = (sentence: string): string => sentence[0]!.toLowerCase() + sentence.slice(1);

const settingItem = (name: string): string => {
  const schema = settingsSchema.shape[name as keyof typeof settingsSchema.shape];
  const { min, max, reason, tooLow, tooHigh } = schema.meta() as unknown as Described;
  const effects =
    tooLow && tooHigh ? ` Too low: ${lowered(tooLow)} Too high: ${lowered(tooHigh)}` : '';
  return `- **${code(name)}** (default ${schema.parse(undefined)}, from ${min} to ${max}): ${reason}${effects}`;
};

const settings =
  (...groups: readonly object[]) =>
  (): string =>
    groups
      .flatMap((group) => Object.keys(group))
      .map(settingItem)
      .join('\n');

const limits = (rows: readonly Row[]) => (): string =>
  table(['what', 'at most', 'beyond that'], rows);

const TABLE = 'terminal/read-table.ts';
const OLDEST = 'The oldest is dropped.';

const TABLES = {
  'settings of gossip': settings(defaults.gossip),
  'settings of links': settings(defaults.session, defaults.peering),
  'settings of stewards': settings(defaults.council),

  payments: limits([
    ['an amount, in minor units', count(AMOUNT_MAX), '`amount_malformed`, `overflow`'],
    ['a memo or reason', bytes(MEMO_BYTES_MAX), '`params_invalid`, `malformed`'],
    ['lines of an entry or ruling', count(LINES_MAX), '`malformed`'],
    ['payments in a list', count(LIST_PAYMENTS_MAX), 'Nothing is paid.'],
    [
      'a CSV table',
      `${bytes(constantIn(TABLE, 'BYTES_MAX'))}, ${count(constantIn(TABLE, 'ROWS_MAX'))} lines, ${count(constantIn(TABLE, 'COLUMNS_MAX'))} columns`,
      'refused',
    ],
    ['a page of `history`', `${count(HISTORY_ROWS_MAX)} entries`, 'another page'],
    [
      'a page of `ledger.feed`',
      `${count(FEED_STEPS_MAX)} records, counting all accounts`,
      'another page',
    ],
    ['waiting entries of a ledger', count(PENDING_MAX), OLDEST],
  ]),

  members: limits([
    [
      '`network.json`',
      bytes(CONTENT_BYTES_MAX),
      '[Add members later](cooperative.md#the-members).',
    ],
    ['currencies', count(CURRENCIES_MAX), '`decision_invalid`'],
    ["a currency's name", `${CURRENCY_LENGTH_MAX} characters`, 'refused'],
    ['stewards', count(STEWARDS_MAX), 'refused'],
    ['members in a grant', count(COUNCIL_GRANTS_MAX), '`params_invalid`'],
    ['requests to join', count(REQUESTS_MAX), 'An earlier one is dropped.'],
    ['remembered addresses', count(ADDRESSES_MAX), 'The oldest is dropped.'],
    ['addresses in an invitation', count(INVITATION_ADDRESSES_MAX), 'refused'],
    ['new names in a certificate', `${NAMES_MAX}, fewer if long`, 'further certificates'],
    [
      'chains in a checkpoint',
      `${HEADS_MAX}; ${NOTICE_HEADS_MAX} in an added currency`,
      'further checkpoints',
    ],
  ]),

  topics: limits([
    ['open topics', count(TOPICS_OPEN_MAX), '`topics_full`'],
    ['topics opened in an hour', count(TOPICS_OPENED_PER_HOUR_MAX), '`topics_too_often`'],
    ['a note', bytes(NOTE_BYTES_MAX), '`params_invalid`'],
    [
      "a topic's retention",
      `${count(RETENTION_RECORDS_MAX)} records, ${time(TOPIC_DAYS_MAX * DAY_MS)}`,
      'refused',
    ],
    ['notes that `read` shows', count(NOTES_MAX), 'only the newest'],
    ['readers of a private topic', count(READERS_MAX), '`readers_too_many`'],
    ['reader lists of that topic', count(READER_LISTS_MAX), 'ignored'],
    [
      'waiting invitations',
      `${INVITATIONS_MAX}; ${INVITATIONS_BY_ONE_MAX} from one member`,
      "ignored, but a trusted peer's invitation can replace a stranger's",
    ],
    ['life of a statement of trust', time(ATTESTATION_DAYS_MAX * DAY_MS), 'refused'],
    ['statements by one author', count(STATEMENTS_PER_AUTHOR_MAX), OLDEST],
    ['untrusted authors of statements', count(STRANGERS_MAX), OLDEST],
    ['peers with imperfect conduct', count(CONDUCTS_MAX), OLDEST],
    ['rows of `trust`', count(TRUSTED_ROWS_MAX), 'not shown'],
  ]),

  storage: limits([
    [
      'the quarantine',
      `${count(QUARANTINE_ITEMS_MAX)} items, ${bytes(QUARANTINE_BYTES_MAX)}, ${time(QUARANTINE_TTL_MS)}`,
      OLDEST,
    ],
    [
      "one author's or peer's quarantine share",
      `1/${QUARANTINE_SHARES}`,
      'Their oldest is dropped.',
    ],
    [
      'a snapshot',
      `${bytes(SNAPSHOT_BYTES_MAX)}, ${count(SNAPSHOT_MEMBERS_MAX)} elements in a list`,
      'Saving fails; a larger file is `damaged`.',
    ],
    ['a shutdown', time(END_MS_MAX), 'The process ends with exit code 1.'],
  ]),

  messages: limits([
    ['a JSON value', `${bytes(CONTENT_BYTES_MAX)}, ${DEPTH_MAX} levels`, '`too_large`, `too_deep`'],
    ['a record', `${bytes(RECORD_BYTES_MAX)}, ${PARENTS_MAX} parents`, '`malformed`'],
    ["a frame's body", bytes(FRAME_BYTES_MAX), '`frame_too_large`'],
    ['a body after decompression', `${RATIO_MAX} times its compressed size`, '`message_malformed`'],
    [
      'a list in a message',
      `${BATCH_MAX} records or ids, ${TOPICS_MAX} topics`,
      '`message_malformed`',
    ],
    ['requested records of a topic', count(WANTS_MAX), 'A later digest finds the rest.'],
  ]),

  peers: limits([
    [
      'announcements to a peer about a topic',
      `one in ${time(ANNOUNCE_WINDOW_MS)}`,
      "Records are batched, to stay within the peer's rate limit.",
    ],
    [
      'subscription messages of a peer',
      rate(SUBSCRIPTION_MESSAGES_MAX, SUBSCRIPTION_MESSAGE_SPACING_MS),
      '`rate_exceeded`',
    ],
    [
      'Hellos, proofs, pings and pongs',
      rate(CONTROL_MESSAGES_MAX, CONTROL_MESSAGE_SPACING_MS),
      '`session_too_often`',
    ],
    ['deltas', rate(DELTAS_MAX, DELTA_SPACING_MS), '`session_too_often`'],
    ['bases of deltas on a link', `${BASES_MAX} in each of ${TOPICS_MAX} topics`, OLDEST],
    [
      'malformed frames',
      rate(MALFORMED_MESSAGES_MAX, MALFORMED_MESSAGE_SPACING_MS),
      'The link ends.',
    ],
    ['peers from mDNS', count(CANDIDATES_MAX), 'ignored'],
    [
      'addresses that mDNS refreshes',
      count(RECORDS_MAX),
      'The rest expire unless announced again.',
    ],
    ['learned addresses of a member', count(MEMBER_ADDRESSES_MAX), 'ignored'],
    ['dials of learned addresses', `${DIALS_PER_MINUTE_MAX} in a minute`, 'They wait.'],
    ['addresses blocked by `forget`', count(FORGOTTEN_MAX), OLDEST],
    ['known nodes of other networks', count(FOREIGNERS_MAX), OLDEST],
    ['`foreign` events', rate(FOREIGN_REPORTS_MAX, FOREIGN_REPORT_SPACING_MS), 'reported later'],
  ]),

  transports: limits([
    ['QUIC: concurrent handshakes of one IP address', '16', 'The dialler tries again.'],
    ['QUIC: unread bytes of a link', bytes(QUIC_SETTINGS.unreadBytesMax), 'The peer waits.'],
    ['QUIC: unsent bytes', bytes(QUIC_SETTINGS.unsentBytesMax), 'queued, up to `queuedBytesMax`'],
    ['WebTransport: concurrent handshakes', count(WEBTRANSPORT_SETTINGS.handshakesMax), 'closed'],
    ['WebTransport: bytes in transit', bytes(WEBTRANSPORT_SETTINGS.windowBytes), 'The peer waits.'],
    [
      'WebTransport: bytes before the first read',
      bytes(WEBTRANSPORT_SETTINGS.unreadBytesMax),
      '`overflow`',
    ],
  ]),

  'control server': limits([
    ['connections', count(constantIn('daemon/serving/guard.ts', 'CONNECTIONS_MAX')), 'closed'],
    ["a request's body", bytes(BODY_BYTES_MAX), 'HTTP 413'],
    ['requests in a batch', count(BATCH_REQUESTS_MAX), 'All are refused.'],
    ['queued requests that change something', count(CHANGES_WAITING_MAX), '`busy`'],
    ['time for such a request', time(CHANGE_MS_MAX), '`deadline_exceeded`'],
    ['watchers of events', count(STREAMS_MAX), 'HTTP 503'],
    [
      'events kept for a reconnection',
      `${count(EVENTS_KEPT_MAX)}, or ${bytes(EVENT_BYTES_KEPT_MAX)}`,
      'the event `missed`',
    ],
    [
      'events that wait for a watcher',
      `${count(EVENTS_WAITING_MAX)}, or ${bytes(EVENT_BYTES_WAITING_MAX)}`,
      'the event `overflow`',
    ],
    ['time to send one event', time(EVENT_MS_MAX), 'The stream ends.'],
    ["values of a metric's label", count(LABEL_VALUES_MAX), 'added up as `other`'],
    ['peers in a metric', count(PEERS_NAMED_MAX), "The label `other` shows the rest's minimum."],
    ['spans of one name', count(SPANS_MAX), OLDEST],
    ['log lines of one event', `${LOG_LINES_MAX} in ${time(SPAN_MS)}`, 'counted in `leftOut`'],
  ]),
};

hasTables(PAGE, TABLES);

it('has every setting', () => {
  const rows = [...pageOf(PAGE).matchAll(/^- \*\*`(\w+)`/gm)].map(([, name = '']) => name);
  expect(rows.sort()).toEqual(Object.keys(settingsSchema.shape).sort());
});

it('names no setting that is not there', () => {
  const named = codesIn(sectionOf(PAGE, 'Settings')).flatMap(
    (text) => text.match(/\b[a-z]+[A-Z]\w+/g) ?? [],
  );
  const others = new Set(named.filter((name) => !Object.hasOwn(settingsSchema.shape, name)));
  expect([...others]).toEqual(['startNode']);
});

/** The examples of `start` in a section: their words, and the line below. */
const examplesIn = (text: string) =>
  [...text.matchAll(/^ {4}\$ npm run node start data \S+ (.+)\n(?: {4}(?!\$)(.+))?/gm)].map(
    ([, words = '', answer]) => ({ words: words.split(' '), answer }),
  );

it('shows settings that a node takes, and what it answers to others', async () => {
  const examples = examplesIn(pageOf(PAGE));
  expect(examples.map(({ answer }) => answer !== undefined)).toEqual([false, true]);
  for (const { words, answer } of examples) {
    if (answer === undefined) {
      const pairs = words.flatMap((word, at) => (at % 2 === 0 ? [[word, words[at + 1]!]] : []));
      expect(() => readSettings(Object.fromEntries(pairs))).not.toThrow();
    } else {
      const { code: exit, err } = await inProcess('start', 'data', temporary(), ...words);
      expect([exit, err.trim()]).toEqual([64, answer]);
    }
  }
});

it('has the two rules that a node checks', () => {
  const section = sectionOf(PAGE, 'Settings that depend on each other');
  expect(section).toContain('    digestJitterMs < digestIntervalMs <= digestIntervalMsMax\n');
  const read =
    (digestJitterMs: number, digestIntervalMs: number, digestIntervalMsMax: number) => () =>
      readSettings({ digestJitterMs, digestIntervalMs, digestIntervalMsMax });
  expect(read(499, 500, 500)).not.toThrow();
  expect(read(500, 500, 500)).toThrow('must be below');
  expect(read(499, 500, 499)).toThrow('must not be above');
  // The page says that the node checks none of these.
  const unchecked = {
    helloRetryMs: 9_000,
    redialMsMin: 9_000,
    digestSpacingMs: 60_000,
    pingMissesMax: 1,
  };
  expect(() => readSettings(unchecked)).not.toThrow();
});

it('has the numbers of the rules that a node does not check', () => {
  const section = sectionOf(PAGE, 'Settings that depend on each other').replaceAll(/\s+/g, ' ');
  const { pingIntervalMs, pingMissesMax, frameTimeoutMs } = defaults.session;
  expect(section).toContain(`by default ${time(pingIntervalMs * pingMissesMax)}`);
  expect(section).toContain(
    `${bytes(FRAME_BYTES_MAX)}. With the default, that needs about ${Math.round(FRAME_BYTES_MAX / frameTimeoutMs)} kB/s`,
  );
  const stalled = readAlerts().find(({ alert }) => alert === 'DigestEmissionStalled');
  expect(section).toContain(`below ${/\[(\d+)m\]/.exec(stalled!.expr)![1]} minutes`);
});

it('is right that a peer refuses digests that come faster than its own spacing', () => {
  const { incomingDigests } = createPeers(defaults.gossip).of('did:key:z' as Did);
  const halfMs = defaults.gossip.digestSpacingMs / 2;
  expect(Array.from({ length: 10 }, (_, at) => incomingDigests.take(at * halfMs))).toContain(false);
});
