/**
 * Wraps the learner's gossip of lab 07, so that unfinished code can run on the `play` page. A call that reaches an
 * unwritten task does nothing, and the first such task is reported.
 */
import type { CreateGossip, Gossip } from '#contracts/gossip.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { describeThrown } from '../grading/child/thrown.ts';
import type { ChildOutcome } from '../grading/wire.ts';

export type Thrown = Extract<ChildOutcome, { readonly kind: 'threw' | 'unfinished' }>;

/** Calls of the learner's code, and what they threw. */
export interface Attempts {
  readonly attempt: <Value>(act: () => Value, otherwise: Value) => Value;
  /** The first real error, or else the first task that was reached and is not written. */
  readonly thrown: () => Thrown | undefined;
  /** Whether a real error was thrown. From then on no node does anything. */
  readonly isOver: () => boolean;
}

/** The functions that answer with effects. */
const CALLS = ['start', 'publish', 'import', 'joined', 'left', 'receive', 'elapsed'] as const;

const NOTHING = { count: 0, has: () => false, clock: () => new Map() } as unknown as Knowledge;

const IDLE: Gossip = {
  knowledge: NOTHING,
  waiting: () => ({ records: 0, missing: [] }),
  restore: () => {},
  start: () => [],
  publish: () => [],
  import: () => [],
  joined: () => [],
  left: () => [],
  receive: () => [],
  elapsed: () => [],
};

export const createAttempts = (): Attempts => {
  let unfinished: Thrown | undefined;
  let error: Thrown | undefined;

  const attempt = <Value>(act: () => Value, otherwise: Value): Value => {
    if (error) return otherwise;
    try {
      return act();
    } catch (thrown) {
      const described = describeThrown(thrown);
      if (described.kind === 'threw') error ??= described;
      else unfinished ??= described;
      return otherwise;
    }
  };

  return { attempt, thrown: () => error ?? unfinished, isOver: () => error !== undefined };
};

export const forgiving = (create: CreateGossip, { attempt }: Attempts): CreateGossip => {
  /** Wraps the members of `knowledge` that the simulated world uses. */
  const forgiveKnowledge = (knowledge: Knowledge): Knowledge =>
    ({
      get count() {
        return attempt(() => knowledge.count, 0);
      },
      has: (id) => attempt(() => knowledge.has(id), false),
      clock: () => attempt(() => knowledge.clock(), new Map()),
    }) satisfies Pick<Knowledge, 'count' | 'has' | 'clock'> as unknown as Knowledge;

  const forgive = (gossip: Gossip): Gossip => {
    const calls = CALLS.filter((call) => typeof gossip[call] === 'function').map((call) => {
      const act = gossip[call] as (...given: never[]) => unknown;
      return [call, (...given: never[]) => attempt(() => act.apply(gossip, given), [])];
    });
    return {
      ...Object.fromEntries(calls),
      waiting: () => attempt(() => gossip.waiting(), IDLE.waiting()),
      restore: (record, depth) => attempt(() => gossip.restore(record, depth), undefined),
      get knowledge() {
        const { knowledge } = gossip;
        return knowledge && forgiveKnowledge(knowledge);
      },
    } as Gossip;
  };

  return (options) => {
    const gossip = attempt(() => create(options), IDLE);
    // A value that is not an object is passed on unchanged, and the world reports it.
    return typeof gossip === 'object' && gossip !== null ? forgive(gossip) : gossip;
  };
};
