/**
 * A model of ben: what the stub lets one know about his state after each input, whatever he decides. rules.ts compares
 * his answers with it.
 */
import { importedIn } from '#labs/harness/gossip-world/history.ts';
import {
  sendOf,
  type Counters,
  type Entry,
  type Said,
  type WorldRun,
} from '#labs/harness/gossip-world/run.ts';
import type { Send } from '../scenes/scene.ts';
import { HELPED } from './moves.ts';

/** One input of ben's gossip, and what he did with it. */
export interface Turn {
  readonly atMs: number;
  /** The type of a message, or `write`, `file`, `timer`, `step`. */
  readonly kind: string;
  /** The sender of the message, the name of the timer, or the words of the step. */
  readonly from: string;
  readonly said: Said;
  readonly delivered: Entry[];
  readonly notes: string[];
  readonly sent: Send[];
  /** How many entries wait afterwards, if he was asked. */
  waiting?: number;
  /** The number of events up to its end. */
  eventCount: number;
}

export const turnsOf = ({ events }: WorldRun): readonly Turn[] => {
  const turns: Turn[] = [];
  for (const [index, event] of events.entries()) {
    const begin = (kind: string, from: string, said: Partial<Said> = {}): void => {
      const nothing = { delivered: [], notes: [], sent: [], eventCount: index + 1 };
      const whole = { type: kind, entries: [], ids: [], ...said };
      turns.push({ atMs: event.atMs, kind, from, said: whole, ...nothing });
    };
    if (event.on === 'hear') {
      const { node, said } = sendOf(events, event);
      begin(said.type, node, said);
    } else if (event.on === 'step') {
      const entries = importedIn(event.step);
      begin(entries.length > 0 ? 'file' : 'step', event.step, { entries });
    } else if (event.on === 'write') begin('write', 'ben', { entries: [event.entry] });
    else if (event.on === 'timer') begin('timer', event.timer);
    const turn = turns.at(-1);
    if (!turn || !('node' in event) || event.node !== 'ben') continue;
    turn.eventCount = index + 1;
    if (event.on === 'deliver') turn.delivered.push(event.entry);
    if (event.on === 'note') turn.notes.push(event.what);
    if (event.on === 'say') turn.sent.push(event);
    if (event.on === 'state') turn.waiting = event.state.waiting;
  }
  return turns;
};

/** A pull that ben has sent. */
interface Pull {
  readonly atMs: number;
  readonly said: Said;
}

export interface Model {
  readonly stored: ReadonlySet<Entry>;
  /** Entries that must be waiting: the stub gives no reason to drop them. */
  readonly kept: ReadonlySet<Entry>;
  /** Genuine entries that he was free to take since he started. */
  readonly came: ReadonlySet<Entry>;
  /** Ids that a peer has reported as missing. A node may remember that for two minutes. */
  readonly doubted: ReadonlySet<Entry>;
  readonly listeners: ReadonlySet<string>;
  /** `peer entry` for each request without an answer. */
  readonly requested: ReadonlySet<string>;
  /** The open pull to each peer. */
  readonly pulls: ReadonlyMap<string, Pull>;
}

export const AT_START: Model = {
  stored: new Set(),
  kept: new Set(),
  came: new Set(),
  doubted: new Set(),
  listeners: new Set(),
  requested: new Set(),
  pulls: new Map(),
};

/** A node may give up a pull after `settings.pullTimeoutMs`. */
const PULL_MS = 4_000;

/** `ann 2..3` as `['ann', 2, 3]`. */
export const rangesOf = ({ ranges = [] }: Said): readonly (readonly [string, number, number])[] =>
  ranges.map((range) => {
    const [author, from, to] = range.split(/ |\.\./);
    return [author!, Number(from), Number(to)];
  });

export const isInRanges = (said: Said, author: string, sequence: number): boolean =>
  rangesOf(said).some(([name, from, to]) => name === author && from <= sequence && sequence <= to);

