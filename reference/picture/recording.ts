/**
 * The types of a recorded run of several nodes: all the data from which a picture of it is drawn. The simulated
 * networks of the labs and the simulator both record this format, as JSON.
 *
 * There are three kinds of run: of gossip, of a replicated log, and of "any protocol", which means a run of the general
 * protocol simulator in `reference/sim/protocol/`.
 */

/** An entry by its author and number: `ann#3`. If the author has forked, a letter follows: `ann#3b`. */
export type Entry = string;
export type Counters = { readonly [name: string]: number };

/** The description of a message. Nothing that the message claims has been verified. */
export interface Said {
  readonly type: string;
  /** The entries that the message contains in full. */
  readonly entries: readonly Entry[];
  /** Entries named by id. */
  readonly ids: readonly Entry[];
  readonly clock?: Counters;
  /** The ranges that a pull asks for: `ann 2..4`. */
  readonly ranges?: readonly string[];
  readonly truncated?: boolean;
  /** The nonce that connects a pull with its answer. */
  readonly nonce?: string;
  /** In an answer to a pull, whether this is the last piece. */
  readonly done?: boolean;
  /** The content of a pull or its answer other than ranges and entries, in words: a filter, prefixes or a delay. */
  readonly otherwise?: string;
  /**
   * In protocols other than gossip, `text` is the whole message in words, and `label` the few that fit on its arrow.
   */
  readonly text?: string;
  readonly label?: string;
}

/** What became of a message. One that `waits` was held back, and nothing has been decided about it. */
export type Fate = 'arrives' | 'is lost' | 'arrives twice' | 'comes late' | 'waits';

/** The state that a node reports about itself. */
export interface Claimed {
  readonly clock: Counters;
  readonly count: number;
  /** The number of entries that wait for others. */
  readonly waiting: number;
  /** The balances, if the nodes keep a ledger. */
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
  /** The number of entries that the server considers committed. */
  readonly commitIndex: number;
}

/** The reaction of a node to an event, in a replicated log or in a run of any protocol. */
export interface Reaction {
  /** Cause and effect, as a sentence without its full stop. */
  readonly words: string;
  /** The server afterwards, if it has changed. */
  readonly replica?: Replica;
  /**
   * In a run of any protocol, `effect` is the node's action and `card` its card afterwards. `words` then begins with
   * the node's name.
   */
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
  /** The step as it is written in a schedule: `cut ann ben`. */
  readonly step: string;
  /** The step as a sentence without its full stop. If this is missing, `step` is shown. */
  readonly words?: string;
  /** In a run of any protocol, the node on whose lane the step is drawn. */
  readonly node?: string;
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
      /** The sender crashes later in the same handler. */
      readonly isBeforeCrash?: true;
    }
  /** A message arrives. `of` is the index of its `say` among the events. */
  | {
      readonly on: 'hear';
      readonly node: string;
      readonly of: number;
      /** A late copy arrives, whatever became of the message itself. */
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
      /** The index of the `invoke` that a `return` ends. If this is missing, it is the node's latest `invoke`. */
      readonly invokedAt?: number;
    }
  /**
   * A message that was held back, or is for a stopped node, is lost now. `of` is as above, and `node` is its receiver.
   */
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
      /** The name of the timer, if the invalid effect sets one. */
      readonly timer?: string;
      /** What it returned, as the rest of a sentence. */
      readonly reason: string;
    }
  /** The code of the node printed something. */
  | { readonly on: 'print'; readonly node: string; readonly text: string }
  /** The card of a node changes, as a part of the moment before. */
  | { readonly on: 'card'; readonly node: string; readonly card: Card }
  /** A node reports its state. This is recorded after every step in which the state has changed. */
  | { readonly on: 'state'; readonly node: string; readonly state: Claimed };

/** Something that happened, with its time since the beginning of the run. */
export type Event = { readonly atMs: number } & Happening;

/** A finding: the property that a run violates, in the words of the feedback. */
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
  /** The index of the first bad event. There is none if the fault is that something never happens. */
  readonly event?: number;
}

export interface Recording {
  readonly format: 'run/1';
  /** What was run: `Lab 07, check 07.6`. */
  readonly title: string;
  readonly names: readonly string[];
  /** Pairs that have no link at the beginning. */
  readonly apart?: readonly Pair[];
  /** The state of each server at the beginning. Only a run of a replicated log has this. */
  readonly replicas?: { readonly [name: string]: Replica };
  /** The card of each node at the beginning. Only a run of any protocol has this. */
  readonly cards?: { readonly [name: string]: Card };
  /** Every entry that exists. No node may hold an entry that is marked `bad`. */
  readonly written: {
    readonly [entry: Entry]: {
      readonly author: string;
      readonly sequence: number;
      readonly links: readonly Entry[];
      readonly bad?: boolean;
    };
  };
  readonly events: readonly Event[];
  /**
   * For each step of the schedule, the number of events before it. Only a run with `cards` that is played by hand has
   * this.
   */
  readonly stepStarts?: readonly number[];
  /** When the run ended: the last event may have been earlier. */
  readonly endMs: number;
  /** What is wrong with the run. It is undefined if the run satisfies every property that was checked. */
  readonly finding?: Found;
  /** The property that was checked, if the run satisfies it: `every node holds every entry`. */
  readonly held?: string;
}

/** A recording under a name, where several of one schedule can be compared: `Your code`, `Reference`. */
export interface Take {
  readonly label: string;
  readonly recording: Recording;
}
