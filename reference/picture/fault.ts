/**
 * Finds the moment of a failed run at which a reader sees the cause of the failure, so that the picture can mark it.
 */
import { saidIn } from './lookahead.ts';
import { holds, type NodeState } from './holding.ts';
import { momentAt, type Moment } from './moment.ts';
import type { About, Entry, Event, Recording, Said } from './recording.ts';

/** Whether a finding (the violation that a check reports) is about an entry that the node lacks in this state. */
export const isMissing = (about: About | undefined, nodes: readonly NodeState[]): boolean => {
  const state = nodes.find(({ name }) => name === about?.node);
  return about?.entry !== undefined && state !== undefined && !holds(state, about.entry);
};

/**
 * Whether the node could hold the entry now and does not: the entry has arrived, and the node holds all its parents. An
 * entry that the node dropped counts too, because a correct node would have let it wait.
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

/** Whether a pull has a range, such as `ann 2..4`, that includes this entry. */
export const isPulling = (
  { ranges = [] }: Pick<Said, 'ranges'>,
  { author, sequence }: Pick<Recording['written'][Entry], 'author' | 'sequence'>,
): boolean =>
  ranges.some((range) => {
    const [name, from, to] = range.split(/ |\.\./);
    return name === author && Number(from) <= sequence && sequence <= Number(to);
  });

/**
 * The index of the event after which nothing more happens for an entry that the node never delivers. There are three
 * kinds of such events: by id, by pull and by push. The result is the last event of the first kind that the run has.
 */
const causeOf = (
  { events, written }: Recording,
  { node, entry = '' }: About,
): number | undefined => {
  const place = Object.hasOwn(written, entry) ? written[entry] : undefined;
  const sentIn = (event: Event): Said | undefined =>
    event.on === 'say' && event.node === node ? event.said : undefined;
  const receivedIn = (event: Event): Said | undefined =>
    event.on === 'hear' && event.node === node ? saidIn(events, event.of) : undefined;

  // The node asks for the entry, or receives the entry, its id, or an entry that has it as a parent.
  const isById = (event: Event): boolean => {
    const [sent, received] = [sentIn(event), receivedIn(event)];
    const rests = (each: Entry): boolean =>
      each === entry || linksOf(written, each).includes(entry);
    if (!received) return sent?.type === 'request' && sent.ids.includes(entry);
    const isAnnounced = received.type === 'announce' && received.ids.includes(entry);
    return isAnnounced || received.entries.some(rests);
  };

  // The node receives a digest that shows the entry, pulls it, or then receives an answer without it.
  const isPull = (event: Event): boolean => !!place && isPulling(sentIn(event) ?? {}, place);
  const firstPull = events.findIndex(isPull);
  const isByPull = (event: Event, at: number): boolean => {
    const received = receivedIn(event);
    if (received?.type === 'pull-response') return firstPull >= 0 && at > firstPull;
    return isPull(event) || (!!place && (received?.clock?.[place.author] ?? 0) >= place.sequence);
  };

  // The entry is written, reaches another node, or is lost on its way. Or later a link of the node begins to work.
  const writing = events.findIndex((event) => event.on === 'write' && event.entry === entry);
  const isByPush = (event: Event, at: number): boolean => {
    if (event.on === 'say') return event.to === node && event.said.entries.includes(entry);
    if (event.on !== 'step')
      return at === writing || (event.on === 'deliver' && event.entry === entry);
    return writing >= 0 && at > writing && (event.mended ?? []).some((pair) => pair.includes(node));
  };

  return [isById, isByPull, isByPush]
    .map((isOfKind) => events.findLastIndex(isOfKind))
    .find((at) => at >= 0);
};

/** The index of the first moment that is wrong, or of the last moment if nothing better is known. */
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
  // The state that a node reports follows from its latest change, so the moment of that change is marked.
  const changed = moments.findLastIndex(
    ({ node, kind, landed }, place) =>
      place <= at && node === event.node && (landed.length > 0 || kind === 'change'),
  );
  return changed < 0 ? at : changed;
};
