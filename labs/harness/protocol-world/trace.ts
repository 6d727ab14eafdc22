/** Chooses the few lines of a failing run in the simulator of `explore` that a verdict shows. */
import type { World } from '#reference/sim/protocol/world.ts';
import { messageIn, type Line } from './lines.ts';
import type { Needs } from './needed.ts';
import { joinedRank, LINES_MAX, shortTraceOf } from './short-trace.ts';
import { hasParts, withChangesOnly } from './stores.ts';

const FAULTS: readonly Line['on'][] = ['stop', 'crash', 'restart', 'calm'];
/**
 * The kinds of lines, such as messages and timers, that show only how a design works. What they lead to has a line of
 * its own.
 */
const MEANS: readonly Line['on'][] = ['start', 'receive', 'send', 'timer', 'lose', 'skip', 'view'];

/** Whether this node gets a message that stems from before its latest request, such as the reply to an earlier one. */
const isOldNews = ({ nodes }: World, { on, turn }: Line, node: string | undefined): boolean => {
  const message = messageIn(turn?.cause);
  const askedAt = nodes.history.findLast((call) => call.node === node)?.invokedAt;
  if (on !== 'receive' || !message || message.to !== node || turn!.at < (askedAt ?? Infinity))
    return false;
  return (messageIn(nodes.events[message.turnAt]!.what) ?? message).sentAt < askedAt!;
};

/**
 * Whether a line can be left out because it is about the last requests, which only read the result. Of these, a trace
 * needs only a wrong answer, or the first request that has to wait.
 */
const isLastLook = ({ nodes: { history } }: World, { on, turn, bad }: Line): boolean => {
  if (bad || (on !== 'request' && on !== 'answer')) return false;
  const call = history.find(({ last, invokedAt }) => last && invokedAt === turn!.at);
  if (!call) return false;
  const isFirstOpen = call === history.find(({ response, crashed }) => !response && !crashed);
  return call.response ? turn!.effects.some((effect) => effect.on === 'answer') : !isFirstOpen;
};

/** Leaves out a request if nothing but stores comes before its answer, and joins equal stores in a row. */
const shortened = (lines: readonly Line[]): readonly Line[] => {
  const storeOf = (line: Line | undefined): string | undefined => {
    const isOnly =
      line?.stored && line.turn!.effects.filter(({ on }) => on === 'store').length === 1;
    return isOnly ? line.text.slice(line.turn!.node.length + 1).split('; sends ')[0] : undefined;
  };
  return lines.flatMap((line, at): Line[] => {
    if (line.on === 'request' && !line.bad && line.rank === undefined) {
      const next = lines.slice(at + 1).find(({ on }) => on !== 'store' && on !== 'print');
      return next?.on === 'answer' && next.turn!.node === line.turn!.node ? [] : [line];
    }
    const stored = storeOf(line);
    if (stored === undefined) return [line];
    if (storeOf(lines[at + 1]) === stored) return [];
    const first = lines.findLastIndex((each, place) => place < at && storeOf(each) !== stored) + 1;
    if (first === at) return [line];
    const joined = lines.slice(first, at + 1);
    const text = `${joined.map(({ turn }) => turn!.node).join(', ')}: each ${stored}`;
    const actions = joined.map((each) => each.actions![0]!);
    return [{ ...line, text, actions, ...joinedRank(joined) }];
  });
};

/** Joins losses in a row. They are counted in the run, because a long run has no line for some of them. */
export const withJoinedLosses = ({ nodes }: World, all: readonly Line[]): readonly Line[] => {
  const lines = all.filter(
    ({ turn }, at) => turn || all[at - 1]?.on !== 'lose' || all[at + 1]?.on !== 'lose',
  );
  let first = 0;
  return lines.flatMap((line, at) => {
    if (line.on !== 'lose') return line;
    if (lines[at - 1]?.on !== 'lose') first = at;
    if (lines[at + 1]?.on === 'lose') return [];
    const joined = lines.slice(first, at + 1);
    const events = nodes.events.slice(joined[0]!.turn!.at, line.turn!.at + 1);
    const count = events.filter(({ what }) => what.on === 'lose').length;
    return count > 1
      ? { ...line, text: `${count} messages are lost`, ...joinedRank(joined) }
      : line;
  });
};

/**
 * Returns the lines that explain the failure. If something never happens, these are the faults, and what the waiting
 * node has sent and received.
 */
const tellingLines = (
  world: World,
  all: readonly Line[],
  node: string | undefined,
): readonly Line[] => {
  const lines = all.filter((line) => !isLastLook(world, line)).map(withChangesOnly);
  if (!world.endsInTurn) {
    const involves = ({ on, turn }: Line): boolean =>
      !turn ||
      !node ||
      FAULTS.includes(on) ||
      [turn.node, messageIn(turn.cause)?.from].includes(node);
    // The line of such a store names its cause, and shows who holds what.
    const isCause = ({ on, turn, text }: Line): boolean =>
      on === 'receive' && !text.includes('; sends ') && turn!.effects.some(hasParts);
    return withJoinedLosses(
      world,
      lines.filter(
        (line) =>
          line.rank !== undefined || hasParts(line.stored) || (involves(line) && !isCause(line)),
      ),
    );
  }
  const isCutOff = ({ turn }: Line): boolean =>
    turn?.effects.some(({ on }) => on === 'crash') === true;
  // If a last request shows the failure, and no node has stored anything, only the messages can explain it.
  const isBare = world.nodes.history.at(-1)?.last && !lines.some(({ stored }) => stored);
  const means = isBare ? MEANS.filter((on) => on !== 'receive') : MEANS;
  // A node that sends what another one stores has made a choice, even if it has stored nothing itself.
  const senders = lines.flatMap(({ stored, turn }) =>
    hasParts(stored) ? (messageIn(turn!.cause)?.turnAt ?? []) : [],
  );
  const isSender = ({ turn, text }: Line): boolean =>
    senders.includes(turn?.at ?? -1) && text.includes('; sends ');
  return shortened(
    withJoinedLosses(world, lines).filter(
      (line) =>
        line.bad === true ||
        line.rank !== undefined ||
        !means.includes(line.on) ||
        isCutOff(line) ||
        isSender(line) ||
        isOldNews(world, line, node),
    ),
  );
};

/**
 * The trace of a verdict about code. Besides the needed lines, it has the latest ones, but a crash that
 * the failure does not need comes last.
 *
 * @param node the node that the finding is about.
 */
export const traceOf = (
  world: World,
  lines: readonly Line[],
  node: string | undefined,
  needs: Needs,
): readonly Line[] =>
  shortTraceOf(tellingLines(world, lines, node), needs, ({ on, turn }) =>
    on === 'stop' || on === 'restart' ? 1 : -(turn?.at ?? 0),
  );

/** The trace of a question, whose few steps the learner has written: the latest lines that explain the failure. */
export const latestLinesOf = (
  world: World,
  lines: readonly Line[],
  node: string | undefined,
): readonly Line[] => {
  const telling = tellingLines(world, lines, node);
  const first = telling.filter(({ printed }) => !printed).at(-LINES_MAX);
  if (!first) return telling;
  const firstAt = telling.indexOf(first);
  // The latest crash or restart is shown, however old it is.
  const crashAt = telling.findLastIndex(({ on }) => FAULTS.includes(on) && on !== 'calm');
  return telling
    .slice(firstAt)
    .with(0, crashAt >= 0 && crashAt < firstAt ? telling[crashAt]! : first);
};
