/** Where a run goes wrong: the moment at which a reader sees the cause. */
import { saidIn } from './lookahead.ts';
import { holds, type NodeState } from './holding.ts';
import { momentAt, type Moment } from './moment.ts';
import type { About, Entry, Event, Recording } from './recording.ts';

/** Whether a finding is about an entry that the node lacks in this state. */
export const isMissing = (about: About | undefined, nodes: readonly NodeState[]): boolean => {
  const state = nodes.find(({ name }) => name === about?.node);
  return about?.entry !== undefined && state !== undefined && !holds(state, about.entry);
};

/**
 * Whether the entry could be held by the node now, and is not: it has arrived, and so has everything that it
 * links to. An entry that the node dropped counts too, because a correct node would have let it wait.
 */
export const isOverdue = (
  { node, entry }: About,
  written: Recording['written'],
  state: NodeState | undefined,
): boolean => {
  if (entry === undefined || state?.name !== node || holds(state, entry)) return false;
  if (!state.waiting.includes(entry) && !state.dropped.includes(entry)) return false;
  return linksOf(written, entry).every((link) => holds(state, link));
};

const linksOf = (written: Recording['written'], entry: Entry): readonly Entry[] =>
  Object.hasOwn(written, entry) ? written[entry]!.links : [];

/**
 * The event after which nothing more happens for an entry that never enters: the node asks for it, or receives it,
 * its name, or an entry that links to it. If there is none, the event in which the entry is written.
 */
const causeOf = (
  { events, written }: Recording,
  { node, entry = '' }: About,
): number | undefined => {
  const isNamed = (event: Event): boolean => {
    if (!('node' in event) || event.node !== node) return false;
    if (event.on === 'say') return event.said.type === 'request' && event.said.ids.includes(entry);
    const said = event.on === 'hear' ? saidIn(events, event.of) : undefined;
    if (!said) return false;
    const isAnnounced = said.type === 'announce' && said.ids.includes(entry);
    const rests = (each: Entry): boolean =>
      each === entry || linksOf(written, each).includes(entry);
    return isAnnounced || said.entries.some(rests);
  };
  const last = events.findLastIndex(isNamed);
  const first = events.findIndex((event) => event.on === 'write' && event.entry === entry);
  return [last, first].find((at) => at >= 0);
};

/** The place of the first moment that is wrong; the end, if nothing better is known. */
export const badIn = (
  recording: Recording,
  moments: readonly Moment[],
  overdue: number | undefined,
): number => {
  const about = recording.finding?.about;
  const end = moments.length - 1;
  if (about?.event === undefined) {
    if (overdue !== undefined) return overdue;
    const cause = isMissing(about, moments[end]!.nodes) ? causeOf(recording, about!) : undefined;
    return cause === undefined ? end : momentAt(moments, cause);
  }
  const at = momentAt(moments, about.event);
  const event = recording.events[about.event];
  if (event?.on !== 'state') return at;
  // What a node says that it holds follows from what it took or gave up last.
  const changed = moments.findLastIndex(
    ({ node, kind, landed }, place) =>
      place <= at && node === event.node && (landed.length > 0 || kind === 'change'),
  );
  return changed < 0 ? at : changed;
};
