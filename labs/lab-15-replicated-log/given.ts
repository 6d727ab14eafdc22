/** Given: a cluster for your own tests, and the types of the answers in `answers.ts`. */
import type { CreateRaft, CreateService } from '#contracts/raft.ts';
import { statesOf, type ServerState } from '#labs/harness/raft-world/states.ts';

/** A log as the terms of its entries: `[1, 1, 2]`. */
export type Terms = readonly number[];

/** For each server by name: `role`, `term`, `votedFor`, `commitIndex`, and `log` as terms. */
export type States = Readonly<Record<string, ServerState>>;

/** How a cluster for your own tests begins. */
export interface TestCluster {
  /** The stored log of each server, for at most five. All begin in the highest of these terms. Default: three empty logs. */
  readonly logs?: readonly Terms[];
  /** Your service, for the steps of clients. */
  readonly service?: CreateService;
}

/** The traces of a verdict have these fields too. A test may quote a whole line, so the lines here keep their short form. */
const DETAILS = /, (?:lastLog(?:Index|Term)|prevLogTerm|leaderCommit|conflict(?:Index|Term)) [-\w.]+(?=[,)])/g;

/**
 * Plays steps on servers that run your Raft: see "Schedules" in lookup.md. Returns the states at the end, and one line
 * for each event. It judges no law, and throws if a step is unknown or the run cannot go on.
 */
export const playSchedule = async (
  raft: CreateRaft,
  steps: readonly string[],
  { logs = [[], [], []], service }: TestCluster = {},
): Promise<{ readonly states: States; readonly trace: readonly string[] }> => {
  // The world needs `node:util`, which graded code does not have, so it is loaded only here.
  const { play } = await import('#labs/harness/raft-world/play.ts');
  const { linesOf } = await import('#labs/harness/raft-world/describe.ts');
  const run = play({ size: logs.length, logs, steps, seed: 'test' }, () => ({ raft, ...(service && { service }) }));
  const unusable = run.events.find((event) => event.on === 'unusable');
  if (unusable) throw new Error(`${unusable.node}: ${unusable.saw}; expected ${unusable.expected}`);
  if (run.endless) throw new Error('the servers never stop sending');
  return { states: statesOf(run), trace: linesOf(run).map(({ text }) => text.replaceAll(DETAILS, '')) };
};

/** A server. 15.13 and 15.14 have only the first three. */
export type Name = 's1' | 's2' | 's3' | 's4' | 's5';

/** 15.12 Five followers in `term`. The second half of the question is about `leader` and `follower`. */
export interface TraceQuestion {
  readonly logs: { readonly [server in Name]: Terms };
  readonly term: number;
  readonly leader: Name;
  readonly follower: Name;
}

interface Traced {
  /** The votes that each server gets if it alone times out, with its own. */
  readonly votes: { readonly [server in Name]: number };
  /** The number of entries that the follower loses. */
  readonly deleted: number;
  /** The follower's log at the end. */
  readonly log: Terms;
}

/** 15.12 The answer, or a function that gets the question and returns the answer. */
export type Trace = Traced | ((question: TraceQuestion) => Traced);

/** A step that 15.13 allows. lookup.md explains each kind under "Schedules". */
export type Step =
  | 'heal'
  | 'heartbeat'
  | 'propose'
  | `${'timeout' | 'heartbeat' | 'propose' | 'stop' | 'restart' | 'split'} ${Name}`
  | `${'split' | 'lose' | 'copy'} ${Name} ${Name}`;

/** The faults of 15.13. */
export type Explained = 'forgets-vote' | 'votes-for-any-log';

/** The two servers that a schedule of 15.13 must get elected, in this order. */
export interface Leaders {
  readonly first: Name;
  readonly second: Name;
}

type Schedules = { readonly [fault in Explained]: readonly Step[] };

/** 15.13 At most five steps for each fault. A function is called once for each, and returns its steps, or both by name. */
export type Explain = Schedules | ((fault: Explained, asked: Leaders) => readonly Step[] | Schedules);

/** The faults of 15.14. The question says what each one does. */
export type Fault = Explained | 'ignores-reply-term' | 'keeps-conflicts' | 'commits-alone' | 'commits-old-term';

/** The server with a fault, and the fault. */
export interface Culprit {
  readonly server: Name;
  readonly fault: Fault;
}

/** One step, with the states before it and after all of its messages have arrived. */
export interface Transition {
  readonly step: string;
  readonly before: States;
  readonly after: States;
}

/** 15.14 What the question shows of one cluster. */
export interface DebugQuestion {
  readonly cluster: 'first' | 'second';
  readonly history: readonly Transition[];
}

type Culprits = { readonly first: Culprit; readonly second: Culprit };

/** 15.14 A culprit for each cluster. A function is called once for each, and returns its culprit, or both by name. */
export type Debug = Culprits | ((question: DebugQuestion) => Culprit | Culprits);
