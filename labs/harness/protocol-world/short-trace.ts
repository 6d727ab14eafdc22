/** Cuts the trace of a failing run to the few lines of a verdict, and keeps those that the failure needs. */
import { GAP } from '#checkpoint';
import type { Line } from './lines.ts';
import type { Needs } from './needed.ts';
import { hasParts } from './stores.ts';

/** The most events that a short trace has. */
export const LINES_MAX = 8;

/** Gives the lines of the needed events their rank. A store that names its timer as its cause stands for that timer. */
export const withRanks = (lines: readonly Line[], { events }: Needs): readonly Line[] => {
  const byTurn = Map.groupBy(events, ({ at }) => at);
  return lines.map((line) => {
    const { turn, stored } = line;
    const needed = byTurn.get(turn?.at ?? -1)?.find(({ on }) => {
      const store = on === 'timer' ? turn!.effects.find(hasParts) : undefined;
      return store ? store === stored : on === line.on;
    });
    return needed ? { ...line, rank: needed.rank } : line;
  });
};

/** The lowest rank of lines that are joined into one. */
export const joinedRank = (lines: readonly Line[]): Pick<Line, 'rank'> => {
  const ranks = lines.flatMap(({ rank }) => rank ?? []);
  return ranks.length > 0 ? { rank: Math.min(...ranks) } : {};
};

/** Joins a crash and the restart that follows it directly. */
const withJoinedRestarts = (lines: readonly Line[]): readonly Line[] => {
  const isPair = (at: number): boolean => {
    const [stop, restart] = [lines[at], lines[at + 1]];
    if (stop?.on !== 'stop' || restart?.on !== 'restart') return false;
    const [first, second] = [stop.turn!, restart.turn!];
    return first.at + 1 === second.at && first.node === second.node && first.atMs === second.atMs;
  };
  return lines.flatMap((line, at) => {
    if (!isPair(at - 1)) return isPair(at) ? [] : line;
    const text = line.text.replace(' restarts', ' crashes and restarts');
    return { ...line, text, ...joinedRank([lines[at - 1]!, line]) };
  });
};

/** The `input` of a verdict shows these events too. So they are left out first, and need no dots. */
const isInInput = ({ on }: Line): boolean => on === 'request' || on === 'calm';

/**
 * Keeps the needed lines, then the other lines of their turns, and then those with the lowest `orderOf`. From the first
 * of these on, what the code has printed stays too, and three dots stand for lines that are left out.
 */
export const shortTraceOf = (
  telling: readonly Line[],
  { isFiller }: Needs,
  orderOf: (line: Line) => number,
): readonly Line[] => {
  const lines = withJoinedRestarts(telling);
  // A line without a turn either ends the trace, or counts the events that a replay leaves out.
  const events = lines.filter(({ printed, turn, on }) => !printed && (turn || on !== 'skip'));
  const rankOf = ({ bad, turn, rank = Infinity }: Line): number => (bad || !turn ? -1 : rank);
  const needed = events
    .filter((line) => rankOf(line) < Infinity)
    .sort((a, b) => rankOf(a) - rankOf(b));
  const turns = new Set(needed.map(({ turn }) => turn));
  const others = events.toSorted(
    (a, b) => Number(isInInput(a)) - Number(isInInput(b)) || orderOf(a) - orderOf(b),
  );
  const best = new Set([
    ...needed,
    ...others.filter(({ turn }) => turns.has(turn)),
    ...others.filter(({ turn }) => turn && !isFiller(turn)),
  ]);
  const kept = new Set(best.values().take(LINES_MAX));
  const firstAt = kept.size < events.length ? lines.findIndex((line) => kept.has(line)) : 0;
  return lines
    .slice(firstAt)
    .filter((line) => kept.has(line) || !isInInput(line))
    .map((line): Line => {
      if (!line.printed && !kept.has(line)) return { on: 'skip', text: GAP };
      return needed.includes(line) ? { ...line, isNeeded: true } : line;
    })
    .filter(({ text }, at, all) => text !== GAP || all[at - 1]?.text !== GAP);
};
