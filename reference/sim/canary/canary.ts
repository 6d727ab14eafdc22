/**
 * The canaries of `npm run sim`: bugs that are planted on purpose, to show that the simulator's checkers can fail.
 *
 * Each is a mistake that somebody could make, in one layer or in the host below the layers, and it is planted on the
 * first node or nodes. A run with a canary succeeds exactly if one of its properties (`laws`) is reported as violated.
 * Some bugs show only with a nemesis (an injected fault): a wrong fork choice has no effect unless somebody signs a
 * fork.
 */
import type { DurableStore, Host } from '#contracts/host.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import { accepted } from '#contracts/outcome.ts';
import type { CreateRecords, RecordStatus, SignedRecord } from '#contracts/records.ts';
import type { createNode } from '#reference/node/node.ts';
import type { Violation } from '../checkers.ts';
import { halfQuorum, noOrdering, noWithdrawal, oldBallots, oldKey, oneWitness } from './council.ts';
import { absentAuthor, chatter, clockDedupe, disorder, hoard, holes } from './gossip.ts';
import { firstCome, floats, mint, stale } from './ledger.ts';

export interface Canary {
  /** The run must report one of these properties. Any may fail first. `stalled` means that the nodes never agree. */
  readonly laws: readonly (Violation['law'] | 'stalled')[];
  readonly summary: string;
  /** The number of nodes that have the bug, counted from the first node. */
  readonly on: number;
  /** The nemeses without which the bug may not show. */
  readonly nemeses: readonly string[];
  /** The bug shows only if members come and go. A run has this churn, unless the command line sets `churn`. */
  readonly churn?: number;
  /**
   * The bug is in the council. A run has this many stewards (voting members), unless the command line sets `stewards`.
   */
  readonly stewards?: number;
  /** The bug shows only in this scenario of the council. */
  readonly scenario?: string;
  /** The bug is in the node around the layers, so this program runs in its place. */
  readonly program?: typeof createNode;
  readonly plant?: (layers: NodeLayers) => NodeLayers;
  readonly plantHost?: (host: Host) => Host;
}

/** Wraps the records layer so that it accepts a record which it would refuse with the status `forgiven`. */
const lenient =
  (forgiven: RecordStatus): ((create: CreateRecords) => CreateRecords) =>
  (create) =>
  (options) => {
    const records = create(options);
    return {
      ...records,
      open(value) {
        const opened = records.open(value);
        if (opened.ok || opened.status !== forgiven) return opened;
        return accepted(value as unknown as SignedRecord);
      },
    };
  };

/** A store that confirms a commit before it is durable. `get` returns the new values, but a crash can lose them. */
const hasty = (store: DurableStore): DurableStore => {
  const given = new Map<string, string | undefined>();
  return {
    get: (key) => (given.has(key) ? given.get(key) : store.get(key)),
    load: (prefix) => store.load(prefix),
    close: () => store.close(),
    commit(writes, done) {
      for (const { key, value } of writes) given.set(key, value);
      store.commit(writes, () => {});
      done();
    },
  };
};

const onHost = (host: Host, changes: Partial<Host>): Host =>
  Object.assign(Object.create(host) as Host, changes);

type Plant = (layers: NodeLayers) => NodeLayers;

const gossiping =
  (mutant: (create: NodeLayers['gossip']) => NodeLayers['gossip']): Plant =>
  (layers) => ({ ...layers, gossip: mutant(layers.gossip) });

const counting =
  (mutant: (create: NodeLayers['ledger']) => NodeLayers['ledger']): Plant =>
  (layers) => ({ ...layers, ledger: mutant(layers.ledger) });

const deciding =
  (mutant: (create: NodeLayers['council']) => NodeLayers['council']): Plant =>
  (layers) => ({ ...layers, council: mutant(layers.council) });

const opening =
  (status: RecordStatus): Plant =>
  (layers) => ({ ...layers, records: lenient(status)(layers.records) });

