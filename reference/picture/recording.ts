/**
 * A recorded run of several nodes: everything that a picture of it is drawn from, in words and numbers. The
 * worlds of the labs and the simulator both record this format, as JSON.
 */

/** An entry by its author and number: `ann#3`; of a forked author with a letter: `ann#3b`. */
export type Entry = string;
export type Counters = { readonly [name: string]: number };

/** A message in words; what it claims is believed by nobody. */
export interface Said {
  readonly type: string;
  /** Entries inside, whole. */
  readonly entries: readonly Entry[];
  /** Entries named by id. */
  readonly ids: readonly Entry[];
  readonly clock?: Counters;
  /** Of a pull: `ann 2..4`. */
  readonly ranges?: readonly string[];
  readonly truncated?: boolean;
  /** Of a pull and its answer: the question that both belong to. */
  readonly nonce?: string;
  /** Of an answer to a pull: no more pieces follow. */
  readonly done?: boolean;
  /** What a pull or its answer says without ranges and entries: by a filter, by prefixes, by a delay. */
  readonly otherwise?: string;
  /** Except in gossip: the whole message in words, and the few that fit on its arrow. */
  readonly text?: string;
  readonly label?: string;
}

/** What became of a message. One that `waits` was held back, and nothing has been decided about it. */
export type Fate = 'arrives' | 'is lost' | 'arrives twice' | 'comes late' | 'waits';

/** What a node says it holds. */
export interface Claimed {
  readonly clock: Counters;
  readonly count: number;
  /** Entries that wait for others. */
  readonly waiting: number;
  /** Where nodes keep books. */
  readonly balances?: Counters;
  /** Entries that are held and do not count. */
  readonly aside?: readonly Entry[];
}

/** A server of a replicated log. */
export interface Replica {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly term: number;
  readonly votedFor: string | null;
  /** Each entry as its term and its command: `2:ann#1`. */
  readonly log: readonly string[];
  /** The server takes so many entries to be committed. */
  readonly commitIndex: number;
}

/** What a node makes of an event, in a replicated log or in a run of any protocol. */
export interface Reaction {
  /** Cause and effect, as a sentence without its full stop. */
  readonly words: string;
  /** The server afterwards, if it has changed. */
  readonly replica?: Replica;
  /** In a run of any protocol: what the node does, and its card afterwards. The words begin with its name. */
  readonly effect?: 'store' | 'emit' | 'view';
  readonly card?: Card;
}

/** What the card of a node shows, in a run of any protocol. */
export interface Card {
  /** What the node shows of its state, a line for each field. */
  readonly view: readonly string[];
  /** What is on its disk, and its latest output. */
  readonly stored?: string;
  readonly emitted?: string;
}

/** Two nodes. */
export type Pair = readonly [string, string];

/** Something done to the nodes or the network from outside. */
export interface StepEvent {
  readonly on: 'step';
  /** As it stands in a schedule: `cut ann ben`. */
  readonly step: string;
  /** As a sentence without its full stop. Without it, the step itself is shown. */
  readonly words?: string;
  /** Links on which nothing arrives from now on. */
  readonly cut?: readonly Pair[];
  /** Links that work again. */
  readonly mended?: readonly Pair[];
  readonly stopped?: readonly string[];
  readonly started?: readonly string[];
}

