/**
 * Converts a run in the simulator of `explore` into the lines of text that a replay prints. A turn is all that a node
 * does for one event.
 */
import type { TraceLine } from '#checkpoint';
import { isAction, type Cause, type Effect, type Message } from '#reference/sim/protocol/events.ts';
import { tagOf, valueText } from '#reference/sim/protocol/json.ts';
import { storyOf } from '#reference/sim/protocol/show/story.ts';
import {
  causeText,
  effectText,
  type DescribedEffect,
  type Turn,
} from '#reference/sim/protocol/show/turns.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { answerText, operationText } from './operations.ts';

export interface Line extends TraceLine {
  readonly on: Cause['on'] | Effect['on'];
  /** The turn that the line belongs to. It is missing in a line that describes no event. */
  readonly turn?: Turn;
  /** The effect, if the line is about a store. */
  readonly stored?: DescribedEffect;
  /** The actions that the text names. `place` counts a turn's actions from 0, also one that a crash prevents. */
  readonly actions?: readonly { readonly turnAt: number; readonly place: number }[];
  /** If the failure needs this line, its rank among the needed lines of its kind. */
  readonly rank?: number;
}

/** Whether the code of a node has made a call for this event. For a crash, that is the action which it prevented. */
export const hasCall = (what: Cause | Effect): boolean =>
  isAction(what) || (what.on === 'crash' && what.prevented !== undefined);

/** The actions of a turn among these effects, as a line lists them. */
export const actionsOf = (turn: Turn, effects: readonly Effect[]): NonNullable<Line['actions']> =>
  turn.effects
    .filter(hasCall)
    .flatMap((effect, place) => (effects.includes(effect) ? { turnAt: turn.at, place } : []));

/** The message that causes a turn. */
export const messageIn = (cause: Cause | Effect | undefined): Message | undefined =>
  cause && 'message' in cause ? cause.message : undefined;

/** The type of a message, or its whole content if it has no type. */
export const typeOf = (body: unknown): string => tagOf(body) ?? valueText(body);

/**
 * An effect in words. A verdict has only a few lines of the run, so a store has its whole value, and a crash names the
 * action that it prevents without its content.
 */
export const labText = (effect: DescribedEffect): string => {
  if (effect.on === 'store') return `stores ${valueText(effect.value)}`;
  if (effect.on !== 'crash' || !effect.prevented) return effectText(effect);
  const { prevented } = effect;
  return prevented.on === 'send'
    ? `crashes before it sends ${typeOf(prevented.value)} to ${prevented.to}`
    : `crashes before it ${prevented.on}s`;
};

/**
 * Returns the lines of a turn. A sent message is appended to the line before, and only by its type. Its content is
 * shown where it arrives.
 */
const turnLines = ({ nodes: { history } }: World, turn: Turn): Line[] => {
  const { node, atMs, cause, effects } = turn;
  const lines: Line[] = [];
  const add = (on: Line['on'], text: string, more: Partial<Line> = {}): void =>
    void lines.push({ atMs, on, turn, text, ...(on === 'print' && { printed: true }), ...more });
  if (cause?.on === 'request') add(cause.on, `${node} is asked: ${operationText(cause.value)}`);
  else if (cause) add(cause.on, causeText(node, cause));
  let sent: string | undefined;
  let place = 0;
  for (const effect of effects) {
    const actions = hasCall(effect) ? [{ turnAt: turn.at, place: place++ }] : [];
    if (effect.on !== 'send') {
      const call =
        effect.on === 'answer' && history.find((each) => each.invokedAt === effect.invokedAt);
      const text = call ? answerText(call) : `${node} ${labText(effect)}`;
      add(effect.on, text, { actions, ...(effect.on === 'store' && { stored: effect }) });
      sent = undefined;
      continue;
    }
    const { body, to } = effect.message;
    const type = typeOf(body);
    const last = lines.at(-1)!;
    const more = type === sent ? `, ${to}` : `; sends ${type} to ${to}`;
    if (last.printed) add('send', `${node} sends ${type} to ${to}`, { actions });
    else
      lines[lines.length - 1] = {
        ...last,
        text: last.text + more,
        actions: [...(last.actions ?? []), ...actions],
      };
    sent = type;
  }
  return lines;
};

/**
 * Describes whether a waiting node has a timer, so that it would act again by itself. If it has none, the nodes that
 * have involved it in a request are considered.
 */
const timerText = ({ nodes }: World, node: string): string => {
  const senders = nodes.named(node)!.delivered.map(({ from }) => from);
  const callers = nodes.history.map((call) => call.node).filter((name) => senders.includes(name));
  const names = [...new Set([node, ...callers])];
  const dueMsOf = (name: string): number => Math.min(...nodes.named(name)!.timers.values());
  const next = names.find((name) => dueMsOf(name) < Infinity);
  if (next)
    return `in the end, the next timer of ${next} has ${(dueMsOf(next) - nodes.nowMs) / 1_000} s left`;
  return `in the end, ${names.join(' and ')} ${names.length > 1 ? 'have' : 'has'} no timer set`;
};

/**
 * Returns all lines of a run. The event that is marked as bad is the last thing that users saw in the last turn, or
 * else the cause of that turn.
 *
 * @param node the node that the finding is about.
 * @param keptAt the first events of turns that must have lines, however long the run is.
 */
export const linesOf = (
  world: World,
  node: string | undefined,
  keptAt?: ReadonlySet<number>,
): readonly Line[] => {
  const { turns, gap } = storyOf(world, 'needed', keptAt);
  const blocks = turns.map((turn) => turnLines(world, turn));
  const last = blocks.at(-1);
  if (last && world.broken && world.endsInTurn) {
    const seen = last.findLastIndex(({ on }) => on === 'answer' || on === 'emit');
    last[Math.max(0, seen)] = { ...last[Math.max(0, seen)]!, bad: true };
  }
  if (gap) blocks.splice(gap.before, 0, [{ on: 'skip', text: `(${gap.words})` }]);
  if (node !== undefined && !world.endsInTurn)
    blocks.push([{ on: 'timer', atMs: world.nodes.nowMs, text: timerText(world, node) }]);
  return blocks.flat();
};

/** A run in which no time passes shows no times. */
export const plainLines = ({ nodes }: World, lines: readonly Line[]): readonly TraceLine[] =>
  lines.map(({ atMs, text, bad, printed, isNeeded }) => ({
    ...(nodes.nowMs > 0 && atMs !== undefined && { atMs }),
    text,
    ...(bad && { bad }),
    ...(printed && { printed }),
    ...(isNeeded && { isNeeded }),
  }));
