/**
 * Simulates one node of the network of lab 07: a gossip layer (the "core"), and the host around it.
 *
 * Each function below calls the function of the core that has the same job, and performs the effects that it returns:
 * stores go into a map, messages to the network, timers onto the virtual clock.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { BUDGETS, type Trust } from '#contracts/trust.ts';
import { create as createGossip } from '#reference/layers/gossip/gossip.ts';
import { create as createReconciliation } from '#reference/layers/reconciliation/plain.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createBooks } from './books.ts';
import { watchCalls } from './calls.ts';
import { TOPIC, content, nameOf, records, signerOf } from './entries.ts';
import type { WorldNetwork } from './network.ts';
import type { Registry } from './registry.ts';
import type { Play, NodeState, WorldHappening } from './run.ts';
import { countersOf } from './describe-message.ts';
import { SETTINGS } from './settings.ts';
import type { Name } from './step.ts';
import type { Process } from '../world/loop.ts';
import type { Timeline } from '../world/timeline.ts';

const PULL_BYTES_MAX = 1_048_576;

/** Every peer may read, and has the budget of the trust class Partner. Every author but `outlaw` may publish. */
const trust: Trust = Object.freeze<Trust>({
  score: () => 0.6,
  classOf: () => 'Partner',
  budget: () => ({ ...BUDGETS.Partner, pullBytesMax: PULL_BYTES_MAX }),
  mayPublish: (topic, author) => topic === TOPIC && author !== signerOf('outlaw').did,
  mayRead: () => true,
});

/** The layers that a member runs on. */
export const MEMBER_LAYERS = ['gossip', 'reconciliation', 'ledger', 'quarantine'] as const;
/** The layers that replace the reference's. The reference supplies the others. */
export type MemberLayers = Partial<Pick<NodeLayers, (typeof MEMBER_LAYERS)[number]>>;

export interface Member extends Process {
  readonly name: Name;
  readonly did: Did;
  /** Entries that its core has delivered, in this order. */
  readonly delivered: readonly SignedRecord[];
  start(): void;
  /** Restarts the node with a new core, which is restored from the store. */
  restart(): void;
  publish(record: SignedRecord): void;
  import(claims: readonly Json[]): void;
  joined(peer: string): void;
  left(peer: string): void;
  receive(peer: string, message: TopicMessage): void;
  /** Returns the state that the member reports. */
  state(): NodeState;
  /** Records the state in the timeline, if it has changed since it was last recorded. */
  noteState(): void;
}

export interface MemberOptions {
  readonly name: Name;
  readonly layers: MemberLayers;
  /** The options of the run in which the member takes part. */
  readonly play: Omit<Play, 'steps'>;
  readonly timeline: Timeline<WorldHappening>;
  readonly registry: Registry;
  readonly network: Pick<WorldNetwork, 'send'>;
  /** Is called whenever the core has returned effects, because the state may have changed. */
  readonly acted: (member: Member) => void;
}