/** What can happen in a run. */
export type Happening =
  | StepEvent
  | { readonly on: 'write'; readonly node: string; readonly entry: Entry }
  | { readonly on: 'store' | 'deliver' | 'forget'; readonly node: string; readonly entry: Entry }
  /** A node counts something, such as a refusal: `record_duplicate`. */
  | { readonly on: 'note'; readonly node: string; readonly what: string }
  | {
      readonly on: 'say';
      readonly node: string;
      readonly to: string;
      readonly said: Said;
      readonly fate: Fate;
      /** The message was held back first, until a step decided about it. */
      readonly held?: true;
    }
  /** What was said arrives: `of` is the place of the `say` among the events. */
  | {
      readonly on: 'hear';
      readonly node: string;
      readonly of: number;
      /** A late copy, whatever became of the message itself. */
      readonly isCopy?: true;
      readonly reaction?: Reaction;
    }
  /** A server acts without a message: it starts, its timer runs out, or it gets a command. */
  | { readonly on: 'act'; readonly node: string; readonly reaction: Reaction }
  /** An operation begins, or ends with this result. A client of a replicated log has no lane. */
  | {
      readonly on: 'invoke' | 'return';
      readonly node: string;
      readonly text: string;
      /** The place of the `invoke` that a `return` ends. Without it, that is the node's latest. */
      readonly invokedAt?: number;
    }
  /** A message that was held back, or is for a stopped node, is lost now: `of` as above, `node` would have heard it. */
  | { readonly on: 'miss'; readonly node: string; readonly of: number }
  | { readonly on: 'timer'; readonly node: string; readonly timer: string }
  /** A message with a missing or wrong field. */
  | {
      readonly on: 'malformed';
      readonly node: string;
      /** The kind of message, if it is one that gossip sends. */
      readonly type?: string;
      readonly reason: string;
    }
  /** A function of the node returned something that is no list of effects. */
  | {
      readonly on: 'unusable';
      readonly node: string;
      readonly call: string;
      /** Of an effect that sets one. */
      readonly timer?: string;
      /** What it returned, as the rest of a sentence. */
      readonly reason: string;
    }
  /** The code of the node printed something. */
  | { readonly on: 'print'; readonly node: string; readonly text: string }
  /** What a node says it holds, after every step, if that changed. */
  | { readonly on: 'state'; readonly node: string; readonly state: Claimed };

/** Something that happened, with its time since the beginning of the run. */
export type Event = { readonly atMs: number } & Happening;

/** Which law a run breaks, in the words of the feedback. */
export interface Found {
  /** One sentence without its full stop: `ann#2 never reaches ben`. */
  readonly headline: string;
  readonly saw?: string;
  readonly expected?: string;
  /** The invariant behind it. */
  readonly because?: string;
  /** Where to look: `labs/mine/lab-07-gossip-sync/gossip.ts:120  settle`. */
  readonly where?: string;
  readonly about?: About;
}

/** What a finding is about. */
export interface About {
  readonly node: string;
  /** The entry that is missing or wrong. */
  readonly entry?: Entry;
  /** The place of the first bad event; of what never happens there is none. */
  readonly event?: number;
}

export interface Recording {
  readonly format: 'run/1';
  /** What was run: `Lab 07, check 07.6`. */
  readonly title: string;
  readonly names: readonly string[];
  /** Pairs that have no link at the beginning. */
  readonly apart?: readonly Pair[];
  /** Only of a replicated log: each server at the beginning. */
  readonly replicas?: { readonly [name: string]: Replica };
  /** Only of a run of any protocol: each node at the beginning. */
  readonly cards?: { readonly [name: string]: Card };
  /** Every entry that exists. A `bad` one no node may hold. */
  readonly written: {
    readonly [entry: Entry]: {
      readonly author: string;
      readonly sequence: number;
      readonly links: readonly Entry[];
      readonly bad?: boolean;
    };
  };
  readonly events: readonly Event[];
  /** Only of such a run that is played by hand: for each step of its schedule, the number of events before it. */
  readonly stepStarts?: readonly number[];
  /** When the run ended: the last event may have been earlier. */
  readonly endMs: number;
  /** What is wrong with it; undefined: it keeps every law that was watched. */
  readonly finding?: Found;
  /** What was watched, for a run that keeps it: `every node holds every entry`. */
  readonly held?: string;
}

/** A recording under a name, where several of one schedule can be compared: `Your code`, `Reference`. */
export interface Take {
  readonly label: string;
  readonly recording: Recording;
}
