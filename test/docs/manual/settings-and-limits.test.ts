/** The page on settings and limits agrees with the code. */
import { END_MS_MAX } from '#reference/operations/daemon/daemon.ts';
import { settingsSchema } from '#reference/config.ts';
import { HEADS_MAX, STEWARDS_MAX } from '#contracts/certificates.ts';
import { CONTENT_BYTES_MAX, DEPTH_MAX } from '#contracts/content.ts';
import {
  DOCUMENT_BYTES_MAX,
  FUEL_MAX,
  NODES_MAX,
  VALUE_WEIGHT_MAX,
} from '#contracts/contract-language.ts';
import { CANDIDATES_MAX } from '#contracts/discovery.ts';
import { FRAME_BYTES_MAX } from '#contracts/frames.ts';
import { AMOUNT_MAX, PENDING_MAX } from '#contracts/ledger.ts';
import {
  BATCH_MAX,
  CLOCK_COMPONENTS_MAX,
  FILTER_BITS_MAX,
  PREFIXES_MAX,
  TOPICS_MAX,
} from '#contracts/messages.ts';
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
  SHARED_NAME_MAX,
} from '#contracts/topics.ts';
import { RECORDS_MAX } from '#reference/discovery/record-cache.ts';
import { RATIO_MAX } from '#reference/frames/packing.ts';
import { CHANGE_MS_MAX, CHANGES_WAITING_MAX } from '#reference/operations/serving/changes.ts';
import { BODY_BYTES_MAX } from '#reference/operations/serving/control.ts';
import {
  SESSION_WORDS_MAX,
  SESSION_WORD_SPACING_MS,
  SLIP_SPACING_MS,
  SLIPS_MAX,
} from '#reference/node/peers/session.ts';
import { readSettings } from '#reference/config.ts';
import {
  FOREIGN_REPORT_SPACING_MS,
  FOREIGN_REPORTS_MAX,
  FOREIGNERS_MAX,
} from '#reference/node/peers/foreigners.ts';
import { strangersMaxOf } from '#reference/node/peers/peering.ts';
import { BATCH_REQUESTS_MAX } from '#reference/operations/serving/json-rpc.ts';
import {
  EVENT_BYTES_KEPT_MAX,
  EVENTS_KEPT_MAX,
  STREAMS_MAX,
} from '#reference/operations/serving/stream.ts';
import { LABEL_VALUES_MAX, SPANS_MAX } from '#reference/telemetry/book.ts';
import { LINES_MAX as LOG_LINES_MAX, SPAN_MS } from '#reference/host/log-rate.ts';
import { PEERS_NAMED_MAX } from '#reference/node/operator/observing.ts';
import { ANNOUNCE_WINDOW_MS } from '#reference/node/peers/herald.ts';
import {
  EVENT_BYTES_WAITING_MAX,
  EVENT_MS_MAX,
  EVENTS_WAITING_MAX,
} from '#reference/operations/serving/watcher.ts';
import { QUIC_SETTINGS } from '#reference/transport/quic/settings.ts';
import { CONDUCTS_MAX, STATEMENTS_PER_AUTHOR_MAX, STRANGERS_MAX } from '#contracts/trust.ts';
import {
  SUBSCRIPTION_WORDS_MAX,
  SUBSCRIPTION_WORD_SPACING_MS,
} from '#reference/node/peers/rates.ts';
import { WEBTRANSPORT_SETTINGS } from '#reference/transport/webtransport/settings.ts';
import { WANTS_MAX } from '#reference/gossip/wants.ts';
import { code, hasTables, table } from './page.ts';

const settings = (): string =>
  table(
    ['setting', 'default', 'bounds', 'what it moves'],
    Object.entries(settingsSchema.shape).map(([name, schema]) => {
      const { unit, reason, min, max } = schema.meta() as {
        readonly unit: string;
        readonly reason: string;
        readonly min: number;
        readonly max: number;
      };
      return [code(name), `${schema.parse(undefined)} ${unit}`, `${min} to ${max}`, reason];
    }),
  );