/** The version vector of these entries. */
export const vectorOf = ({ written }: WorldRun, entries: Iterable<Entry>): Counters => {
  const vector: { [author: string]: number } = {};
  for (const entry of entries) {
    const { author, sequence } = written[entry]!;
    vector[author] = Math.max(sequence, vector[author] ?? 0);
  }
  return vector;
};

export const isUnsolicited = ({ pulls }: Model, { kind, from, said }: Turn): boolean =>
  kind === 'pull-response' && pulls.get(from)?.said.nonce !== said.nonce;

/** The records of a turn that ben must open. A node may ignore the parts of an answer that it has not asked for. */
export const bindingIn = ({ written }: WorldRun, model: Model, turn: Turn): readonly Entry[] => {
  const { kind, from, said, atMs } = turn;
  if (isUnsolicited(model, turn)) return [];
  return said.entries.filter((record) => {
    const entry = record.replace('altered ', '');
    if (kind === 'response') {
      const isAwaited = [...model.kept].some((each) => written[each]!.links.includes(entry));
      return isAwaited && model.requested.has(`${from} ${entry}`);
    }
    if (kind !== 'pull-response') return true;
    const [pull, facts] = [model.pulls.get(from)!, written[entry]];
    return (
      facts && atMs - pull.atMs < PULL_MS && isInRanges(pull.said, facts.author, facts.sequence)
    );
  });
};

const without = <Item>(items: Iterable<Item>, isGone: (item: Item) => boolean): Set<Item> =>
  new Set([...items].filter((item) => !isGone(item)));

/**
 * The model after a turn.
 *
 * @param hasRoom false if `waitingMax` is so small that any waiting entry may be dropped.
 */
export const after = (run: WorldRun, model: Model, turn: Turn, hasRoom: boolean): Model => {
  const { kind, from, said, sent, atMs } = turn;
  if (from === 'stop ben') return { ...AT_START, stored: model.stored, came: model.stored };
  const { written } = run;
  const [peer = '', verb] = kind === 'step' ? from.split(' ') : [];
  const gone = verb === 'leaves' ? peer : undefined;
  const stored = new Set([...model.stored, ...turn.delivered]);
  const absent = kind === 'response' ? said.ids : [];
  const doubted = new Set(from === HELPED ? [] : [...model.doubted, ...absent]);

  /** The entries that are one of `roots` or depend on one. `written` has parents first. */
  const above = (roots: readonly Entry[]): ReadonlySet<Entry> => {
    const found = new Set(roots);
    for (const [entry, { links }] of roots.length > 0 ? Object.entries(written) : []) {
      if (links.some((link) => found.has(link))) found.add(entry);
    }
    return found;
  };
  const droppable = above([...absent, ...without(doubted, (entry) => model.stored.has(entry))]);
  const right = bindingIn(run, model, turn).filter((entry) => written[entry]?.bad === false);
  // While nobody listens, a node may stop asking and leave its gaps to the digests.
  const waits = hasRoom && model.listeners.size > 0 ? [...model.kept, ...right] : [];
  const genuine = isUnsolicited(model, turn)
    ? []
    : said.entries.filter((entry) => entry in written);

  const isSettled = (request: string): boolean => {
    const [asked, entry = ''] = request.split(' ');
    return asked === gone || genuine.includes(entry) || absent.includes(entry);
  };
  const requests = sent.flatMap(({ to, said: { type, ids } }) =>
    type === 'request' ? ids.map((id) => `${to} ${id}`) : [],
  );

  const pulls = new Map([...model.pulls].filter(([asked]) => asked !== gone));
  if (said.done && !isUnsolicited(model, turn)) pulls.delete(from);
  for (const send of sent) {
    if (send.said.type === 'pull-request') pulls.set(send.to, { atMs, said: send.said });
  }

  return {
    stored,
    kept: without(waits, (entry) => stored.has(entry) || droppable.has(entry)),
    came: new Set([...model.came, ...genuine]),
    doubted,
    listeners: without(
      [...model.listeners, ...(verb === 'joins' ? [peer] : [])],
      (each) => each === gone,
    ),
    requested: new Set([...without(model.requested, isSettled), ...requests]),
    pulls,
  };
};
