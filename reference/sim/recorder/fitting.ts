/**
 * Shortens the recording of a long simulation to the number of events that a page can show. It keeps the end, because a
 * run ends soon after a property is violated. Extra events at the start of that part give the nodes the entries that
 * they have at that time.
 */
import type { About, Event, Pair, Recording } from '#reference/picture/recording.ts';

const EVENTS_MAX = 9_000;

const secondsOf = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

/**
 * Summarises these events: one step with the remaining cuts and stopped nodes, then events that give each node its
 * entries.
 */
const outcomeOf = (events: readonly Event[]): readonly Event[] => {
  const atMs = events.at(-1)?.atMs ?? 0;
  const cuts = new Map<string, Pair>();
  const stopped = new Set<string>();
  const held = new Map<string, { readonly node: string; readonly entry: string }>();
  for (const event of events) {
    if (event.on === 'deliver') held.set(`${event.node} ${event.entry}`, event);
    if (event.on === 'forget') held.delete(`${event.node} ${event.entry}`);
    if (event.on !== 'step') continue;
    for (const pair of event.cut ?? []) cuts.set(pair.join(' '), pair);
    for (const pair of event.mended ?? []) cuts.delete(pair.join(' '));
    for (const node of event.stopped ?? []) stopped.add(node);
    for (const node of event.started ?? []) stopped.delete(node);
  }
  const words = `the first ${secondsOf(atMs)} are not shown`;
  return [
    { atMs, on: 'step', step: words, words, cut: [...cuts.values()], stopped: [...stopped] },
    ...[...held.values()].flatMap(({ node, entry }): Event[] => [
      { atMs, on: 'store', node, entry },
      { atMs, on: 'deliver', node, entry },
    ]),
  ];
};

/**
 * The events of `before`, followed by the events from index `from` on. The arrival of a message that was sent before
 * `from` is left out, and only its effects remain.
 */
const endingOf = (events: readonly Event[], from: number, before: readonly Event[]): Event[] => {
  const places = new Map<number, number>();
  const ending = [...before];
  for (let place = from; place < events.length; place++) {
    const event = events[place]!;
    if (event.on === 'hear' && event.of < from) continue;
    places.set(place, ending.length);
    ending.push(event.on === 'hear' ? { ...event, of: places.get(event.of)! } : event);
  }
  return ending;
};

/**
 * Shortens a recording to at most `eventsMax` events. It keeps the end, or the beginning if the nodes have too many
 * entries to summarise.
 */
export const fitting = (recording: Recording, eventsMax = EVENTS_MAX): Recording => {
  const { events, endMs, title, finding } = recording;
  if (events.length <= eventsMax) return recording;
  const from = events.length - Math.floor(eventsMax / 2);
  const before = outcomeOf(events.slice(0, from));
  const isEnding = before.length <= eventsMax / 2;
  const shown = isEnding ? endingOf(events, from, before) : events.slice(0, eventsMax);
  const shownMs = isEnding ? endMs - shown[0]!.atMs : shown.at(-1)!.atMs;
  const part = `the ${isEnding ? 'last' : 'first'} ${secondsOf(shownMs)} of ${secondsOf(endMs)}`;
  const bad = finding?.about?.event === undefined ? undefined : events[finding.about.event];
  const about = finding?.about && withPlace(finding.about, bad ? shown.indexOf(bad) : -1);
  return {
    ...recording,
    title: `${title}, ${part}`,
    events: shown,
    endMs: isEnding ? endMs : shownMs,
    ...(!isEnding && !finding && { held: endingText(shownMs, endMs) }),
    ...(finding && { finding: { ...finding, ...(about && { about }) } }),
  };
};

/**
 * The text for the last moment of a picture that stops early. It claims no result, because the end of the run is not
 * shown.
 */
const endingText = (shownMs: number, endMs: number): string =>
  `the picture ends after ${secondsOf(shownMs)}, and the run goes on for ${secondsOf(endMs - shownMs)}`;

const withPlace = ({ event: _, ...about }: About, event: number): About =>
  event < 0 ? about : { ...about, event };
