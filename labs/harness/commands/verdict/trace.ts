/** Formats the events of a trace for the terminal, and chooses those that a verdict has room for. */
import { asWritten } from '#reference/terminal/commands-here.ts';
import { timesOf } from '../../verdict/times.ts';
import type { TraceLine } from '#checkpoint';
import { COLUMNS_MAX, hanging, type Paint } from '#labs/harness/context/layout.ts';
import type { Room } from './room.ts';

const BAD_MARK = '  >  ';

/** Appends the mark to the last line, or puts it on a new line if there is no room. */
export const withMark = (
  lines: readonly string[],
  mark: string,
  indent: number,
): readonly string[] => {
  const last = lines.at(-1)!;
  return last.length + mark.length <= COLUMNS_MAX
    ? [...lines.slice(0, -1), last + mark]
    : [...lines, ' '.repeat(indent) + mark.trim()];
};

/**
 * Formats each event in at most `linesMax` lines, with the times aligned. The first bad event is marked at both ends,
 * and is never cut.
 */
export const eventLines = (
  events: readonly TraceLine[],
  paint: Paint,
  linesMax?: number,
): string[] => {
  const shown = timesOf(events).map((time) => time && `t=${time}  `);
  const width = Math.max(0, ...shown.map(({ length }) => length));
  return events.flatMap(({ text, bad = false, printed, mark = 'first bad event' }, index) => {
    const lead = (bad ? BAD_MARK : '     ') + shown[index]!.padStart(width);
    // If the lines are limited, a printed object loses its line breaks, so that more of it is shown.
    const own = printed ? asWritten(text) : text;
    const words = printed && linesMax !== undefined ? own.replaceAll(/\s+/g, ' ') : own;
    const lines = hanging(lead, words, bad ? undefined : linesMax);
    return bad ? withMark(lines, ` <- ${mark}`, lead.length).map((line) => paint.bad(line)) : lines;
  });
};

const GAP = '...';

/**
 * The events nearest to the first bad one, or to the end if none is bad, and the last printed lines. Three dots stand
 * for events that are left out, unless there is room for only one event.
 */
export const traceIn = (trace: readonly TraceLine[], room: Room): readonly TraceLine[] => {
  const events = trace.filter(({ printed }) => !printed);
  const end = events.findIndex(({ bad }) => bad) + 1 || events.length;
  const start = Math.max(0, end - room.events);
  const prints = trace.filter(({ printed }) => printed);
  const kept = new Set([
    ...events.slice(start, start + room.events),
    ...prints.slice(Math.max(0, prints.length - room.prints)),
  ]);
  return trace
    .filter((line) => kept.has(line) || (!line.printed && room.events > 1))
    .map((line) => (kept.has(line) ? line : { text: GAP }))
    .filter(({ text }, index, lines) => text !== GAP || lines[index - 1]?.text !== GAP);
};
