/** The page on refusals agrees with the code. */
import { HOME_STATUSES } from '#contracts/acknowledged.ts';
import { CONTENT_STATUSES } from '#contracts/content.ts';
import { CONTRACT_STATUSES, RUN_STATUSES } from '#contracts/contract-language.ts';
import { GOSSIP_EVENTS } from '#contracts/effects.ts';
import { FAULT_CODES } from '#contracts/faults.ts';
import { FRAME_STATUSES } from '#contracts/frames.ts';
import { LEDGER_STATUSES } from '#contracts/ledger.ts';
import { KEEPER_EVENTS, SESSION_EVENTS, TOPIC_EVENTS } from '#contracts/node.ts';
import { RECORD_STATUSES } from '#contracts/records.ts';
import { SNAPSHOT_STATUSES } from '#contracts/snapshot.ts';
import { TOPIC_OPEN_STATUSES } from '#contracts/topics.ts';
import { hasTables, list } from './page.ts';

hasTables('refusals', {
  'content statuses': () => list(CONTENT_STATUSES),
  'frame statuses': () => list(FRAME_STATUSES),
  'record statuses': () => list(RECORD_STATUSES),
  'ledger statuses': () => list(LEDGER_STATUSES),
  'gossip events': () => list(GOSSIP_EVENTS),
  'topic events': () => list(TOPIC_EVENTS),
  'session events': () => list(SESSION_EVENTS),
  'keeper events': () => list(KEEPER_EVENTS),
  'topic statuses': () => list(TOPIC_OPEN_STATUSES),
  'home statuses': () => list(HOME_STATUSES),
  'snapshot statuses': () => list(SNAPSHOT_STATUSES),
  'contract statuses': () => list(CONTRACT_STATUSES),
  'run statuses': () => list(RUN_STATUSES),
  'fault codes': () => list(FAULT_CODES),
});
