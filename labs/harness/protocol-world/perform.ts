/**
 * Performs one step of a schedule in the simulator of `explore`. A message waits in the network until a step moves it.
 */
import { endless } from '#reference/sim/protocol/broken.ts';
import type { Message } from '#reference/sim/protocol/events.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { operationsOf, type Cluster } from './cluster.ts';
import { readOperation } from './operations.ts';
import { longWaitSecondsOf, parseRepeat, unrolled } from './schedule.ts';

/** The time that a message takes during `release`. */
const HOP_MS = 10;
/**
 * The number of hops for which `release` goes on after the last answer. It is limited, because some designs send for
 * ever.
 */
const LAST_HOPS = 10;
/** How long a round waits for a node that asks some of its peers only after a timeout. */
const TIMEOUT_MS_MAX = 4_000;
const ROUNDS_MAX = 4;
/** During a long wait, timers run out only at this interval. */
const LATE_TIMERS_MS = 10_000;

export const between = (messages: readonly Message[], from: string, to: string): Message[] =>
  messages.filter((message) => message.from === from && message.to === to);

const isBusy = (world: World, node: string): boolean => world.nodes.named(node)!.open.length > 0;

/**
 * Returns the nodes that this node has sent to, since a request or a message last made it send. Messages sent on a
 * timer count as part of that same round.
 */
const askedBy = ({ nodes: { events } }: World, node: string): ReadonlySet<string> => {
  const asked = new Set<string>();
  let since = 0;
  for (let at = events.length - 1; at > since; at--) {
    const { what } = events[at]!;
    if (what.on !== 'send' || what.message.from !== node) continue;
    asked.add(what.message.to);
    if (events[what.message.turnAt]!.what.on !== 'timer') since = what.message.turnAt;
  }
  return asked;
};

/** One round trip between a node and these peers. */
const round = (world: World, node: string, peers: readonly string[]): void => {
  const { nodes } = world;
  const untilMs = nodes.nowMs + TIMEOUT_MS_MAX;
  while (isBusy(world, node) && !askedBy(world, node).isSupersetOf(new Set(peers))) {
    const dueMs = Math.min(...nodes.named(node)!.timers.values());
    if (dueMs > untilMs) break;
    world.perform({ verb: 'wait', ms: dueMs - nodes.nowMs });
  }
  const deliver = (senders: readonly string[], receivers: readonly string[], since = 0): void => {
    const messages = senders.flatMap((from) =>
      receivers.flatMap((to) => between(nodes.waiting, from, to)),
    );
    for (const message of messages) if (message.sentAt >= since) world.move('pass', message);
  };
  const begunAt = nodes.events.length;
  deliver([node], peers);
  // The peers may pass the request on to each other. What they have sent each other before stays in the network.
  for (const _ of peers) deliver(peers, peers, begunAt);
  deliver(peers, [node]);
};

/** Runs the network without faults, until every request has its answer and no message waits. */
const release = (world: World): void => {
  const { nodes } = world;
  const untilMs = nodes.nowMs + world.settleMs;
  const waitingMax = 500 + 4 * nodes.waiting.length;
  for (let hopsLeft = LAST_HOPS; hopsLeft > 0 && nodes.nowMs < untilMs;) {
    const underWay = [...nodes.waiting];
    const isAnswered = nodes.names.every((node) => !isBusy(world, node));
    if (isAnswered && underWay.length === 0) return;
    if (isAnswered) hopsLeft--;
    const idleMs = Math.min(nodes.nextTimer()?.dueMs ?? untilMs, untilMs) - nodes.nowMs;
    world.perform({ verb: 'wait', ms: underWay.length > 0 ? HOP_MS : idleMs });
    for (const message of underWay) world.move('pass', message);
    if (nodes.waiting.length > waitingMax) throw endless('each message causes several others');
  }
};

