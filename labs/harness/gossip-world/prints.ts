/** Inserts the console output of simulated gossip nodes between the lines of a failure's trace. */
import type { Finding, TraceLine } from '#checkpoint';
import type { Event, WorldRun } from './run.ts';
import { linesOf } from './describe-event.ts';

/** The maximum number of printed lines in one trace. A replay shows all of them. */
const PRINTS_MAX = 4;

/** Returns the index of each line's event. A line without an event gets the index of the line before it. */
const placesOf = (lines: readonly TraceLine[], events: readonly Event[]): readonly number[] => {
  let place = -1;
  return lines.map(({ text, atMs, mark }) => {
    const found = events.findIndex(
      (event, index) =>
        index > place &&
        event.atMs === atMs &&
        linesOf([event], () => true).some((line) => line.text === text),
    );
    if (found >= 0) place = found;
    // A marked line without an event describes something that never happened, so it goes at the end.
    else if (mark !== undefined) place = events.length;
    return place;
  });
};

/** Returns, for each event, the index of the input that caused it: a step, a received message, or a timer. */
const causesOf = (events: readonly Event[]): readonly number[] => {
  let cause = 0;
  return events.map(({ on }, index) => {
    if (on === 'step' || on === 'hear' || on === 'timer') cause = index;
    return cause;
  });
};

/**
 * Adds some printed lines to a finding's trace, from before its last line. Lines with the same cause as a line of the
 * trace are preferred.
 */
export const withPrints = (finding: Finding, { events }: WorldRun): Finding => {
  const { trace = [] } = finding;
  const printed = events.flatMap((event, place) => (event.on === 'print' ? [place] : []));
  if (printed.length === 0) return finding;
  const places = placesOf(trace, events);
  const end = places.at(-1) ?? events.length;
  const causes = causesOf(events);
  const shown = new Set(places);
  const near = new Set(places.map((place) => causes[place]));
  const isNear = (place: number): boolean => {
    const cause = causes[place]!;
    const event = events[cause];
    return near.has(cause) || (event?.on === 'hear' && shown.has(event.of));
  };
  const before = printed.filter((place) => place <= end);
  const nearby = before.filter(isNear);
  const chosen = (nearby.length > 0 ? nearby : before).slice(-PRINTS_MAX);
  const lines = [
    ...trace.map((line, index) => ({ place: places[index]!, line })),
    ...chosen.map((place) => ({ place, line: linesOf([events[place]!])[0]! })),
  ];
  // Lines with the same index keep their order.
  const sorted = lines.sort((left, right) => left.place - right.place);
  return { ...finding, trace: sorted.map(({ line }) => line) };
};