export const canaries: { readonly [name: string]: Canary } = {
  mint: {
    laws: ['conserved'],
    summary: 'one node shows a cent too much',
    on: 1,
    nemeses: [],
    plant: counting(mint),
  },
  floats: {
    laws: ['conserved'],
    summary: 'one node adds hours up in floating point',
    on: 1,
    nemeses: [],
    plant: counting(floats),
  },
  hoard: {
    laws: ['kept'],
    summary: 'one node does not send the records that it writes',
    on: 1,
    nemeses: [],
    plant: gossiping(hoard),
  },
  disorder: {
    laws: ['causal'],
    summary: 'one node delivers a batch in the wrong order',
    on: 1,
    nemeses: ['loss', 'alone'],
    plant: gossiping(disorder),
  },
  chatter: {
    laws: ['quiet'],
    summary: 'two nodes forward records that they already had',
    on: 2,
    nemeses: [],
    plant: gossiping(chatter),
  },
  'clock-dedupe': {
    laws: ['stalled'],
    summary: 'one node treats the records that a digest names as received',
    on: 1,
    nemeses: ['loss'],
    plant: gossiping(clockDedupe),
  },
  holes: {
    laws: ['stalled'],
    summary: 'the clock of one node skips a missing record',
    on: 1,
    nemeses: ['loss'],
    plant: gossiping(holes),
  },
  'forged-id': {
    laws: ['agreed', 'single'],
    summary: 'one node does not check the id of a record',
    on: 1,
    nemeses: ['forge', 'loss', 'delay'],
    plant: opening('id_mismatch'),
  },
  unsigned: {
    laws: ['genuine', 'single'],
    summary: 'one node accepts records with a wrong signature',
    on: 1,
    nemeses: ['forge'],
    plant: opening('signature_invalid'),
  },
  'first-come': {
    laws: ['agreed', 'alike'],
    summary: 'one node counts the branch of a fork that arrived first',
    on: 1,
    nemeses: ['equivocate'],
    plant: counting(firstCome),
  },
  stale: {
    laws: ['alike'],
    summary: 'one node refuses entries that are older than its newest',
    on: 1,
    nemeses: ['alone'],
    plant: counting(stale),
  },
  'send-before-commit': {
    laws: ['calm', 'single', 'kept'],
    summary: 'one node sends records before they are durable',
    on: 1,
    nemeses: ['crash'],
    plantHost: (host) => onHost(host, { store: hasty(host.store) }),
  },
  'wall-timers': {
    laws: ['stalled'],
    summary: 'one node measures intervals by its wall clock',
    on: 1,
    nemeses: ['jump', 'loss'],
    plantHost: (host) => onHost(host, { monotonic: host.now }),
  },
  'absent-author': {
    laws: ['kept'],
    summary: 'no node sends the records of a peer that has left',
    on: Infinity,
    nemeses: [],
    churn: 0.6,
    plant: gossiping(absentAuthor),
  },
  'half-quorum': {
    laws: ['safe'],
    summary: 'all nodes take half of the stewards for a quorum',
    on: Infinity,
    nemeses: ['halves'],
    stewards: 4,
    plant: deciding(halfQuorum),
  },
  'no-ordering': {
    laws: ['live'],
    summary: 'all stewards give their binding votes without ordering',
    on: Infinity,
    nemeses: ['halves'],
    stewards: 2,
    plant: deciding(noOrdering),
  },
  'old-ballots': {
    laws: ['safe'],
    summary: 'stewards count old votes after they have agreed to reopen',
    on: Infinity,
    nemeses: [],
    stewards: 3,
    scenario: 'reopen',
    plant: deciding(oldBallots),
  },
  'one-witness': {
    laws: ['single', 'safe'],
    summary: 'a restored steward signs as soon as one peer has answered',
    on: Infinity,
    nemeses: [],
    stewards: 3,
    scenario: 'restore',
    program: oneWitness,
  },
  'old-key': {
    laws: ['safe'],
    summary: 'stewards elect a key that is being replaced',
    on: Infinity,
    nemeses: [],
    stewards: 3,
    scenario: 'replace',
    plant: deciding(oldKey),
  },
  'no-withdrawal': {
    laws: ['safe'],
    summary: 'stewards ignore the withdrawals of others',
    on: Infinity,
    nemeses: [],
    stewards: 3,
    scenario: 'withdraw',
    plant: deciding(noWithdrawal),
  },
};
