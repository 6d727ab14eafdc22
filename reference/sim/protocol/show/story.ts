/**
 * Selects the turns of a run of `explore` that a reader needs (the "story"), and puts them into words. A turn is one
 * call of a node's code. The text report and the picture both use this selection.
 */
import { counted } from '#reference/terminal/printable.ts';
import { isAction, type Cause, type Effect, type Event, type Message } from '../events.ts';
import { valueText } from '../json.ts';
import type { World } from '../world.ts';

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

/** An event and what the node does because of it. A view can also change by time alone. */
export interface Turn {
  readonly node: string;
  readonly atMs: number;
  /** The index of its first event. */
  readonly at: number;
  readonly cause: Cause | undefined;
  readonly effects: Effect[];
}

export interface Story {
  readonly turns: readonly Turn[];
  /** The first starts that do nothing but store and show a view. */
  readonly starts: readonly Turn[];
  /** A text that says how many turns are left out, and the index of the turn before which it stands. */
  readonly gap: { readonly words: string; readonly before: number } | undefined;
}

export const causeText = (node: string, cause: Cause): string => {
  switch (cause.on) {
    case 'receive':
    case 'copy': {
      const { body, from } = cause.message;
      return `${node} receives ${valueText(body)} from ${from}${cause.on === 'copy' ? ' again' : ''}`;
    }
    case 'lose':
      return `${valueText(cause.message.body)} from ${cause.message.from} to ${node} is lost`;
    case 'skip':
      return `"${cause.step}" is skipped: ${cause.reason}`;
    case 'request':
      return `${node} is asked: ${valueText(cause.value)}`;
    case 'timer':
      return `the timer "${cause.name}" of ${node} runs out`;
    case 'clock': {
      const percent = Number((100 * Math.abs(cause.rate - 1)).toFixed(4));
      const parts = [
        ...(cause.aheadMs > 0 ? [`is ${cause.aheadMs / 1_000} s ahead`] : []),
        ...(percent > 0 ? [`runs ${percent} % ${cause.rate > 1 ? 'fast' : 'slow'}`] : []),
      ];
      return `the clock of ${node} ${parts.join(' and ') || 'is right'}`;
    }
    case 'calm': {
      const { down } = cause;
      if (down.length === 0) return 'the faults end';
      return `the faults end, but ${down.join(' and ')} ${down.length > 1 ? 'stay' : 'stays'} down`;
    }
    default:
      return `${node} ${{ start: 'starts', stop: 'crashes', restart: 'restarts' }[cause.on]}`;
  }
};

/** An effect in words, which continue a sentence that begins with the node's name. */
export const effectText = (effect: Effect): string => {
  if (effect.on === 'crash') return 'crashes';
  if (effect.on === 'print') return `prints: ${effect.text}`;
  if (effect.on === 'send')
    return `sends ${valueText(effect.message.body)} to ${effect.message.to}`;
  if (effect.on === 'answer' && effect.value === undefined) return 'answers';
  const verbs = { store: 'stores', emit: 'emits', answer: 'answers', view: 'now shows' };
  return `${verbs[effect.on]} ${valueText(effect.value)}`;
};

const isEffect = (what: Cause | Effect): what is Effect =>
  isAction(what) || what.on === 'crash' || what.on === 'view' || what.on === 'print';

const turnsOf = (events: readonly Event[]): Turn[] => {
  const turns: Turn[] = [];
  for (const [at, { node, atMs, what }] of events.entries()) {
    const last = turns.at(-1);
    if (!isEffect(what)) turns.push({ at, node, atMs, cause: what, effects: [] });
    else if (last?.node === node && last.atMs === atMs) last.effects.push(what);
    else turns.push({ at, node, atMs, cause: undefined, effects: [what] });
  }
  return turns;
};

export const sentIn = ({ effects }: Turn): Message[] =>
  effects.flatMap((effect) => (effect.on === 'send' ? [effect.message] : []));

const has = ({ effects }: Turn, ...kinds: Effect['on'][]): boolean =>
  effects.some(({ on }) => kinds.includes(on));

/**
 * The turns that must be shown: the steps of the run with the timers that they depend on, its last turn, and each
 * node's last change of its view, disk and output.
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
    ...lastChanges,
    ...(endsInTurn ? turns.slice(-1) : []),
  ]);
};

/** With `hasAllTimers`, no turn is left out before the faults end. */
export const storyOf = ({ nodes, endsInTurn }: World, hasAllTimers = false): Story => {
  const all = turnsOf(nodes.events);
  const isLast = (turn: Turn): boolean => endsInTurn && turn === all.at(-1);
  const isPlainStart = (turn: Turn): boolean =>
    turn.cause?.on === 'start' && !has(turn, 'send', 'emit', 'crash', 'print') && !isLast(turn);
  const isIdle = (turn: Turn): boolean =>
    turn.cause?.on === 'timer' && turn.effects.length === 0 && !isLast(turn);
  const told = all.filter((turn) => !isPlainStart(turn) && !isIdle(turn));
  const needed = neededIn(told, endsInTurn, hasAllTimers);
  const seen = new Set<string>();
  const isShown = (turn: Turn): boolean => {
    if (needed.has(turn)) return true;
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
