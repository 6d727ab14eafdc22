/**
 * The types that describe a run of the simulated gossip network (the "world"). Every event is plain data, so that it
 * can cross a process boundary, and be judged by laws that share no code with the code under test.
 */
import type { Claimed, Entry, Happening as Recorded } from '#reference/picture/recording.ts';
import type { Name, Step } from './step.ts';

export type { Counters, Entry, Fate, Said } from '#reference/picture/recording.ts';

/** What can happen in a world. */
export type WorldHappening =
  | Exclude<Recorded, { readonly on: 'state' | 'act' | 'invoke' | 'return' }>
  | { readonly on: 'state'; readonly node: string; readonly state: NodeState };

/** Something that happened, with its time since the beginning of the run. */
export type Event = { readonly atMs: number } & WorldHappening;

/** The state that a node reports. */
export interface NodeState extends Claimed {
  readonly held: readonly Entry[];
}

/** The simulator's facts about an entry. `links` are its parents. */
export interface Written {
  readonly author: string;
  readonly sequence: number;
  readonly links: readonly Entry[];
  /** Whether no node may store the entry, for example because it is forged or is not the next of its chain. */
  readonly bad: boolean;
  /** Why the entry is bad, as a clause that follows its name. It is set for a forbidden author or a wrong topic. */
  readonly why?: string;
}

/**
 * The number of messages and timers within 10 s after which a run counts as endless. The reference needs about 50 in
 * the checks. The limit grows with each step and each entry. It is low for a short run, so that a slow computer reaches
 * it before the grader's time limit, and can report what the nodes send.
 */
export const ACTS = { least: 500, perInput: 25, most: 2_000 } as const;

export interface WorldRun {
  readonly names: readonly string[];
  readonly written: { readonly [entry: Entry]: Written };
  readonly events: readonly Event[];
  /** Whether the run was stopped early, because the nodes never stopped sending. */
  readonly endless: boolean;
  /** Whether the run's failure is caused by a variable that the nodes share. */
  readonly shares?: boolean;
  readonly end: { readonly [node: string]: NodeState };
}

/** A schedule, with the nodes and the options for running it. */
export interface Play {
  readonly names: readonly Name[];
  readonly steps: readonly Step[];
  readonly seed: string;
  readonly settings?: { readonly [name: string]: number };
  /** The amount that each node may owe. Nodes have a ledger and a quarantine only if it is set. */
  readonly creditLimit?: number;
  /** An answer to a pull with more entries than this arrives in pieces; without it, each arrives whole. */
  readonly pieceMax?: number;
  /** Whether the messages that nodes send when they first connect are lost, so that no node has to handle them. */
  readonly lostGreetings?: boolean;
  /** The pairs of nodes that are not connected at the start. All other pairs are. */
  readonly apart?: readonly (readonly [Name, Name])[];
}

/** Returns the event in which a received message was sent. */
export const sendOf = (
  events: readonly Event[],
  { of }: Extract<Event, { readonly on: 'hear' }>,
): Extract<Event, { readonly on: 'say' }> => {
  const event = events[of];
  if (event?.on !== 'say') throw new Error(`event ${of} is no message`);
  return event;
};

/** Entries that a message has in it, whole or by id. */
export const namedIn = ({ said }: Extract<Event, { readonly on: 'say' }>): readonly Entry[] => [
  ...said.entries,
  ...said.ids,
];
