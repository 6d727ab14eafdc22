/**
 * The effect runner: turns the effects that a layer returns into writes, messages and timers.
 *
 * One call is one step, and one step is one commit. The commit contains the records that the effects store, and the
 * data that follows from them: the new balances of the ledger, the heads of the topic, and the items in the operator's
 * quarantine. Messages and events wait until the commit is durable (`steps.ts`). Announcements may wait a moment longer
 * (`peers/announce-batcher.ts`).
 */
import type { Effect } from '#contracts/effects.ts';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { CouncilLayer, CouncilStep } from '#contracts/council.ts';
import { Fault } from '#contracts/faults.ts';
import type { Cancel, DurableStore, Host, Write } from '#contracts/host.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Ledger, LedgerChange } from '#contracts/ledger.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import type { MergeDecision } from '#contracts/merge.ts';
import type { NodeCount, NodeEvent } from '#contracts/node.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import type { MergeBatch, Quarantine } from '#contracts/quarantine.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { RecordStore } from './record-store.ts';
import type { CountedFields } from '../operator/counters.ts';
import { createAnnounceBatcher } from '../peers/announce-batcher.ts';
import { createSteps } from './steps.ts';
import { isDurable, isLedger } from '../topics/policies.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';

export interface EffectRunnerOptions {
  readonly host: Pick<Host, 'after' | 'now' | 'monotonic'>;
  readonly gossips: Gossips;
  readonly ledger: Ledger;
  readonly quarantine: Quarantine;
  readonly store: RecordStore;
  /** Commits like the host's store, but `done` also waits for the tally outside the store (`acknowledging.ts`). */
  readonly commit: DurableStore['commit'];
  /** Sends a message of any length to each of these peers. */
  readonly send: (peers: readonly Did[], message: TopicMessage) => void;
  /** Handles a record of a topic that is not a ledger. Returns the writes to commit with it. */
  readonly onDelivered: (record: SignedRecord) => readonly Write[];
  readonly council: Pick<CouncilLayer, 'add' | 'entryAdded'>;
  readonly emit: (event: NodeEvent) => void;
  readonly count: (event: NodeCount, fields: CountedFields) => void;
  /** Receives the merge report on the entries of each step, even if none of them was new. */
  readonly onMerged: (decision: MergeDecision) => void;
  /** Is called once, when a commit fails. No later step is committed. */
  readonly onFailure: (error: Error) => void;
}

export interface EffectRunner {
  /**
   * Performs the effects of one step of a topic's gossip. `done` runs when the writes are durable and the messages
   * are on their way. If the store fails or the node has stopped, `lost` runs instead, with a Fault.
   */
  perform(
    topic: Topic,
    effects: readonly Effect[],
    done?: () => void,
    lost?: (error: Error) => void,
  ): void;
  /** Works like `perform`, but resolves in place of calling `done`, and rejects in place of calling `lost`. */
  performAndWait(topic: Topic, effects: readonly Effect[]): Promise<void>;
  /** Calls `then` after each step of a topic, without waiting for the commit. Replaces the topic's earlier callback. */
  afterEachStep(topic: Topic, then: () => void): void;
  /** Drops the timers and the waiting announcements of a topic. The caller must call it when it closes the topic. */
  forget(topic: Topic): void;
  /** Drops announcements that still wait for this peer. */
  onDisconnected(peer: Did): void;
  /** Commits writes that belong to no effect, after all earlier steps. Resolves when they are durable. */
  write(writes: readonly Write[]): Promise<void>;
  /** Cancels all timers. No later step is performed. */
  stop(): void;
}

/** The writes and actions that one step has collected so far. */
interface Step {
  readonly writes: Write[];
  /** The writes of balances, by store key, because only the last balance of an account has to be written. */
  readonly balances: Map<string, Write>;
  /** Messages to peers and events for watchers. They run when the commit is durable. */
  readonly afterCommit: (() => void)[];
  readonly stored: RecordId[];
  /** Certificates that got their last vote in this step. Entries may wait for them. */
  readonly certified: RecordId[];
  /** The merge report on the entries of this step. It is created with the first entry. */
  batch: MergeBatch | undefined;
}

