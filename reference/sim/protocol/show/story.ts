/**
 * Selects the turns of a run of `explore` that a reader needs (the "story"). A turn is one call of a node's code. The
 * text report and the picture both use this selection.
 */
import { counted } from '#reference/terminal/printable.ts';
import type { World } from '../world.ts';
import { withChanges } from './changes.ts';
import { causeText, effectText, has, sentIn, turnsOf, type Turn } from './turns.ts';

/**
 * Timers and the time after the faults can have thousands of turns. Besides the turns that must be shown (`neededIn`),
 * at most this many distinct ones are shown.
 */
const OPTIONAL_TURNS_MAX = 24;
/**
 * If more turns than this come before the faults end, those in the middle may be left out. Only a run that is not
 * shrunk has so many.
 */
const EARLY_TURNS_MAX = 600;

/** How much a story has: what a reader needs, also every turn until the faults end, or every turn of the run. */
export type Detail = 'needed' | 'early' | 'all';

/** What the reader of a failure of `explore` is told where events are left out. */
export const GAP_HINT = 'the option allEvents: true shows them';

export interface Story {
  readonly turns: readonly Turn[];
  /** The first starts that do nothing but store and show a view. */
  readonly starts: readonly Turn[];
  /** A text that says how many turns are left out, and the index of the turn before which it stands. */
  readonly gap: { readonly words: string; readonly before: number } | undefined;
}

/**
 * The turns that must be shown: the steps of the run with the timers that they depend on, its last turn, the arrival of
 * what a node has sent just before it crashed, and each node's last change of its view, disk and output.
 */
const neededIn = (
  turns: readonly Turn[],
  endsInTurn: boolean,
  hasAllTimers: boolean,
): ReadonlySet<Turn> => {
  const calmAt = turns.findLast(({ cause }) => cause?.on === 'calm')?.at ?? Infinity;
  const early = turns.filter(({ at }) => at <= calmAt);
  if (!hasAllTimers) early.splice(EARLY_TURNS_MAX / 2, early.length - EARLY_TURNS_MAX);
  const moved = new Set(early.map(({ cause }) => cause && 'message' in cause && cause.message));
  const lastSent = new Set(early.filter((turn) => has(turn, 'crash')).flatMap(sentIn));
  const lastChanges = (['view', 'store', 'emit'] as const).flatMap((kind) => [
    ...new Map(turns.filter((turn) => has(turn, kind)).map((turn) => [turn.node, turn])).values(),
  ]);
  return new Set([
    ...early.filter(
      (turn) =>
        hasAllTimers ||
        turn.cause?.on !== 'timer' ||
        has(turn, 'answer', 'emit', 'crash') ||
        sentIn(turn).some((message) => moved.has(message)),
    ),
    ...turns.filter((turn) => turn.cause?.on === 'request' || has(turn, 'answer')),
    ...turns.filter(({ cause }) => cause?.on === 'receive' && lastSent.has(cause.message)),
    ...lastChanges,
    ...(endsInTurn ? turns.slice(-1) : []),
  ]);
};

/** The story of a run that is shown. It also has the turns that begin with the events whose indexes are in `keptAt`. */
export const storyOf = (
  world: World,
  detail: Detail = 'needed',
  keptAt: ReadonlySet<number> = new Set(),
): Story => {
  const { nodes, endsInTurn } = world;
  const plain = turnsOf(nodes.events);
  const all = withChanges(world, plain, detail === 'all').filter(
    ({ cause, effects }) => cause !== undefined || effects.length > 0,
  );
  // The tick of a clock is news after all, if nothing else happens when the run fails.
  if (endsInTurn && all.at(-1)?.atMs !== plain.at(-1)?.atMs) all.push(plain.at(-1)!);
  if (detail === 'all') return { turns: all, starts: [], gap: undefined };
  const isLast = (turn: Turn): boolean => endsInTurn && turn === all.at(-1);
  const isPlainStart = (turn: Turn): boolean =>
    turn.cause?.on === 'start' && !has(turn, 'send', 'emit', 'crash', 'print') && !isLast(turn);
  const isIdle = (turn: Turn): boolean =>
    turn.cause?.on === 'timer' && turn.effects.length === 0 && !isLast(turn);
  const told = all.filter((turn) => !isPlainStart(turn) && (!isIdle(turn) || keptAt.has(turn.at)));
  const needed = neededIn(told, endsInTurn, detail === 'early');
  const seen = new Set<string>();
  const isShown = (turn: Turn): boolean => {
    if (needed.has(turn) || keptAt.has(turn.at)) return true;
    if (seen.size >= OPTIONAL_TURNS_MAX) return false;
    const { node, cause, effects } = turn;
    const words = [cause && causeText(node, cause), ...effects.map(effectText)].join();
    return seen.size < seen.add(words).size;
  };
  const turns = told.filter(isShown);
  const shown = new Set(turns);
  const lastOmitted = told.findLast((turn) => !shown.has(turn));
  const words = `${counted(told.length - turns.length, 'more event is', 'more events are')} left out`;
  const before = lastOmitted && turns.filter(({ at }) => at < lastOmitted.at).length;
  return {
    turns,
    starts: all.filter(isPlainStart),
    gap: before === undefined ? undefined : { words, before },
  };
};
