/** Groups the events of a run of `explore` into turns, and puts their parts into words. */
import {
  isAction,
  type Cause,
  type Effect,
  type Event,
  type Intent,
  type Message,
} from '../events.ts';
import { valueText } from '../json.ts';

/** An effect, with what `changes.ts` has found by comparing it with the node's earlier state. */
export type DescribedEffect = Effect & {
  /** Replaces the usual words, which have the whole value. */
  readonly words?: string;
  /** For a store, what was on the disk before it. */
  readonly before?: unknown;
};

/** One call of a node's code: an event, and what the node does because of it. A view can also change by time alone. */
export interface Turn {
  readonly node: string;
  readonly atMs: number;
  /** The index of its first event. */
  readonly at: number;
  readonly cause: Cause | undefined;
  readonly effects: DescribedEffect[];
}

/** Whether a node does this in a turn, so that it begins no new one. */
export const isEffect = (what: Cause | Effect): what is Effect =>
  isAction(what) || what.on === 'crash' || what.on === 'view' || what.on === 'print';

/** All turns of a run, in order. */
export const turnsOf = (events: readonly Event[]): Turn[] => {
  const turns: Turn[] = [];
  for (const [at, { node, atMs, what }] of events.entries()) {
    const last = turns.at(-1);
    if (!isEffect(what)) turns.push({ at, node, atMs, cause: what, effects: [] });
    else if (last?.node === node && last.atMs === atMs) last.effects.push(what);
    // Views are read after a turn, but one that time has changed was different before that turn began.
    else if (last?.cause && last.atMs === atMs)
      turns.splice(-1, 0, { at: last.at, node, atMs, cause: undefined, effects: [what] });
    else turns.push({ at, node, atMs, cause: undefined, effects: [what] });
  }
  return turns;
};

/** The messages that a node sends in this turn. */
export const sentIn = ({ effects }: Turn): Message[] =>
  effects.flatMap((effect) => (effect.on === 'send' ? [effect.message] : []));

/** Whether the turn has an effect of one of these kinds. */
export const has = ({ effects }: Turn, ...kinds: Effect['on'][]): boolean =>
  effects.some(({ on }) => kinds.includes(on));

/** The last store or view of a turn. */
export const lastOf = (
  { effects }: Turn,
  kind: 'store' | 'view',
): (DescribedEffect & { value: unknown }) | undefined =>
  effects.findLast((effect): effect is DescribedEffect & { value: unknown } => effect.on === kind);

/** A cause as a sentence, without its full stop. */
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

const actionText = (action: Intent): string => {
  if (action.on === 'send') return `sends ${valueText(action.value)} to ${action.to}`;
  return action.value === undefined ? 'answers' : `${action.on}s ${valueText(action.value)}`;
};

/** An effect in words, which continue a sentence that begins with the node's name. */
export const effectText = (effect: DescribedEffect): string => {
  if (effect.words !== undefined) return effect.words;
  switch (effect.on) {
    case 'crash':
      return effect.prevented ? `crashes before it ${actionText(effect.prevented)}` : 'crashes';
    case 'print':
      return `prints: ${effect.text}`;
    case 'view':
      return `now shows ${valueText(effect.value)}`;
    case 'send':
      return actionText({ on: 'send', to: effect.message.to, value: effect.message.body });
    default:
      return actionText(effect);
  }
};
