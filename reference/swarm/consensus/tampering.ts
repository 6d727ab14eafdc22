/**
 * The attack `tamper` in a consensus run: a Byzantine agent changes, splices, replays and re-signs messages. It knows
 * nothing about a particular algorithm or bug.
 *
 * The agent runs the algorithm, so that it has valid messages to start from. Each receiver first gets some tampered
 * copies of a message, and then perhaps the unchanged message. In each round, the agent also replays a message that it
 * has seen to one agent, in the same way.
 *
 * It is close to ByzzFuzz: Winter and others, "Randomized Testing of Byzantine Fault Tolerant Algorithms", 2023.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { createPool, mutate, pick } from '../mutator.ts';
import type { Algorithm, Message, Replica, ReplicaContext } from './algorithm.ts';

/** The fields that tell the kinds of messages apart. A decoder would refuse an unknown word there. */
const TAGS = ['type', 'phase'];

/** The most tampered copies of one message that one receiver gets. */
export const COPIES_MAX = 8;
const REMEMBERED_PER_TYPE_MAX = 16;

const start = (algorithm: Algorithm, context: ReplicaContext, saved: unknown): Replica => {
  const { self, agents, random } = context;
  const pool = createPool();
  const seenByType = new Map<string, readonly Message[]>();

  const isHeads = (): boolean => random(2) === 0;

  const see = (message: Message): void => {
    pool.add(message);
    const earlier = seenByType.get(message.type) ?? [];
    seenByType.set(message.type, [...earlier, message].slice(-REMEMBERED_PER_TYPE_MAX));
  };

  /** Draws the type first. Otherwise the frequent types would hide the rare ones. */
  const recall = (): Message => pick(pick([...seenByType.values()], random), random);

  const tamper = (message: Message): Message => {
    const changed = mutate(message, { pool, random, tags: TAGS });
    if (random(4) === 0) return tamper(changed);
    return isHeads() ? algorithm.resign(context, changed, recall()) : changed;
  };

  const send = (to: AgentNumber, message: Message): void => {
    if (to === self) return context.send(to, message);
    for (let left = random(COPIES_MAX + 1); left > 0; left--) context.send(to, tamper(message));
    if (isHeads()) context.send(to, message);
  };

  const replica = algorithm.start(
    {
      ...context,
      send(to, message) {
        see(message);
        send(to, message);
      },
      broadcast(message) {
        see(message);
        for (let to = 0; to < agents; to++) send(to, message);
      },
    },
    saved,
  );

  return {
    disk: replica.disk,
    tick() {
      replica.tick();
      if (seenByType.size > 0) send((self + 1 + random(agents - 1)) % agents, recall());
    },
    hear(from, message) {
      see(message);
      replica.hear(from, message);
    },
  };
};

/** Makes the agents of an algorithm tamper with its messages. */
export const withTampering = (algorithm: Algorithm): Algorithm => ({
  ...algorithm,
  start: (context, saved) => start(algorithm, context, saved),
});
