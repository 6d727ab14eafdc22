/** Formats a failing run of `explore` as text: what is wrong, a line for each turn, and the option that replays it. */
import { printable } from '#reference/terminal/printable.ts';
import type { Effect } from '../events.ts';
import { valueText } from '../json.ts';
import { replayOption } from '../steps.ts';
import type { World } from '../world.ts';
import { causeText, effectText, storyOf, type Turn } from './story.ts';

const COLUMNS = 80;
/** More consecutive losses than this are printed as one line. */
const LOSSES_MAX = 4;

/** The sends of a broadcast are one phrase. */
const phrasesOf = (effects: readonly Effect[]): string[] => {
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

/** One line if it has room, or else a line for each effect. */
const turnLines = ({ node, cause, effects }: Turn, room: number): string[] => {
  const phrases = phrasesOf(effects);
  if (!cause) return [`${node} ${phrases.join('; ')}`];
  const head = causeText(node, cause);
  const whole = [head, ...phrases].join('; ');
  return whole.length <= room ? [whole] : [head, ...phrases.map((phrase) => `  ${phrase}`)];
};

/** In a long series of losses, the first turn gets one summary line and the others get none. Otherwise undefined. */
const lossLines = (turns: readonly Turn[], place: number): string[] | undefined => {
  const isOther = ({ cause }: Turn): boolean => cause?.on !== 'lose';
  const first = turns.findLastIndex((turn, at) => at <= place && isOther(turn)) + 1;
  const end = turns.findIndex((turn, at) => at >= place && isOther(turn));
  const losses = turns.slice(first, end < 0 ? undefined : end);
  if (losses.length <= LOSSES_MAX) return undefined;
  const receivers = [...new Set(losses.map(({ node }) => node))].join(', ');
  return place === first ? [`${losses.length} messages to ${receivers} are lost`] : [];
};

const traceLines = (world: World): string[] => {
  const { turns, gap } = storyOf(world);
  const digits = turns.every(({ atMs }) => atMs % 100 === 0) ? 1 : 3;
  const timeOf = (atMs: number): string => `${(atMs / 1_000).toFixed(digits)} s  `;
  const endMs = turns.at(-1)?.atMs ?? 0;
  const width = endMs > 0 ? timeOf(endMs).length : 0;
  const margin = ' '.repeat(2 + width);
  const blocks = turns.map((turn, place) => {
    const mark = world.endsInTurn && place === turns.length - 1 ? '> ' : '  ';
    const time = width > 0 && turn.atMs !== turns[place - 1]?.atMs ? timeOf(turn.atMs) : '';
    const lines = lossLines(turns, place) ?? turnLines(turn, COLUMNS - margin.length);
    return lines.map((line, row) => (row === 0 ? mark + time.padStart(width) : margin) + line);
  });
  if (gap) blocks.splice(gap.before, 0, [`${margin}(${gap.words})`]);
  return blocks.flat();
};

/**
 * The final views of the nodes. They are printed if a liveness property fails, because it judges the end of the run.
 */
const endLines = ({ endsInTurn, nodes }: World): string[] =>
  endsInTurn
    ? []
    : nodes.views().map(([node, view]) => `In the end, ${node} shows ${valueText(view)}`);

/** `advice` has the lines that follow the run. */
export const failureText = (world: World, advice: readonly string[]): string => {
  const { message, saw, where } = world.broken!;
  return [
    ...`${message}${saw === undefined ? '' : `\nSeen: ${saw}`}`.split('\n'),
    ...(where === undefined ? [] : [`Look at ${where}`]),
    ...traceLines(world),
    ...endLines(world),
    ...advice,
    replayOption(world),
  ]
    .map(printable)
    .join('\n');
};
