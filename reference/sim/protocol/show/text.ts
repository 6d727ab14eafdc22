/** Formats a failing run of `explore` as text: what is wrong, a line for each turn, and the option that replays it. */
import { printable } from '#reference/terminal/printable.ts';
import { replayOption } from '../steps.ts';
import type { World } from '../world.ts';
import { stateText } from './state-text.ts';
import { GAP_HINT, storyOf, type Detail, type Story } from './story.ts';
import { causeText, effectText, has, lastOf, type DescribedEffect, type Turn } from './turns.ts';

const COLUMNS = 80;
/** More consecutive losses than this are printed as one line. */
const LOSSES_MAX = 4;

/** The sends of a broadcast are one phrase. */
const phrasesOf = (effects: readonly DescribedEffect[]): string[] => {
  const phrases: string[] = [];
  for (const [place, effect] of effects.entries()) {
    const before = effects[place - 1];
    const isBroadcast =
      effect.on === 'send' &&
      before?.on === 'send' &&
      JSON.stringify(before.message.body) === JSON.stringify(effect.message.body);
    phrases.push(isBroadcast ? `${phrases.pop()!}, ${effect.message.to}` : effectText(effect));
  }
  return phrases;
};

/** One line if it has room, or else the effects follow on as few lines as they need. */
const turnLines = ({ node, cause, effects }: Turn, room: number): string[] => {
  const phrases = phrasesOf(effects);
  if (!cause) return [`${node} ${phrases.join('; ')}`];
  const head = causeText(node, cause);
  const whole = [head, ...phrases].join('; ');
  if (whole.length <= room) return [whole];
  const lines: string[] = [];
  for (const phrase of phrases) {
    const fits = (lines.at(-1)?.length ?? room) + '; '.length + phrase.length <= room;
    lines.push(fits ? `${lines.pop()!}; ${phrase}` : `  ${phrase}`);
  }
  return [head, ...lines];
};

/** In a long series of losses, the first turn gets one summary line and the others get none. */
const lossLines = (turns: readonly Turn[]): ReadonlyMap<Turn, string[]> => {
  const series: Turn[][] = [[]];
  for (const turn of turns)
    if (turn.cause?.on === 'lose') series.at(-1)!.push(turn);
    else series.push([]);
  return new Map(
    series
      .filter(({ length }) => length > LOSSES_MAX)
      .flatMap((losses) => {
        const receivers = [...new Set(losses.map(({ node }) => node))].join(', ');
        const line = `${losses.length} messages to ${receivers} are lost`;
        return losses.map((turn, place) => [turn, place === 0 ? [line] : []]);
      }),
  );
};

const traceLines = (world: World, { turns, gap }: Story, detail: Detail): string[] => {
  const losses = lossLines(detail === 'all' ? [] : turns);
  const digits = turns.every(({ atMs }) => atMs % 100 === 0) ? 1 : 3;
  const timeOf = (atMs: number): string => `${(atMs / 1_000).toFixed(digits)} s  `;
  const endMs = turns.at(-1)?.atMs ?? 0;
  const width = endMs > 0 ? timeOf(endMs).length : 0;
  const margin = ' '.repeat(2 + width);
  const blocks = turns.map((turn, place) => {
    const mark = world.endsInTurn && place === turns.length - 1 ? '> ' : '  ';
    const time = width > 0 && turn.atMs !== turns[place - 1]?.atMs ? timeOf(turn.atMs) : '';
    const lines = losses.get(turn) ?? turnLines(turn, COLUMNS - margin.length);
    return lines.map((line, row) => (row === 0 ? mark + time.padStart(width) : margin) + line);
  });
  if (gap) blocks.splice(gap.before, 0, [`${margin}(${gap.words}; ${GAP_HINT})`]);
  return blocks.flat();
};

/** A line for each different state: `In the end, a, b show 0`. */
const stateLines = (when: string, verb: string, states: readonly [string, unknown][]): string[] =>
  Array.from(Map.groupBy(states, ([, state]) => JSON.stringify(state)).values(), (alike) => {
    const names = alike.map(([node]) => node).join(', ');
    return `${when}, ${names} ${verb}${alike.length > 1 ? '' : 's'} ${stateText(alike[0]![1])}`;
  });

/**
 * The states from which the changes in the trace start, if they have parts. An invariant may also read the view of a
 * node that never changes.
 */
const startLines = ({ subject, broken }: World, { turns, starts }: Story): string[] => {
  const readsViews = Object.hasOwn(subject.protocol.invariants ?? {}, broken!.law);
  const changing = new Set(
    turns.filter((turn) => has(turn, 'store', 'view')).map(({ node }) => node),
  );
  const statesOf = (kind: 'store' | 'view'): [string, unknown][] =>
    starts.flatMap((turn) => {
      const state = lastOf(turn, kind)?.value;
      const isNeeded =
        (readsViews || changing.has(turn.node)) &&
        typeof state === 'object' &&
        Object.keys(state ?? {}).length > 0;
      return isNeeded ? [[turn.node, state]] : [];
    });
  return [
    ...stateLines('At the start', 'store', statesOf('store')),
    ...stateLines('At the start', 'show', statesOf('view')),
  ];
};

/**
 * The final views of the nodes. They are printed if a liveness property fails, because it judges the end of the run.
 */
const endLines = ({ nodes }: World): string[] =>
  stateLines(
    'In the end',
    'show',
    nodes.views().filter(([, view]) => view !== undefined),
  );

/** `advice` has the lines that follow the run. */
export const failureText = (
  world: World,
  advice: readonly string[],
  detail: Detail = 'needed',
): string => {
  const story = storyOf(world, detail);
  const { message, saw, where } = world.broken!;
  return [
    ...`${message}${saw === undefined ? '' : `\nSeen: ${saw}`}`.split('\n'),
    ...(where === undefined ? [] : [`Look at ${where}`]),
    ...(world.endsInTurn ? startLines(world, story) : []),
    ...traceLines(world, story, detail),
    ...(world.endsInTurn ? [] : endLines(world)),
    ...advice,
    replayOption(world),
  ]
    .map(printable)
    .join('\n');
};
