/**
 * The comparison that the `versus` command uses for lab 07 (gossip). Every simulated node runs the layers under test.
 * The nodes' states are compared only at the moments at which the contract determines them.
 */
import { comparison, type Comparison, type Place, type Point, type Sight } from '#checkpoint';
import type { Adapter } from '#checkpoint';
import { costsOf } from '../gossip-world/costs.ts';
import { pairsOf, smallerSchedules } from '../gossip-world/draw.ts';
import type { Counters, Entry, WorldRun } from '../gossip-world/run.ts';
import { type Name, readStep, type Step } from '../gossip-world/step.ts';
import { clockText, linesOf } from '../gossip-world/describe-event.ts';
import { createWorld, type LayersOf } from '../gossip-world/world.ts';
import { type ScheduleTrial, drawTrials } from './schedules.ts';

/** The most events that are shown before a point of comparison. */
const EVENTS_MAX = 8;
/** The number of events that are read to fill `EVENTS_MAX` lines. Most events have one line. */
const LOOK_BACK = 100;

/**
 * Describes what a node has, such as `{ann 2}; 1 waiting`. Entries are listed by name if the version vector does not
 * match them.
 */
const holdingText = (delivered: readonly Entry[], clock: Counters, waiting: number): string => {
  const claimed = Object.entries(clock).flatMap(([author, count]) =>
    Array.from({ length: Math.min(count, delivered.length + 1) }, (_, at) => `${author}#${at + 1}`),
  );
  const isSame = claimed.sort().join(' ') === delivered.join(' ');
  const held = isSame
    ? clockText(clock)
    : `${delivered.join(' ') || 'nothing'}, and the vector ${clockText(clock)}`;
  return waiting > 0 ? `${held}; ${waiting} waiting` : held;
};

const pointOf = ({ names, end, events, endless }: WorldRun, at: string): Point => {
  const shows = names.map((name) => {
    if (endless) return [name, 'never: its nodes never stop sending'];
    const delivered = events.flatMap((event) =>
      event.on === 'deliver' && event.node === name ? [event.entry] : [],
    );
    const { clock, waiting } = end[name]!;
    return [name, holdingText(delivered.sort(), clock, waiting)];
  });
  const before = linesOf(events.slice(-LOOK_BACK)).slice(-EVENTS_MAX);
  return { at, shows: Object.fromEntries(shows) as Point['shows'], before };
};

/** The time within which messages that are sent at once have arrived. */
const SOON_SECONDS = 3;
/** The pause before the next step, because a node may ignore a peer's digests if they come too often. */
const PAUSE_SECONDS = 7;
/** The time within which all connected nodes have compared their digests, also over two hops. */
const LATE_SECONDS = 400;

/**
 * Tracks the links of a `calm` trial, and computes how long after a step the contract determines which node has which
 * entries.
 */
const createLinks = ({ names, apart = [] }: ScheduleTrial) => {
  const nameOf = (left: Name, right: Name): string => [left, right].sort().join(' ');
  const linked = new Set(pairsOf(names).map((pair) => nameOf(...pair)));
  for (const pair of apart) linked.delete(nameOf(...pair));
  const isLinked = (left: Name, right: Name): boolean => linked.has(nameOf(left, right));
  /** Whether some node is connected to another only through a third one. */
  const hasDetour = (): boolean =>
    names.some((middle) =>
      pairsOf(names.filter((name) => name !== middle)).some(
        ([left, right]) =>
          isLinked(left, middle) && isLinked(middle, right) && !isLinked(left, right),
      ),
    );
  return {
    /** Returns how long to wait after a step. A pushed entry is passed on at once, but a pulled one need not be. */
    secondsAfter(step: Step): number {
      const read = readStep(step, names);
      if (read?.verb === 'part') linked.delete(nameOf(read.left, read.right));
      if (read?.verb !== 'meet') return SOON_SECONDS;
      linked.add(nameOf(read.left, read.right));
      return hasDetour() ? LATE_SECONDS : SOON_SECONDS;
    },
  };
};

const AT_THE_END = {
  calm: 'at the end',
  hole: '7 s after a push has arrived again',
  storm: '700 s after every link was healed',
} as const;

/** Plays a trial with these layers. */
const look = (trial: ScheduleTrial, layersOf: LayersOf): Sight => {
  const { kind, steps, ending } = trial;
  const world = createWorld({ ...trial, layersOf });
  const points: Point[] = [];
  const links = createLinks(trial);
  const playStep = (step: Step): boolean => {
    if (kind !== 'calm') return world.play(step);
    const seconds = links.secondsAfter(step);
    if (!world.play(step) || !world.play(`wait ${seconds}`)) return false;
    points.push(pointOf(world.run(), `${seconds} s after "${step}"`));
    return world.play(`wait ${PAUSE_SECONDS}`);
  };
  const isEndless = ![...steps, ...ending].every(playStep);
  if (kind !== 'calm' || isEndless) points.push(pointOf(world.run(), AT_THE_END[kind]));
  const { messages, copies } = costsOf(world.run());
  return { points, costs: { messages, copies } };
};

const scheduleText = ({ kind, steps, ending, apart = [] }: ScheduleTrial): string => {
  const strangers = apart.map(([left, right]) => `${left} and ${right} have not met`);
  const all = [...strangers, ...steps, ...(kind === 'hole' ? ending : [])];
  return all.join(', ') || 'nothing, and then every link is healed';
};

/**
 * Compares the layers that the adapter makes from a lab's functions. `place` is the function that combines all of them.
 */
export const inWorlds = (adapter: Adapter, place: Place): Comparison =>
  comparison({
    noun: 'schedule',
    place,
    inputs: ({ random }) => drawTrials(random),
    observe(parts, trial: ScheduleTrial, others) {
      const layers = { ...others, ...adapter(parts, others) };
      return look(trial, () => layers);
    },
    smaller: (trial) => smallerSchedules(trial),
    inputText: scheduleText,
    costWords: { copies: 'sent again to one node' },
  });