export const createMember = (options: MemberOptions): Member => {
  const { name, layers, play, timeline, registry, network, acted } = options;
  const { entryOf, recordOf } = registry;
  const { did } = signerOf(name);
  const stored = new Map<RecordId, SignedRecord>();
  const delivered: SignedRecord[] = [];
  const timers = new Map<string, number>();
  const read = (id: RecordId): SignedRecord | undefined => stored.get(id);
  let starts = 0;
  let gossip = createCore(options, read, starts);
  const books =
    play.creditLimit === undefined
      ? undefined
      : createBooks(play.names, play.creditLimit, read, layers);
  let notedState = '';

  const perform = (effects: readonly Effect[]): void => {
    acted(member);
    const fresh: SignedRecord[] = [];
    // A host stores first and sends afterwards, whatever the order of the list.
    const outgoing: { readonly peer: Did; readonly message: TopicMessage }[] = [];
    for (const effect of effects) {
      switch (effect.effect) {
        case 'store':
          stored.set(effect.record.id, effect.record);
          timeline.note({ on: 'store', node: name, entry: recordOf(effect.record) });
          break;
        case 'deliver':
          fresh.push(effect.record);
          delivered.push(effect.record);
          timeline.note({ on: 'deliver', node: name, entry: recordOf(effect.record) });
          break;
        case 'forget':
          stored.delete(effect.id);
          timeline.note({ on: 'forget', node: name, entry: entryOf(effect.id) });
          break;
        case 'send':
          outgoing.push(effect);
          break;
        case 'broadcast':
          for (const peer of effect.peers) outgoing.push({ peer, message: effect.message });
          break;
        case 'schedule':
          timers.set(effect.timer, timeline.nowMs + Math.max(1, effect.delayMs));
          break;
        case 'log':
          timeline.note({ on: 'note', node: name, what: effect.event });
          break;
      }
    }
    if (fresh.length > 0) books?.deliver(timeline.nowMs, fresh);
    for (const { peer, message } of outgoing) network.send(name, nameOf(peer), message);
  };

  const member: Member = {
    name,
    did,
    delivered,
    start: () => perform(gossip.start(timeline.nowMs)),
    restart() {
      timers.clear();
      gossip = createCore(options, read, ++starts);
      for (const record of delivered) if (stored.has(record.id)) gossip.restore(record);
      member.start();
    },
    publish(record) {
      timeline.note({ on: 'write', node: name, entry: entryOf(record.id) });
      perform(gossip.publish(timeline.nowMs, record));
    },
    import: (claims) => perform(gossip.import(timeline.nowMs, claims)),
    joined: (peer) => perform(gossip.joined(timeline.nowMs, signerOf(peer).did)),
    left: (peer) => perform(gossip.left(timeline.nowMs, signerOf(peer).did)),
    receive(peer, message) {
      const bounded =
        message.type === 'pull-request'
          ? { ...message, maxBytes: Math.min(message.maxBytes, PULL_BYTES_MAX) }
          : message;
      perform(gossip.receive(timeline.nowMs, signerOf(peer).did, bounded));
    },
    timers,
    elapse(timer) {
      timers.delete(timer);
      timeline.note({ on: 'timer', node: name, timer });
      perform(gossip.elapsed(timeline.nowMs, timer));
    },
    state() {
      const { knowledge } = gossip;
      const known = [...registry.names]
        .filter(([id]) => knowledge.has(id))
        .map(([, entry]) => entry);
      const strange = [...stored.keys()].filter((id) => !registry.names.has(id)).map(entryOf);
      return {
        clock: countersOf(knowledge.clock()),
        count: knowledge.count,
        held: [...known, ...strange].sort(),
        waiting: gossip.waiting().records,
        ...(books && { balances: books.balances(), aside: books.aside().map(entryOf) }),
      };
    },
    noteState() {
      const state = member.state();
      const text = JSON.stringify(state);
      if (text === notedState) return;
      notedState = text;
      timeline.note({ on: 'state', node: name, state });
    },
  };
  return member;
};

/**
 * Makes the gossip of a member. The timeline notes what the learner's code prints, and each result that has a wrong
 * form. Wrong results are replaced, so the world goes on.
 */
const createCore = (
  { name, layers, play, timeline, registry }: MemberOptions,
  read: (id: RecordId) => SignedRecord | undefined,
  starts: number,
): Gossip => {
  const { gossip = createGossip, reconciliation = createReconciliation } = layers;
  const options = {
    self: signerOf(name).did,
    topic: TOPIC,
    records,
    trust,
    reconciliation: reconciliation({ content }),
    read,
    random: createRandom([play.seed, name, ...(starts > 0 ? [starts] : [])].join(' ')).next,
    settings: { ...SETTINGS, ...play.settings },
  };
  return watchCalls(() => gossip(options), {
    printed: (text) => timeline.print(name, text),
    unusable(call, reason, timer) {
      const ofTimer = timer !== undefined && { timer };
      timeline.note({ on: 'unusable', node: name, call, reason, ...ofTimer });
    },
    named: registry.named,
  });
};
