/** Tracks what each node has done in a simulated run of gossip. The invariants need this to judge its next event. */
import { sendOf, type Entry, type Event } from './run.ts';

/** What a node has done so far. */
export interface NodeHistory {
  readonly stored: Set<Entry>;
  readonly delivered: Set<Entry>;
  /** The entries that the node has stored since its current input began. */
  readonly fresh: Set<Entry>;
  /** The sender, type and entries of the current input, if that is a message. */
  received:
    | {
        readonly by: string;
        readonly type: string;
        readonly entries: readonly Entry[];
      }
    | undefined;
  /** The name of the timer that fired, if that is the current input. */
  firedTimer: string | undefined;
  /**
   * The entries that the node wrote or received in full, each with the message type or other source of its last copy.
   */
  readonly given: Map<Entry, string>;
  /** For each entry stored since nodes last met, the peer whose message had it. */
  readonly senders: Map<Entry, string>;
  /** The pairs of peer and entry that the node has announced since nodes last met. */
  readonly announced: Set<string>;
}

export const createHistory = (): NodeHistory => ({
  stored: new Set(),
  delivered: new Set(),
  fresh: new Set(),
  received: undefined,
  firedTimer: undefined,
  given: new Map(),
  senders: new Map(),
  announced: new Set(),
});

/** The entries that a step reads from a file; none if it is no import. */
export const importedIn = (step: string): readonly Entry[] =>
  /^\w+ imports (.*) from a file$/.exec(step)?.[1]!.match(/(?:altered )?\S+/g) ?? [];

/** Resets the parts of a history that describe the current input. */
const begin = (history: NodeHistory): void => {
  history.fresh.clear();
  history.received = undefined;
  history.firedTimer = undefined;
};

/** Adds an event to the histories that it concerns. */
export const updateHistories = (
  event: Event,
  events: readonly Event[],
  histories: Map<string, NodeHistory>,
): void => {
  if (event.on === 'step') {
    for (const history of histories.values()) {
      begin(history);
      if (/^(?:meet|start)/.test(event.step)) {
        history.announced.clear();
        history.senders.clear();
      }
    }
    const importer = histories.get(event.step.split(' ')[0]!);
    for (const entry of importedIn(event.step)) importer?.given.set(entry, 'file');
    // A node that stops loses the entries that it has received and not stored.
    const stopped = histories.get(/^stop (?<node>.*)/.exec(event.step)?.groups?.['node'] ?? '');
    for (const entry of stopped?.given.keys() ?? []) {
      if (!stopped!.stored.has(entry)) stopped!.given.delete(entry);
    }
  }
  if (!('node' in event)) return;
  const history = histories.get(event.node);
  if (history && (event.on === 'hear' || event.on === 'timer')) {
    begin(history);
    if (event.on === 'timer') history.firedTimer = event.timer;
    if (event.on === 'hear') {
      const { node: by, said } = sendOf(events, event);
      const { type, entries } = said;
      history.received = { by, type, entries };
      for (const entry of entries) history.given.set(entry, type);
    }
  }
  if (event.on === 'write') history?.given.set(event.entry, event.on);
  if (event.on === 'store' && history) {
    history.stored.add(event.entry);
    history.fresh.add(event.entry);
    const { received } = history;
    if (received?.entries.includes(event.entry)) history.senders.set(event.entry, received.by);
  }
  if (event.on === 'say' && event.said.type === 'announce') {
    for (const entry of event.said.entries) history?.announced.add(`${event.to} ${entry}`);
  }
  if (event.on === 'deliver') history?.delivered.add(event.entry);
  if (event.on === 'forget') {
    history?.stored.delete(event.entry);
    history?.delivered.delete(event.entry);
  }
};
