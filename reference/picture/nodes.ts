/**
 * Tracks the states of all nodes while the events of a recorded run are read. Every change makes a new state object,
 * and an unchanged node keeps its old one.
 */
import { lookAhead, saidIn, type Lookahead } from './lookahead.ts';
import { afterForgetting, holds, withEntry, withoutEntry, type NodeState } from './holding.ts';
import type { Claimed, StepEvent, Entry, Event, Pair, Recording } from './recording.ts';

/** What follows at one node from one event. */
export interface EventOutcome {
  readonly taken: readonly Entry[];
  readonly waiting: readonly Entry[];
  readonly dropped: readonly Entry[];
  readonly forgotten: readonly Entry[];
  /** The index of the first later event that is not part of this outcome. */
  readonly until: number;
}

export interface Nodes {
  readonly all: () => readonly NodeState[];
  readonly get: (name: string) => NodeState | undefined;
  /** Applies a step, which is done to the nodes or the network from outside. */
  readonly onStep: (deed: StepEvent) => void;
  /** Stores the state that a node reports. */
  readonly claim: (name: string, claimed: Claimed) => void;
  /** Stores the new state of a node that holds no entries. */
  readonly replace: (name: string, state: Pick<NodeState, 'replica' | 'card'>) => void;
  /** Applies the events of a node from the index `at` on, until something else happens, and returns their outcome. */
  readonly settle: (name: string, at: number) => EventOutcome;
}

/** Events that begin something new. */
const BEGINS: ReadonlySet<Event['on']> = new Set([
  'step',
  'write',
  'hear',
  'miss',
  'timer',
  'state',
]);
const NONE: readonly never[] = [];
const NOTHING: Lookahead = { waits: undefined, enters: new Set(), entered: new Set() };

const atFirst = (name: string): NodeState => ({
  name,
  runs: true,
  cutFrom: NONE,
  rows: NONE,
  waiting: NONE,
  dropped: NONE,
});

export const createNodes = (recording: Recording): Nodes => {
  const { names, events, apart = NONE, replicas = {}, cards = {} } = recording;
  const placeOf = new Map(names.map((name, place) => [name, place]));
  const lookaheads = lookAhead(events);
  const stored = new Set<string>();
  let all = names.map(atFirst);

  const get = (name: string): NodeState | undefined => all[placeOf.get(name) ?? -1];
  const change = (name: string, changed: Partial<NodeState>): void => {
    const place = placeOf.get(name);
    if (place !== undefined) all = all.with(place, { ...all[place]!, ...changed });
  };

  const link = (pairs: readonly Pair[], isCut: boolean): void => {
    for (const [left, right] of pairs) {
      for (const [name, other] of [[left, right] as const, [right, left] as const]) {
        const others = (get(name)?.cutFrom ?? NONE).filter((each) => each !== other);
        change(name, { cutFrom: isCut ? [...others, other] : others });
      }
    }
  };
  link(apart, true);
  for (const [name, replica] of Object.entries(replicas)) change(name, { replica });
  for (const [name, card] of Object.entries(cards)) change(name, { card });

  /** For each node, the entries that it delivered without having stored them. */
  const unstored = new Map<string, Entry[]>();
  /** A node comes back with what it has stored. */
  const restart = (name: string): void => {
    let rows = get(name)?.rows ?? NONE;
    for (const entry of unstored.get(name) ?? NONE) rows = withoutEntry(rows, entry);
    unstored.delete(name);
    change(name, { runs: true, rows });
  };

  return {
    all: () => all,
    get,
    replace: change,
    onStep({ cut = NONE, mended = NONE, stopped = NONE, started = NONE }) {
      link(cut, true);
      link(mended, false);
      for (const name of stopped) change(name, { runs: false, waiting: NONE });
      for (const name of started) restart(name);
    },
    claim(name, claimed) {
      const { waiting = NONE, dropped = NONE } = get(name) ?? {};
      const gone = waiting.length - claimed.waiting;
      change(name, {
        claimed,
        ...(gone > 0 && {
          waiting: waiting.slice(gone),
          dropped: [...dropped, ...waiting.slice(0, gone)],
        }),
      });
    },
    settle(name, at) {
      const before = get(name) ?? atFirst(name);
      const event = events[at]!;
      let { rows, waiting, dropped } = before;
      const [taken, forgotten]: [Entry[], Entry[]] = [[], []];
      let until = event.on === 'hear' || event.on === 'write' ? at + 1 : at;
      for (; until < events.length; until++) {
        const next = events[until]!;
        if (BEGINS.has(next.on) || !('node' in next) || next.node !== name) break;
        if (next.on === 'store') stored.add(`${name} ${next.entry}`);
        if (next.on === 'forget') {
          rows = afterForgetting(rows, next.entry);
          forgotten.push(next.entry);
        }
        if (next.on !== 'deliver') continue;
        rows = withEntry(rows, next.entry);
        taken.push(next.entry);
        // In a recording without `store` events, a node keeps all its entries over a restart.
        if (stored.size > 0 && !stored.has(`${name} ${next.entry}`)) {
          unstored.set(name, [...(unstored.get(name) ?? NONE), next.entry]);
        }
      }
      const arrived = event.on === 'hear' ? (saidIn(events, event.of)?.entries ?? NONE) : NONE;
      const isOut = (entry: Entry): boolean => !holds({ rows }, entry);
      const fresh = [...new Set(arrived)].filter(isOut);
      const { waits, enters, entered } = lookaheads.get(at) ?? NOTHING;
      const stays = (entry: Entry): boolean => isOut(entry) && !entered.has(entry);
      const known = new Set(waiting);
      const isSure = (entry: Entry): boolean => known.has(entry) || enters.has(entry);
      // The reported count limits how many more entries can wait. The node has dropped the rest.
      const sure = new Set([...waiting, ...fresh.filter(isSure)].filter(stays));
      let more = (waits ?? before.claimed?.waiting ?? 0) - sure.size;
      const kept = fresh.filter((entry) => isSure(entry) || more-- > 0);
      const lost = fresh.filter((entry) => !kept.includes(entry));
      if (taken.length + fresh.length + forgotten.length > 0) {
        waiting = [...new Set([...waiting.filter(isOut), ...kept])];
        dropped = [...new Set([...dropped.filter(isOut), ...lost])].filter(
          (entry) => !waiting.includes(entry),
        );
        change(name, { rows, waiting, dropped });
      }
      return { taken, waiting: kept, dropped: lost, forgotten, until };
    },
  };
};