const limits = (): string =>
  table(
    ['what', 'at most', 'beyond it'],
    [
      [
        'the founding document as a file',
        `${CONTENT_BYTES_MAX} bytes`,
        'refused; [the others join later](cooperative.md#the-members)',
      ],
      ['stewards at one time', `${STEWARDS_MAX}`, 'the decision is malformed'],
      ['chains that one checkpoint moves', `${HEADS_MAX}`, 'the rest goes with the next'],
      ['a value in canonical form', `${CONTENT_BYTES_MAX} bytes`, '`too_large`'],
      ['arrays and objects within each other', String(DEPTH_MAX), '`too_deep`'],
      ['the body of a frame', `${FRAME_BYTES_MAX} bytes`, '`frame_too_large`, the link ends'],
      ['a signed record', `${RECORD_BYTES_MAX} bytes`, '`malformed`'],
      ['parents of a record', String(PARENTS_MAX), '`malformed`'],
      ['lines of an entry', String(LINES_MAX), '`malformed`'],
      ['a memo', `${MEMO_BYTES_MAX} bytes`, '`malformed`'],
      ['an amount', `${AMOUNT_MAX} minor units`, '`overflow`'],
      ['records or ids in one message', String(BATCH_MAX), '`message_malformed`'],
      ['bits of a filter', String(FILTER_BITS_MAX), '`message_malformed`'],
      ['prefixes in one comparison of ranges', String(PREFIXES_MAX), '`message_malformed`'],
      ['what a packed body inflates to', `${RATIO_MAX} times itself`, '`message_malformed`'],
      ['authors in a clock', String(CLOCK_COMPONENTS_MAX), '`message_malformed`'],
      ['topics in one subscription', String(TOPICS_MAX), '`message_malformed`'],
      [
        'characters after the colon of a shared topic',
        String(SHARED_NAME_MAX),
        '`topic_malformed`',
      ],
      ['records that a topic remembers', String(RETENTION_RECORDS_MAX), '`params_invalid`'],
      ['records pending in a ledger', String(PENDING_MAX), 'the oldest is given up'],
      ['items in quarantine', String(QUARANTINE_ITEMS_MAX), 'the oldest leaves'],
      ['their bytes in the store', String(QUARANTINE_BYTES_MAX), 'the oldest leaves'],
      [
        'the part of one author, and of one peer',
        `1/${QUARANTINE_SHARES}`,
        'the oldest of that part leaves',
      ],
      ['an item in quarantine', `${QUARANTINE_TTL_MS} ms`, 'it is not there any more'],
      [
        'announcements to a peer about a topic',
        `1 in ${ANNOUNCE_WINDOW_MS} ms`,
        'what comes more goes in one message',
      ],
      [
        'records of a topic wanted by id',
        String(WANTS_MAX),
        'not noted; a digest brings them later',
      ],
      ['readers of a private topic', String(READERS_MAX), '`readers_too_many`'],
      ['lists of its readers', String(READER_LISTS_MAX), 'passed over'],
      [
        'invitations to private topics',
        String(INVITATIONS_MAX),
        'passed over; strangers make room',
      ],
      ['such invitations by one opener', String(INVITATIONS_BY_ONE_MAX), 'passed over'],
      [
        'statements of trust by one author',
        String(STATEMENTS_PER_AUTHOR_MAX),
        'the oldest counts no more',
      ],
      [
        'authors of such whom nobody here trusts',
        String(STRANGERS_MAX),
        'the first to come is forgotten',
      ],
      ['peers whose conduct is remembered', String(CONDUCTS_MAX), 'the oldest is forgotten'],
      [
        'subscription messages of one peer',
        `${SUBSCRIPTION_WORDS_MAX} at once, then one in ${SUBSCRIPTION_WORD_SPACING_MS} ms`,
        '`rate_exceeded`',
      ],
      [
        'hellos and pings of one link',
        `${SESSION_WORDS_MAX} at once, then one in ${SESSION_WORD_SPACING_MS} ms`,
        '`session_too_often`',
      ],
      [
        'frames of a link that are no message',
        `${SLIPS_MAX} at once, then one in ${SLIP_SPACING_MS} ms`,
        'the link ends',
      ],
      [
        'places of strangers among the links',
        String(strangersMaxOf(readSettings().peering.linksMax)),
        'the newest stranger is refused: `stranger_refused`',
      ],
      [
        'nodes of other networks in memory',
        String(FOREIGNERS_MAX),
        'the one met longest ago is forgotten',
      ],
      [
        'reports of such nodes',
        `${FOREIGN_REPORTS_MAX}, then one in ${FOREIGN_REPORT_SPACING_MS} ms`,
        'reported when they are met later',
      ],
      ['peers heard of by mDNS', String(CANDIDATES_MAX), 'ignored until others expire'],
      [
        'their addresses that mDNS asks for again',
        String(RECORDS_MAX),
        'they expire, unless they are announced again',
      ],
      ['QUIC handshakes under way', String(QUIC_SETTINGS.acceptsMax), 'they wait for a place'],
      ['streams of a link', '1', 'never opened'],
      ['unread bytes of a link', String(QUIC_SETTINGS.unreadBytesMax), 'the peer has to wait'],
      ['unsent bytes of a link', String(QUIC_SETTINGS.unsentBytesMax), 'they wait in the session'],
      ['a snapshot', `${SNAPSHOT_BYTES_MAX} bytes`, 'not written; `damaged` where it is read'],
      [
        'members of one list in a snapshot',
        String(SNAPSHOT_MEMBERS_MAX),
        'not written; `damaged` where it is read',
      ],
      [
        'WebTransport connections that are no links yet',
        String(WEBTRANSPORT_SETTINGS.handshakesMax),
        'closed at once',
      ],
      [
        'bytes under way on a link over WebTransport',
        String(WEBTRANSPORT_SETTINGS.windowBytes),
        'the peer has to wait',
      ],
      [
        'bytes of a link over WebTransport that nobody has opened',
        String(WEBTRANSPORT_SETTINGS.unreadBytesMax),
        '`overflow`, the link ends',
      ],
      ['a request to the control server', `${BODY_BYTES_MAX} bytes`, 'HTTP 413'],
      ['requests in one batch', String(BATCH_REQUESTS_MAX), 'the batch is refused'],
      ['watchers of events', String(STREAMS_MAX), 'HTTP 503'],
      [
        'events kept for who comes back',
        `${EVENTS_KEPT_MAX}, ${EVENT_BYTES_KEPT_MAX} bytes`,
        'the oldest leave; `missed` is told',
      ],
      ['values of a label', String(LABEL_VALUES_MAX), 'added up as `other`'],
      ['peers named in a metric', String(PEERS_NAMED_MAX), 'one value as `other`'],
      ['spans kept of each name', String(SPANS_MAX), 'the oldest leave'],
      [
        `log lines of an event in ${SPAN_MS / 1_000} s`,
        String(LOG_LINES_MAX),
        'left out and counted',
      ],
      ['changes that wait for their turn', String(CHANGES_WAITING_MAX), '`busy`'],
      ['from a change asked for to its answer', `${CHANGE_MS_MAX} ms`, '`deadline_exceeded`'],
      [
        'events that wait for a slow watcher',
        `${EVENTS_WAITING_MAX}, ${EVENT_BYTES_WAITING_MAX} bytes`,
        'left out; the stream names the gap',
      ],
      ['how long an event waits for its watcher', `${EVENT_MS_MAX} ms`, 'the stream is ended'],
      ['the document of a contract', `${DOCUMENT_BYTES_MAX} bytes`, '`document_invalid`'],
      ['expressions and statements of a contract', String(NODES_MAX), '`too_many_nodes`'],
      ['steps of one run of a rule', String(FUEL_MAX), '`fuel_exhausted`'],
      ['a value in a contract, and all within it', String(VALUE_WEIGHT_MAX), '`value_too_large`'],
      ['from the wish to end to the end', `${END_MS_MAX} ms`, 'given up, exit code 1'],
    ],
  );

hasTables('settings-and-limits', {
  settings,
  limits,
});
