/** Turns the faults in the plan of a simulation, such as partitions and pauses, into the steps of its recording. */
import type { StepEvent, Pair } from '#reference/picture/recording.ts';
import type { Action, FaultAction, Plan } from '../nemesis/plan.ts';
import { placeName } from './names.ts';
import { faultText, partingText } from './words.ts';

/** A step with its time from the beginning of the faults. */
export interface Timed {
  readonly atMs: number;
  readonly step: StepEvent;
}

/**
 * Whether a node was down at some time in this period. As in the plan, times count from the beginning of the faults.
 */
export type IsDown = (node: number, fromMs: number, untilMs: number) => boolean;

/** One direction of the link between two members, given by their indexes. */
type Way = readonly [from: number, to: number];

interface Change {
  readonly atMs: number;
  readonly words: string;
  readonly blocked?: readonly Way[];
  readonly freed?: readonly Way[];
  readonly stopped?: number;
  readonly started?: number;
}

/**
 * The time at which a fault ends. That is the end of the fault phase at the latest, unless the fault begins after it.
 */
const overAt = (atMs: number, forMs: number, { spanMs }: Plan): number =>
  atMs < spanMs ? Math.min(atMs + forMs, spanMs) : atMs + forMs;

const partingIn = (
  { cuts, forMs }: Extract<FaultAction, { do: 'part' }>,
  atMs: number,
  plan: Plan,
  nameOf: (index: number) => string,
): readonly Change[] => {
  const ways = cuts.flatMap(({ from, to }) =>
    from.flatMap((one) => to.map((other): Way => [one, other])),
  );
  const [begins, ends] = partingText(cuts, plan.nodes, nameOf);
  return [
    { atMs, words: begins, blocked: ways },
    { atMs: overAt(atMs, forMs, plan), words: ends, freed: ways },
  ];
};

/**
 * The changes of a swizzle, which cuts nodes off one by one and then reconnects them. The times are those of
 * `nemesis/inject.ts`.
 */
const swizzleIn = (
  { clog, free, stepMs, holdMs }: Extract<FaultAction, { do: 'swizzle' }>,
  atMs: number,
  plan: Plan,
  nameOf: (index: number) => string,
): readonly Change[] =>
  clog.flatMap((index, turn) => {
    const others = Array.from({ length: plan.nodes + plan.liars }, (_, other) => other);
    const ways = others
      .filter((other) => other !== index)
      .flatMap((other): Way[] => [
        [index, other],
        [other, index],
      ]);
    const cutMs = atMs + turn * stepMs;
    const forMs = (clog.length - turn + free.indexOf(index)) * stepMs + holdMs;
    const name = nameOf(index);
    return [
      { atMs: cutMs, words: `${name} is cut off from everybody`, blocked: ways },
      { atMs: overAt(cutMs, forMs, plan), words: `${name} is no longer cut off`, freed: ways },
    ];
  });

const changesOf = (
  { atMs, deed: fault }: Action,
  plan: Plan,
  nameOf: (index: number) => string,
  isDown: IsDown,
): readonly Change[] => {
  switch (fault.do) {
    case 'part':
      return partingIn(fault, atMs, plan, nameOf);
    case 'swizzle':
      return swizzleIn(fault, atMs, plan, nameOf);
    case 'pause': {
      const { node } = fault;
      const overMs = overAt(atMs, fault.forMs, plan);
      if (isDown(node, atMs, atMs)) return [];
      const begins = { atMs, words: `${nameOf(node)} is paused`, stopped: node };
      const ends = { atMs: overMs, words: `${nameOf(node)} goes on`, started: node };
      // A crash ends a pause.
      return isDown(node, atMs, overMs) ? [begins] : [begins, ends];
    }
    case 'pay':
    case 'crash':
    case 'join':
    case 'leave':
      // The recorder notes these when they happen. A node that is down neither pays nor crashes.
      return [];
    default: {
      const liarOf = (liar: number): string => nameOf(plan.nodes + liar);
      return [{ atMs, words: faultText(fault, nameOf, liarOf) }];
    }
  }
};

/**
 * Tracks the pairs of nodes that are cut in both directions. Faults overlap, so the blocks of each direction are
 * counted.
 */
const createPairs = (nameOf: (index: number) => string) => {
  const blocks = new Map<string, number>();
  const countOf = (from: number, to: number): number => blocks.get(`${from} ${to}`) ?? 0;
  const isCut = ([one, other]: Way): boolean => countOf(one, other) > 0 && countOf(other, one) > 0;

  /** Blocks (1) or frees (-1) these directions. Returns the pairs that this has cut or reconnected. */
  return (ways: readonly Way[], by: 1 | -1): readonly Pair[] => {
    const pairs = new Map(
      ways.map(([from, to]): [string, Way] => {
        const pair: Way = from < to ? [from, to] : [to, from];
        return [pair.join(' '), pair];
      }),
    );
    const before = new Set([...pairs].filter(([, pair]) => isCut(pair)).map(([key]) => key));
    for (const [from, to] of ways) blocks.set(`${from} ${to}`, countOf(from, to) + by);
    return [...pairs]
      .filter(([key, pair]) => isCut(pair) !== before.has(key))
      .map(([, [one, other]]) => [nameOf(one), nameOf(other)]);
  };
};

/** The steps of a plan in order of time, without the pauses that would have hit a node while it was down. */
export const stepsOf = (plan: Plan, isDown: IsDown): readonly Timed[] => {
  const nameOf = (index: number): string => placeName(index, plan.nodes);
  const change = createPairs(nameOf);
  const end: Change = { atMs: plan.spanMs, words: 'the faults end' };
  const changes = plan.actions.flatMap((action) => changesOf(action, plan, nameOf, isDown));
  return [...changes, end]
    .toSorted((left, right) => left.atMs - right.atMs)
    .map(({ atMs, words, blocked, freed, stopped, started }) => {
      const cut = blocked ? change(blocked, 1) : [];
      const mended = freed ? change(freed, -1) : [];
      const step: StepEvent = {
        on: 'step',
        step: words,
        words,
        ...(cut.length > 0 && { cut }),
        ...(mended.length > 0 && { mended }),
        ...(stopped !== undefined && { stopped: [nameOf(stopped)] }),
        ...(started !== undefined && { started: [nameOf(started)] }),
      };
      return { atMs, step };
    });
};
