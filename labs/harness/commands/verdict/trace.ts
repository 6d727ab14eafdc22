/** Formats the events of a trace for the terminal, and chooses those that a verdict has room for. */
import { asWritten } from '#reference/terminal/commands-here.ts';
import { sourcesText } from '../../verdict/sources.ts';
import { timesOf } from '../../verdict/times.ts';
import { GAP, type TraceLine } from '#checkpoint';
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

/** Wraps a text and its source lines. Beyond `linesMax` lines, the text is cut, and the sources stay. */
const withSources = (
  lead: string,
  text: string,
  sources: string,
  linesMax: number | undefined,
): string[] => {
  // A line is not broken within the sources.
  const end = sources.replaceAll(/(?<=line) /g, '\u00A0');
  const rowsMax = hanging(lead, text + end, linesMax).length;
  const words = text.split(' ');
  let lines = hanging(lead, text + end);
  while (lines.length > rowsMax && words.pop() !== undefined)
    lines = hanging(lead, `${words.join(' ')} ...${end}`);
  return lines.map((line) => line.replaceAll('\u00A0', ' '));
};

/**
 * Formats each event in at most `linesMax` lines, with the times aligned. The first bad event is marked at both ends,
 * and is never cut. Source lines in `mainFile` are shown without the file's name.
 */
export const eventLines = (
  events: readonly TraceLine[],
  paint: Paint,
  linesMax?: number,
  mainFile?: string,
): string[] => {
  const shown = timesOf(events).map((time) => time && `t=${time}  `);
  const width = Math.max(0, ...shown.map(({ length }) => length));
  return events.flatMap((event, index) => {
    const { text, bad = false, printed, mark = 'first bad event' } = event;
    const lead = (bad ? BAD_MARK : '     ') + shown[index]!.padStart(width);
    // If the lines are limited, a printed object loses its line breaks, so that more of it is shown.
    const own = printed ? asWritten(text) : text;
    const words = printed && linesMax !== undefined ? own.replaceAll(/\s+/g, ' ') : own;
    const [sources, limit] = [sourcesText(event, mainFile), bad ? undefined : linesMax];
    const lines =
      sources === '' ? hanging(lead, words, limit) : withSources(lead, words, sources, limit);
    return bad ? withMark(lines, ` <- ${mark}`, lead.length).map((line) => paint.bad(line)) : lines;
  });
};

/**
 * The events that the failure needs, those nearest to the first bad one (or to the end if none is bad), and the last
 * printed lines. Three dots stand for events that are left out, unless only one event is shown.
 */
export const traceIn = (trace: readonly TraceLine[], room: Room): readonly TraceLine[] => {
  const events = trace.filter(({ printed, text }) => !printed && text !== GAP);
  const end = events.findIndex(({ bad }) => bad) + 1 || events.length;
  const start = Math.max(0, end - room.events);
  const prints = trace.filter(({ printed }) => printed);
  const needed = events.filter(({ isNeeded }) => isNeeded).reverse();
  const nearest = events.slice(start, start + room.events).reverse();
  const count = Math.max(room.events, Math.min(room.needed, needed.length));
  const shown = [
    ...new Set([...events.filter(({ bad }) => bad).slice(0, 1), ...needed, ...nearest]),
  ].slice(0, count);
  const kept = new Set([...shown, ...prints.slice(Math.max(0, prints.length - room.prints))]);
  return trace
    .filter((line) => kept.has(line) || (!line.printed && count > 1))
    .map((line) => (kept.has(line) ? line : { text: GAP }))
    .filter(({ text }, index, lines) => text !== GAP || lines[index - 1]?.text !== GAP);
};
