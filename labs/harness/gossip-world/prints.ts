/** What nodes print, between the lines of a trace. */
import type { Finding, TraceLine } from '#checkpoint';
import type { Event, WorldRun } from './run.ts';
import { linesOf } from './describe-event.ts';

/** Printed lines in one trace. A replay has all of them. */
const PRINTS_MAX = 4;

/** The places of the lines among the events; what no event says stands where the line before it stands. */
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
    // What never happened is said at the end.
    else if (mark !== undefined) place = events.length;
    return place;
  });
};

/** For each event, the place of the one that made a node act: a step, a message that arrives, or a timer. */
const causesOf = (events: readonly Event[]): readonly number[] => {
  let cause = 0;
  return events.map(({ on }, index) => {
    if (on === 'step' || on === 'hear' || on === 'timer') cause = index;
    return cause;
  });
};

/** The finding with some of what was printed up to its last line: what is near to other lines comes first. */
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
  // Lines of one place keep their order.
  const sorted = lines.sort((left, right) => left.place - right.place);
  return { ...finding, trace: sorted.map(({ line }) => line) };
};