const newStep = (): Step => ({
  writes: [],
  balances: new Map(),
  afterCommit: [],
  stored: [],
  certified: [],
  batch: undefined,
});

const nothing = (): void => undefined;

/** The events about records with a valid id and signature that did not enter the topic, or have to wait. */
const GENUINE: ReadonlySet<NodeCount> = new Set([
  'ancestors_missing',
  'record_behind',
  'record_dated_ahead',
  'record_surplus_child',
]);

/**
 * Whether an effect in the topic of addresses is skipped. A note with addresses is of no interest to a user. A refused
 * author is not an error there, because nodes learn of an admission or a freeze at different times.
 */
const isUnreported = (topic: Topic, effect: Effect): boolean =>
  topic === ADDRESS_TOPIC &&
  (effect.effect === 'deliver' ||
    (effect.effect === 'log' && effect.event === 'record_not_permitted'));

export const createEffectRunner = (options: EffectRunnerOptions): EffectRunner => {
  const { host, gossips, ledger, quarantine, store, onDelivered, council, emit, count } = options;
  const batcher = createAnnounceBatcher({ host, send: options.send });
  const steps = createSteps({ commit: options.commit }, options.onFailure);
  /** The running timers, keyed by topic and name, because two topics may use the same name. */
  const timers = new Map<string, Cancel>();
  const stepHooks = new Map<Topic, () => void>();
  let stopped = false;

  const perform: EffectRunner['perform'] = (topic, effects, done = nothing, lost = nothing) => {
    if (stopped) {
      lost(new Fault('node_not_running', 'the node has stopped'));
      return;
    }
    const step = newStep();
    for (const effect of effects) if (!isUnreported(topic, effect)) gather(topic, effect, step);
    complete(topic, step);
    const committed = (): void => {
      store.durable(step.stored);
      for (const run of step.afterCommit) run();
      done();
    };
    steps.run(step.writes, committed, lost);
    // Entries that waited for these certificates get their own steps, after the step that stores the votes. So a
    // restart reads the votes first.
    for (const id of step.certified) release(id);
    stepHooks.get(topic)?.();
  };

  const gather = (topic: Topic, effect: Effect, step: Step): void => {
    const { writes, afterCommit, stored } = step;
    switch (effect.effect) {
      case 'store':
        writes.push(...store.keep(effect.record, depthOf(effect.record)));
        stored.push(effect.record.id);
        break;
      case 'forget':
        writes.push(...store.forget(effect.id));
        ledger.forget(effect.id);
        break;
      case 'deliver':
        deliver(effect.record, effect.peer, step);
        break;
      case 'send':
        afterCommit.push(() => batcher.send([effect.peer], effect.message));
        break;
      case 'broadcast':
        afterCommit.push(() => batcher.send(effect.peers, effect.message));
        break;
      case 'schedule':
        schedule(topic, effect.timer, effect.delayMs);
        break;
      case 'log':
        count(effect.event, { peer: effect.peer, detail: effect.detail });
        if (effect.claim === undefined) break;
        if (isLedger(topic)) {
          batchOf(step).note(effect.event, effect.claim, effect.peer, effect.detail ?? '');
        } else if (GENUINE.has(effect.event)) {
          writes.push(...store.seen(effect.claim as unknown as SignedRecord)); // Gossip has validated it.
        }
        break;
    }
  };

  /**
   * Passes an entry to the ledger, which gives its verdict and the new balances. Passes other records to `onDelivered`.
   */
  const deliver = (record: SignedRecord, peer: Did | undefined, step: Step): void => {
    const { writes, afterCommit } = step;
    if (!isLedger(record.topic)) {
      writes.push(...onDelivered(record));
      afterCommit.push(() => emit({ event: 'heard', record }));
      if (record.topic === COUNCIL_TOPIC) noteCouncil(council.add(record), step);
      return;
    }
    const change = ledger.add(record);
    batchOf(step).added(record, change, peer);
    noteBalances(change, step);
    const verdict = change.verdicts[0]?.verdict;
    if (verdict) afterCommit.push(() => emit({ event: 'delivered', record, verdict }));
    noteCouncil(council.entryAdded(record.id), step);
  };

  const batchOf = (step: Step): MergeBatch => (step.batch ??= quarantine.begin());

  const noteBalances = (change: LedgerChange, step: Step): void => {
    for (const { topic, account, balance } of change.balances) {
      for (const write of store.balance(topic, account, balance)) {
        step.balances.set(write.key, write);
      }
    }
  };

  /**
   * Adds the changes caused by certificates to the step, so that they are committed with the record that completed
   * those certificates.
   */
  const noteCouncil = ({ accepted, certified, changes, events }: CouncilStep, step: Step): void => {
    step.certified.push(...certified);
    if (changes.length > 0) step.writes.push(store.accepted(accepted));
    for (const change of changes) {
      noteBalances(change, step);
      if (change.displaced.length > 0) batchOf(step).moved(change.displaced);
    }
    for (const event of events) step.afterCommit.push(() => emit(event));
  };

  /**
   * The depth to store with a record. It is 0 in a topic that keeps all records, and for a record that a full topic has
   * evicted again in the same step.
   */
  const depthOf = ({ topic, id }: SignedRecord): number => {
    const { knowledge } = gossipOf(gossips, topic);
    return !isDurable(topic) && knowledge.has(id) ? knowledge.depth(id) : 0;
  };

  /** Adds the writes that depend on the whole step: final balances, chain marks, the merge report and heads. */
  const complete = (topic: Topic, { writes, balances, batch, afterCommit }: Step): void => {
    writes.push(...balances.values());
    const gossip = gossipOf(gossips, topic);
    const marks = gossip.marks?.();
    if (marks) writes.push(...store.marks(topic, marks));
    const merged = batch?.close(host.now());
    // A step with only duplicates has no writes, but its report is still passed on, so that they are counted.
    if (merged) afterCommit.push(() => options.onMerged(merged.decision));
    if (merged && merged.writes.length > 0) {
      writes.push(...merged.writes);
      afterCommit.push(() => emit({ event: 'merged', decision: merged.decision }));
    }
    if (writes.length > 0 && isDurable(topic)) {
      writes.push(...store.heads(topic, gossip.knowledge.heads()));
    }
  };

  const schedule = (topic: Topic, timer: string, delayMs: number): void => {
    const key = `${topic} ${timer}`;
    timers.get(key)?.();
    const cancel = host.after(delayMs, () => {
      timers.delete(key);
      perform(topic, gossipOf(gossips, topic).elapsed(host.monotonic(), timer));
    });
    timers.set(key, cancel);
  };

  /** Releases the entries that waited for a certificate. */
  const release = (certificate: RecordId): void => {
    for (const [topic, gossip] of gossips) {
      const effects = gossip.certified?.(host.monotonic(), certificate) ?? [];
      if (effects.length > 0) perform(topic, effects);
    }
  };

  return {
    perform,
    performAndWait: (topic, effects) =>
      new Promise((resolve, reject) => perform(topic, effects, resolve, reject)),
    afterEachStep: (topic, then) => void stepHooks.set(topic, then),
    forget(topic) {
      for (const [key, cancel] of timers) {
        if (!key.startsWith(`${topic} `)) continue;
        cancel();
        timers.delete(key);
      }
      batcher.onTopicClosed(topic);
    },
    onDisconnected: (peer) => batcher.onDisconnected(peer),
    write: (writes) =>
      new Promise((resolve, reject) => {
        if (stopped) reject(new Fault('node_not_running', 'the node has stopped'));
        else steps.run(writes, resolve, reject);
      }),
    stop() {
      stopped = true;
      for (const cancel of timers.values()) cancel();
      timers.clear();
      batcher.stop();
    },
  };
};
