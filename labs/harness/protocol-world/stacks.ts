/**
 * Captures the stack traces of the actions in a failing run, from which the grader finds the learner's source lines.
 * The run is played once more for this, so that a run that passes pays nothing.
 */
import type { TraceLine } from '#checkpoint';
import { World } from '#reference/sim/protocol/world.ts';
import { quietly } from '../world/hearing.ts';
import { hasCall, type Line } from './lines.ts';

/** The learner's frame comes right after those of the host. Deeper frames would only make equal stacks differ. */
const FRAMES_MAX = 12;

/** A line whose stack traces are indexes into one list, because thousands of lines share a few stack traces. */
export interface PackedLine extends TraceLine {
  readonly stackIndexes?: readonly number[];
}

/** The distinct stack traces of a run, and their indexes for the actions of a line. */
export interface Stacks {
  readonly texts: readonly string[];
  /** The distinct stack traces of the first store that each crash has cut off, with a node of each. */
  readonly lostStores: readonly (readonly [stack: string, node: string])[];
  readonly indexesOf: (line: Pick<Line, 'actions'>) => readonly number[];
}

/** Repeats the run of `failed` with `drive`, up to the last action of these lines. */
export const stacksOf = (
  failed: World,
  drive: (world: World) => void,
  lines: readonly Pick<Line, 'actions'>[],
): Stacks => {
  // The repetition has no events for views and prints, so actions are matched by their count.
  let count = 0;
  const counts = failed.nodes.events.map(({ what }) => (hasCall(what) ? count++ : count));
  const numbersOf = ({ actions = [] }: Pick<Line, 'actions'>): number[] =>
    actions.map(({ turnAt, place }) => counts[turnAt]! + place);
  const wanted = new Set(lines.flatMap(numbersOf));
  const indexes = new Map<number, number>();
  const texts = new Map<string, number>();

  const invariants = { 'a stack is missing': () => indexes.size < wanted.size };
  const protocol = { ...failed.subject.protocol, invariants, always: {}, eventually: {} };
  const world = new World({ ...failed.subject, protocol }, failed.seed);
  const lostStores = new Map<string, string>();
  let [number, wasLive, hasLostStore] = [-1, true, false];
  world.nodes.onAction = (node, on, isLive) => {
    // After a crash the handler runs on, but only its next action has an event.
    const hasEvent = isLive || wasLive;
    wasLive = isLive;
    if (isLive) hasLostStore = false;
    const isWanted = hasEvent && wanted.has(++number);
    const isLostStore = !isLive && on === 'store' && !hasLostStore;
    if (!isWanted && !isLostStore) return;
    const text = (new Error().stack ?? '').split('\n', FRAMES_MAX).join('\n');
    if (isLostStore) {
      lostStores.set(text, node);
      hasLostStore = true;
    }
    if (!isWanted) return;
    if (!texts.has(text)) texts.set(text, texts.size);
    indexes.set(number, texts.get(text)!);
  };
  quietly(() => world.play(drive));
  return {
    texts: [...texts.keys()],
    lostStores: [...lostStores],
    indexesOf: (line) => [...new Set(numbersOf(line).flatMap((each) => indexes.get(each) ?? []))],
  };
};

/** Gives each line its own stack traces, as the grader expects them. */
export const unpacked = (
  lines: readonly PackedLine[] = [],
  stacks: readonly string[] = [],
): readonly TraceLine[] =>
  lines.map(({ stackIndexes, ...line }) =>
    stackIndexes ? { ...line, stacks: stackIndexes.map((index) => stacks[index]!) } : line,
  );
