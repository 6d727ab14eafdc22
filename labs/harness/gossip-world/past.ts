/** What a node has done so far in a run: what the laws of a moment look back on. */
import { saying, type Entry, type Event } from './run.ts';

/** What a node has done so far. */
export interface Past {
  readonly stored: Set<Entry>;
  readonly delivered: Set<Entry>;
  /** Stored since the node was last given something to do. */
  readonly fresh: Set<Entry>;
  /** Who gave it that, in which kind of message, and the entries that came with it. */
  brought:
    | {
        readonly by: string;
        readonly type: string;
        readonly entries: readonly Entry[];
        /** None of them had come before. */
        readonly isNews: boolean;
      }
    | undefined;
  /** The timer that gave it that. */
  rang: string | undefined;
  /** It was given that by writing an entry of its own. */
  writes: boolean;
  /** Entries that it wrote or was ever sent, whole, and the kind of message that brought each last. */
  readonly given: Map<Entry, string>;
  /** Entries that it called copies when they came for the first time. */
  readonly foreseen: Set<Entry>;
  /** Who brought an entry that entered with that message, since nodes last met. */
  readonly bringers: Map<Entry, string>;
  /** Entries that it announced, and to whom, since nodes last met. */
  readonly announced: Set<string>;
}

export const createPast = (): Past => ({
  stored: new Set(),
  delivered: new Set(),
  fresh: new Set(),
  brought: undefined,
  rang: undefined,
  writes: false,
  given: new Map(),
  foreseen: new Set(),
  bringers: new Map(),
  announced: new Set(),
});

/** A node is given something to do. */
const begin = (past: Past): void => {
  past.fresh.clear();
  past.brought = undefined;
  past.rang = undefined;
  past.writes = false;
};

/** What an event adds to what its node has done. */
export const remember = (
  event: Event,
  events: readonly Event[],
  pasts: Map<string, Past>,
): void => {
  if (event.on === 'step') {
    for (const past of pasts.values()) {
      begin(past);
      if (/^(?:meet|start)/.test(event.step)) {
        past.announced.clear();
        past.bringers.clear();
      }
    }
    // With its process goes what it was sent and had not stored.
    const stopped = pasts.get(/^stop (?<node>.*)/.exec(event.step)?.groups?.['node'] ?? '');
    for (const entry of stopped?.given.keys() ?? []) {
      if (!stopped!.stored.has(entry)) stopped!.given.delete(entry);
    }
  }
  if (!('node' in event)) return;
  const past = pasts.get(event.node);
  if (past && (event.on === 'hear' || event.on === 'timer')) {
    begin(past);
    if (event.on === 'timer') past.rang = event.timer;
    if (event.on === 'hear') {
      const { node: by, said } = saying(events, event);
      const { type, entries } = said;
      const isNews = entries.every((entry) => !past.given.has(entry));
      past.brought = { by, type, entries, isNews };
      for (const entry of entries) past.given.set(entry, type);
    }
  }
  if (event.on === 'note' && event.what === 'record_duplicate' && past?.brought?.isNews) {
    for (const entry of past.brought.entries) past.foreseen.add(entry);
  }
  if (event.on === 'write' && past) {
    past.writes = true;
    past.given.set(event.entry, event.on);
  }
  if (event.on === 'store' && past) {
    past.stored.add(event.entry);
    past.fresh.add(event.entry);
    const { brought } = past;
    if (brought?.entries.includes(event.entry)) past.bringers.set(event.entry, brought.by);
  }
  if (event.on === 'say' && event.said.type === 'announce') {
    for (const entry of event.said.entries) past?.announced.add(`${event.to} ${entry}`);
  }
  if (event.on === 'deliver') past?.delivered.add(event.entry);
  if (event.on === 'forget') {
    past?.stored.delete(event.entry);
    past?.delivered.delete(event.entry);
  }
};
