/** A run as the lines of a replay, and the few of them that a verdict shows. */
import type { TraceLine } from '#checkpoint';
import type { Cause, Effect } from '#reference/sim/protocol/events.ts';
import { tagOf, valueText } from '#reference/sim/protocol/json.ts';
import { causeText, effectText, storyOf, type Turn } from '#reference/sim/protocol/show/story.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { operationText } from './operations.ts';

const TRACE_LINES_MAX = 8;

interface Line extends TraceLine {
  readonly on: Cause['on'] | Effect['on'];
  /** The node of its turn, and the sender of the message that causes the turn. */
  readonly nodes: readonly string[];
  /** The node crashes in this turn. */
  readonly isCutOff?: boolean;
}

/** What a node sends is added to the line before, and only by its type: its content stands where it arrives. */
const turnLines = ({ node, atMs, cause, effects }: Turn): Line[] => {
  const nodes = cause && 'message' in cause ? [node, cause.message.from] : [node];
  const isCutOff = effects.some(({ on }) => on === 'crash');
  const lines: Line[] = [];
  const add = (on: Line['on'], text: string): void =>
    void lines.push({ atMs, on, nodes, isCutOff, text, ...(on === 'print' && { printed: true }) });
  if (cause?.on === 'request') add(cause.on, `${node} is asked: ${operationText(cause.value)}`);
  else if (cause) add(cause.on, causeText(node, cause));
  let sent: string | undefined;
  for (const effect of effects) {
    if (effect.on !== 'send') {
      add(effect.on, `${node} ${effectText(effect)}`);
      sent = undefined;
      continue;
    }
    const { body, to } = effect.message;
    const type = tagOf(body) ?? valueText(body);
    const last = lines.at(-1)!;
    const more = type === sent ? `, ${to}` : `; sends ${type} to ${to}`;
    if (last.printed) add('send', `${node} sends ${type} to ${to}`);
    else lines[lines.length - 1] = { ...last, text: last.text + more };
    sent = type;
  }
  return lines;
};

/** The first bad event is the last thing that users saw in the last turn, or else what began that turn. */
const linesIn = (world: World): readonly Line[] => {
  const { turns, gap } = storyOf(world);
  const blocks = turns.map(turnLines);
  const last = blocks.at(-1);
  if (last && world.broken && world.endsInTurn) {
    const seen = last.findLastIndex(({ on }) => on === 'answer' || on === 'emit');
    last[Math.max(0, seen)] = { ...last[Math.max(0, seen)]!, bad: true };
  }
  if (gap) blocks.splice(gap.before, 0, [{ on: 'skip', nodes: [], text: `(${gap.words})` }]);
  return blocks.flat();
};

/** Messages and timers are the means of a design. What they lead to has a line of its own. */
const MEANS: readonly Line['on'][] = ['start', 'receive', 'send', 'timer', 'lose', 'skip', 'view'];

/** If something never happens, the trace shows the faults, and then the last that the waiting node sent and received. */
const tellingLines = (lines: readonly Line[], waiting: string | undefined): readonly Line[] => {
  if (lines.some(({ bad }) => bad))
    return lines.filter(
      ({ on, bad, isCutOff }) => bad === true || isCutOff === true || !MEANS.includes(on),
    );
  const isFault = ({ on }: Line): boolean => ['stop', 'crash', 'restart', 'calm'].includes(on);
  return lines.filter(
    (line) => waiting === undefined || isFault(line) || line.nodes.includes(waiting),
  );
};

/** @param node the node that the finding is about. */
export const tracesOf = (
  world: World,
  node: string | undefined,
): { readonly lines: readonly TraceLine[]; readonly trace: readonly TraceLine[] } => {
  const lines = linesIn(world);
  const telling = tellingLines(lines, node);
  const first = telling.filter(({ printed }) => !printed).at(-TRACE_LINES_MAX);
  const trace = first ? telling.slice(telling.indexOf(first)) : telling;
  const hasTimes = lines.some(({ atMs = 0 }) => atMs > 0);
  const plain = ({ atMs, text, bad, printed }: Line): TraceLine => ({
    ...(hasTimes && atMs !== undefined && { atMs }),
    text,
    ...(bad && { bad }),
    ...(printed && { printed }),
  });
  return { lines: lines.map(plain), trace: trace.map(plain) };
};