/** Lets a long time pass with late timers, so that three hours cost as much as a minute with the shortest timers. */
const waitLong = (world: World, ms: number): void => {
  const { nodes } = world;
  const untilMs = nodes.nowMs + ms;
  while (nodes.nowMs < untilMs) {
    const nextMs = Math.min(nodes.nowMs + LATE_TIMERS_MS, untilMs);
    for (const { timers } of nodes.members)
      for (const [name, dueMs] of timers) if (dueMs < nextMs) timers.set(name, nextMs);
    world.perform({ verb: 'wait', ms: nextMs - nodes.nowMs });
  }
};

/** A `calm` names the nodes that stay down, or else its seconds. */
const calm = (world: World, words: readonly string[]): string | undefined => {
  if (!/^\d+$/.test(words[0] ?? '') || world.nodes.named(words[0]!))
    return world.perform({ verb: 'calm', down: words });
  const { settleMs } = world;
  world.settleMs = Number(words[0]) * 1_000;
  const refusal = world.perform({ verb: 'calm', down: [] });
  world.settleMs = settleMs;
  return refusal;
};

/** Every message that has arrived on this link arrives again, the oldest first. */
const copyAll = (world: World, from: string, to: string): string | undefined => {
  if (!world.allows('duplicate')) return '"duplicate" is not among the faults';
  for (const message of between(world.nodes.named(to)!.delivered, from, to))
    world.move('copy', message);
  return undefined;
};

/**
 * Applies a step to one message. The step's number counts waiting messages from the oldest, and delivered ones (for
 * `copy`) from the latest.
 */
const moveOne = (world: World, verb: string, words: readonly string[]): string | undefined => {
  const [from = '', to = '', count = '1'] = words;
  if (count === 'all') return copyAll(world, from, to);
  const { nodes } = world;
  const pool = verb === 'copy' ? nodes.named(to)!.delivered.toReversed() : nodes.waiting;
  const message = between(pool, from, to)[Number(count) - 1];
  if (!message) return `no such message ${verb === 'copy' ? 'has arrived' : 'waits'}`;
  const { serial } = message;
  if (verb === 'copy' || verb === 'lose') return world.perform({ verb, from, to, serial });
  world.move('pass', message);
  return verb === 'twice' ? world.perform({ verb: 'copy', from, to, serial }) : undefined;
};

/** Takes a step that `isStep` accepts, or returns why it has no effect. A `repeat` ends at the first such step. */
export const perform = (world: World, cluster: Cluster, step: string): string | undefined => {
  if (parseRepeat(step)) {
    for (const each of unrolled([step])) {
      const reason = perform(world, cluster, each);
      if (reason !== undefined) return `at "${each}", ${reason}`;
    }
    return undefined;
  }
  const [verb = '', ...words] = step.split(' ');
  const [node = '', ...rest] = words;
  const count = Number(rest[0]);
  // A later step must not repair what a `calm` has left undone.
  if (world.steps.at(-1)?.verb === 'calm') world.judgeAsEnd();
  if (verb === 'skew')
    return world.perform({ verb: 'clock', node, aheadMs: count * 1_000, rate: 1 });
  if (verb === 'trip' || verb === 'trip-at-start')
    return world.perform({ verb, node, actions: count });
  world.start();
  switch (verb) {
    case 'ask': {
      const json = JSON.stringify(readOperation(operationsOf(cluster, node), rest));
      return world.perform({ verb, node, json });
    }
    case 'wait': {
      const ms = Math.round(Number(node) * 1_000);
      return longWaitSecondsOf(step) ? void waitLong(world, ms) : world.perform({ verb, ms });
    }
    case 'stop':
    case 'restart':
      return world.perform({ verb, node });
    case 'calm':
      return calm(world, words);
    case 'round':
    case 'exchange':
      for (let left = verb === 'round' ? 1 : ROUNDS_MAX; left > 0; left--)
        round(world, node, [...new Set(rest)]);
      return undefined;
    case 'release':
      release(world);
      return undefined;
    case 'drop': {
      const touched = world.nodes.waiting.filter(({ from, to }) => from === node || to === node);
      if (!world.allows('lose')) return '"lose" is not among the faults';
      for (const message of touched) world.move('lose', message);
      return undefined;
    }
    default:
      return moveOne(world, verb, words);
  }
};
