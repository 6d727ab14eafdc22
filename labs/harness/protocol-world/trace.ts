/** Chooses the few lines of a failing run that a verdict shows. */
import { effectText } from '#reference/sim/protocol/show/story.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { messageIn, type Line } from './lines.ts';

const LINES_MAX = 8;

const FAULTS: readonly Line['on'][] = ['stop', 'crash', 'restart', 'calm'];
/** Messages and timers are the means of a design. What they lead to has a line of its own. */
const MEANS: readonly Line['on'][] = ['start', 'receive', 'send', 'timer', 'lose', 'skip', 'view'];

/** Whether this node gets a message that stems from before its latest request, such as the reply to an earlier one. */
const isOldNews = ({ nodes }: World, { on, turn }: Line, node: string | undefined): boolean => {
  const message = messageIn(turn?.cause);
  const askedAt = nodes.history.findLast((call) => call.node === node)?.invokedAt;
  if (on !== 'receive' || !message || message.to !== node || turn!.at < (askedAt ?? Infinity))
    return false;
  return (messageIn(nodes.events[message.turnAt]!.what) ?? message).sentAt < askedAt!;
};

/** Leaves out a request if nothing but stores comes before its answer, and joins equal stores in a row. */
const shortened = (lines: readonly Line[]): readonly Line[] => {
  const storeOf = (line: Line | undefined): string | undefined => {
    const store = line?.on === 'store' && line.turn!.effects.filter(({ on }) => on === 'store');
    return store && store.length === 1 ? effectText(store[0]!) : undefined;
  };
  return lines.flatMap((line, at): Line[] => {
    if (line.on === 'request' && !line.bad) {
      const next = lines.slice(at + 1).find(({ on }) => on !== 'store' && on !== 'print');
      return next?.on === 'answer' && next.turn!.node === line.turn!.node ? [] : [line];
    }
    const stored = storeOf(line);
    if (stored === undefined) return [line];
    if (storeOf(lines[at + 1]) === stored) return [];
    const first = lines.findLastIndex((each, place) => place < at && storeOf(each) !== stored) + 1;
    const names = lines.slice(first, at + 1).map(({ turn }) => turn!.node);
    return [first === at ? line : { ...line, text: `${names.join(', ')}: each ${stored}` }];
  });
};

const withJoinedLosses = (lines: readonly Line[]): readonly Line[] =>
  lines.flatMap((line, at) => {
    if (line.on === 'lose' && lines[at + 1]?.on === 'lose') return [];
    const count = at - lines.findLastIndex(({ on }, place) => place <= at && on !== 'lose');
    return count > 1 ? { ...line, text: `${count} messages are lost` } : line;
  });

/** If something never happens, the trace has the faults, and what the waiting node has sent and received. */
const tellingLines = (
  world: World,
  lines: readonly Line[],
  node: string | undefined,
): readonly Line[] => {
  if (!world.endsInTurn) {
    const involves = ({ on, turn }: Line): boolean =>
      !turn ||
      !node ||
      FAULTS.includes(on) ||
      [turn.node, messageIn(turn.cause)?.from].includes(node);
    return withJoinedLosses(lines.filter(involves));
  }
  const isCutOff = ({ turn }: Line): boolean =>
    turn?.effects.some(({ on }) => on === 'crash') === true;
  return shortened(
    lines.filter(
      (line) =>
        line.bad === true ||
        !MEANS.includes(line.on) ||
        isCutOff(line) ||
        isOldNews(world, line, node),
    ),
  );
};

/** @param node the node that the finding is about. */
export const traceOf = (
  world: World,
  lines: readonly Line[],
  node: string | undefined,
): readonly Line[] => {
  const telling = tellingLines(world, lines, node);
  const first = telling.filter(({ printed }) => !printed).at(-LINES_MAX);
  return first ? telling.slice(telling.indexOf(first)) : telling;
};
