/**
 * The four stages of the capstone, the final test of all the learner's layers together: lab checks, simulation, real
 * nodes and swarm. Each stage returns what it proved, or else what failed and which layers are at fault.
 */
import { Fault } from '#contracts/faults.ts';
import { chooseTransport } from '#reference/commands/local-cluster.ts';
import { fittedMessage, terminalColumns } from '#reference/terminal/fitted.ts';
import type { Place } from '#checkpoint';
import { counted, listed } from '../context/layout.ts';
import { nodeHost } from '../grading/node/host.ts';
import { createTally, type Calls } from '../graft/calls.ts';
import { playNodes, type StoryEnding } from '../graft/graft.ts';
import type { Cast } from '../graft/story.ts';
import { tellSwarm } from '../graft/swarm.ts';
import { survey } from '../graft/survey.ts';
import { troubleWords, type Grafted, type Trouble } from '../graft/trouble.ts';
import { blame, placeOf } from '../grading/others.ts';
import type { SourceLine } from '../grading/result.ts';
import type { LoadedCode } from '../grading/target.ts';
import { whereIs } from '../grading/where.ts';
import { withLoaded } from '../grading/with-loaded.ts';
import type { Reply } from '../grading/wire.ts';
import type { Naming } from '../naming.ts';
import { dayOf } from './day.ts';
import { LONG_RUN_PAYMENTS, type LongRunFailure } from './long-run.ts';
import { busiestLines, createNarrator, silent, type Narrator, type Output } from './narrator.ts';
import { suspectsByHalves, suspectsOneByOne, type Suspects } from './suspects.ts';
import { checkpoint as weekly, weeksOf, type Week } from './week.ts';

/** A layer that a report names as being at fault. */
export interface Culprit {
  readonly lab: Naming['lab'];
  /** The location in the learner's code: `labs/mine/lab-07-gossip-sync/gossip.ts:41  receive`. */
  readonly where: string;
}

export interface StageFailure {
  /** The last thing that happened before the failure. */
  readonly after?: string;
  readonly saw: string;
  readonly because?: string;
  readonly culprits: readonly Culprit[];
  readonly how: Suspects<unknown>['how'];
}

/** How a stage ended. */
export interface StageOutcome {
  /** The outcome in a few words. */
  readonly text: string;
  readonly failure?: StageFailure;
  readonly calls?: Calls;
}

const textOf = ({ pathOf }: Pick<Grafted, 'pathOf'>, { file, line, symbol }: SourceLine): string =>
  `${pathOf(file)}:${line}${symbol === undefined ? '' : `  ${symbol}`}`;

/**
 * Locates a fault in a layer: at its topmost line in the stack trace, or else at `place`, or else at the lab's main
 * function.
 */
const culpritOf = async (graft: Grafted, stack = '', place?: Place): Promise<Culprit> => {
  const { lab, subject, bundle } = graft;
  const where =
    blame(stack, [graft])?.where ?? whereIs(subject, bundle.texts, place ?? (await placeOf(lab)));
  return { lab, where: textOf(graft, where) };
};

// --- 1: lab checks --------------------------------------------------------------------------------------

export interface RollCall extends StageOutcome {
  /** The learner's layers that the later stages use. */
  readonly ready: readonly Grafted[];
  /** The layers that the reference supplies, because a task of their lab is not written yet. */
  readonly unfinished: readonly { readonly lab: Naming['lab']; readonly task: string }[];
}

/** Tests one layer alone, with those checks of its lab that test code. */
const callOne = async ({ lab, subject: { name, folder, pathOf } }: Naming) => {
  const found = await withLoaded(nodeHost, { lab, subject: name, folder }, async (loaded) => ({
    graft: { lab, folder, pathOf, subject: loaded.code.subject, bundle: loaded.bundle },
    ...(await survey(lab, loaded, Infinity)),
  }));
  if (found.ok) return found.value;
  const { reason, where } = found.problem;
  const place = where ? textOf({ pathOf }, where) : folder;
  return { problem: { saw: reason, culprits: [{ lab, where: place }], how: 'alone' } as const };
};

/** Tests the layers two at a time, and returns the results in the order of `namings`. */
const callAll = async (namings: readonly Naming[]) => {
  const found: Awaited<ReturnType<typeof callOne>>[] = [];
  const queue = namings.entries();
  const work = async (): Promise<void> => {
    for (const [place, naming] of queue) found[place] = await callOne(naming);
  };
  await Promise.all([work(), work()]);
  return found;
};

/** Checks that each layer passes the checks of its own lab. */
export const rollCall = async (namings: readonly Naming[]): Promise<RollCall> => {
  const ready: Grafted[] = [];
  const unfinished: { lab: Naming['lab']; task: string }[] = [];
  const failures: StageFailure[] = [];
  for (const [place, found] of (await callAll(namings)).entries()) {
    const naming = namings[place]!;
    if ('problem' in found) {
      failures.push(found.problem);
    } else if (found.unfinished) {
      unfinished.push({ lab: naming.lab, task: found.unfinished.task });
    } else {
      const { graft, first, failing } = found;
      ready.push(graft);
      if (!first) continue;
      const words = 'finding' in first ? first.finding.headline : first.reason;
      failures.push({
        saw: `${failing[0]} fails: ${words}`,
        ...('finding' in first && { because: first.finding.because }),
        culprits: [{ lab: naming.lab, where: textOf(graft, first.where) }],
        how: 'alone',
      });
    }
  }
  const [failure, ...others] = failures;
  const all = { ready, unfinished, text: `${counted(ready.length, 'layer')}, each tested alone` };
  if (!failure) return all;
  const culprits = [...failure.culprits, ...others.flatMap((each) => each.culprits)];
  return { ...all, text: 'a lab fails its own checks', failure: { ...failure, culprits } };
};

// --- 2: simulation ----------------------------------------------------------------------------------------

/**
 * The number of runs in which one node has the learner's layers (`among`), and in which all nodes have them (`alone`).
 */
const RUNS = { among: 12, alone: 4 };
/** A run takes about a second; a slow layer on a busy machine needs more. */
const LIMITS = { replyMs: 40_000, memoryMB: 512 };
/** The layers that a simulated node does not have. */
const NOT_SIMULATED = ['mailbox', 'snapshot', 'discovery', 'hierarchy'];

type Seen = Pick<StageFailure, 'after' | 'saw' | 'because'> & {
  readonly stack?: string;
  readonly places?: LongRunFailure['places'];
};

/** Returns the failure that the reply of a run shows, or undefined if the run passed. */
const seenIn = (
  reply: Reply,
  judge: (observation: unknown) => Seen | undefined,
): Seen | undefined => {
  switch (reply.kind) {
    case 'observed':
      return judge(reply.observation);
    case 'threw':
      return { saw: `${reply.name}: ${reply.message}`, stack: reply.stack };
    case 'unfinished':
      return { saw: `task ${reply.task} is not written`, stack: reply.stack };
    case 'unmeasured':
      throw new Error('the capstone measures no memory');
    default:
      return { saw: `a node ${reply.reason}` };
  }
};

const playWeeks = async (
  { runner }: LoadedCode,
  weeks: readonly Week[],
  grafts: readonly Grafted[],
): Promise<{ readonly payments: number; readonly week?: Week; readonly seen?: Seen }> => {
  const labs = grafts.map(({ lab }) => lab.number);
  let payments = 0;
  let index = 0;
  for await (const reply of runner.observe(weekly.checks[0]!.id, weeks, labs)) {
    const week = weeks[index++]!;
    const seen = seenIn(reply, (observation) => {
      const finding = weekly.checks[0]!.judge(week, observation);
      return finding && { saw: finding.saw, because: finding.because };
    });
    if (seen) return { payments, week, seen };
    if (reply.kind === 'observed') {
      payments += (reply.observation as { readonly acknowledged: number }).acknowledged;
    }
  }
  return { payments };
};

const playLong = async (
  { runner }: LoadedCode,
  seed: string,
  grafts: readonly Grafted[],
): Promise<Seen | undefined> => {
  const labs = grafts.map(({ lab }) => lab.number);
  let seen: Seen | undefined;
  for await (const reply of runner.observe(weekly.checks[1]!.id, [seed], labs)) {
    seen = seenIn(reply, (failure) => (failure as LongRunFailure | null) ?? undefined);
  }
  return seen;
};

/** Replays a run that has failed with fewer layers, to find those at fault. */
const failureOf = async (
  { places, ...seen }: Seen,
  grafts: readonly Grafted[],
  replay: (some: readonly Grafted[]) => Promise<Seen | undefined>,
): Promise<StageFailure> => {
  const alone = new Map<Grafted, Seen>();
  const { layers, how } = await suspectsOneByOne(grafts, async (some) => {
    const found = await replay(some);
    if (found && some.length === 1) alone.set(some[0]!, found);
    return found !== undefined;
  });
  const culprits = layers.map((graft) => {
    const own = alone.get(graft);
    return culpritOf(graft, own?.stack ?? seen.stack, (own?.places ?? places)?.[graft.lab.layer]);
  });
  return { ...seen, culprits: await Promise.all(culprits), how };
};

/**
 * Runs simulated nodes: first short runs ("weeks") with faults and a Byzantine member, then a long run. Calls `note`
 * before it begins.
 */
export const badWeek = async (
  all: readonly Grafted[],
  seed: string,
  note: (line: string) => void,
): Promise<StageOutcome> => {
  const grafts = all.filter(({ lab }) => lab.adapter && !NOT_SIMULATED.includes(lab.layer));
  if (grafts.length === 0) return { text: 'skipped: simulated nodes do not use these layers' };
  note(
    `simulating ${RUNS.among + RUNS.alone} runs with network faults and crashes: about half a minute`,
  );
  const target = {
    lab: { ...grafts[0]!.lab, files: [], checkpoint: () => Promise.resolve(weekly) },
    subject: 'capstone',
    folder: import.meta.dirname,
    checkpoint: 'labs/harness/capstone/week.ts',
    others: grafts,
    limits: LIMITS,
  };
  const play = async (loaded: LoadedCode): Promise<StageOutcome> => {
    const weeks = weeksOf(seed, RUNS.among, RUNS.alone);
    const { payments, week, seen } = await playWeeks(loaded, weeks, grafts);
    if (week && seen) {
      return {
        text: `run ${weeks.indexOf(week) + 1} of ${weeks.length}`,
        failure: await failureOf(
          seen,
          grafts,
          async (some) => (await playWeeks(loaded, [week], some)).seen,
        ),
      };
    }
    const late = await playLong(loaded, seed, grafts);
    if (late) {
      const failure = await failureOf(late, grafts, (some) => playLong(loaded, seed, some));
      return { text: `a long run of ${LONG_RUN_PAYMENTS} payments`, failure };
    }
    return {
      text: `no errors in ${weeks.length} runs (${payments} payments) and a long run (${LONG_RUN_PAYMENTS})`,
    };
  };
  const found = await withLoaded(nodeHost, target, play, grafts);
  if (!found.ok) throw new Error(found.problem.reason);
  return found.value;
};

// --- 3: real nodes ------------------------------------------------------------------------------------------

/** Returns the learner's layer whose line or function is named in a node's failure (`trouble`), if there is one. */
const blamed = (trouble: Trouble, grafts: readonly Grafted[]): Grafted | undefined => {
  if ('stack' in trouble) return blame(trouble.stack, grafts)?.code;
  const words = troubleWords(trouble, grafts);
  return grafts.find(({ lab, pathOf }) =>
    lab.files.some((file) => words.startsWith(`${pathOf(file)}:`)),
  );
};

const sawIn = (ending: StoryEnding, grafts: readonly Grafted[]): string => {
  if (ending.how === 'trouble') return troubleWords(ending.trouble, grafts);
  if (ending.how === 'failed' && ending.error instanceof Fault) return ending.error.message;
  throw ending.how === 'failed' ? ending.error : new Error(ending.how);
};

const isOfNode = ({ lab }: Grafted): boolean =>
  lab.adapter !== undefined && lab.layer !== 'hierarchy';

/**
 * Runs three real nodes, of which one runs the learner's layers. The progress of this run (the day) is printed as it
 * happens. A repetition to find the faulty layer prints only a note.
 *
 * @param afterPass Is awaited after a run that has passed, while the three nodes still run.
 */
export const realDay = async (
  all: readonly Grafted[],
  output: Output,
  afterPass?: (cast: Cast, outcome: StageOutcome) => Promise<void>,
): Promise<StageOutcome> => {
  const grafts = all.filter(isOfNode);
  if (grafts.length === 0) return { text: 'skipped: real nodes do not use these layers' };
  const { note } = output;
  const transport = await chooseTransport((line) => note(fittedMessage(line, terminalColumns())));
  const tally = createTally();
  const passed = (): StageOutcome => ({
    text: 'all agree after a partition, a double spend and a crash',
    calls: tally.sum(),
  });
  const play = async (some: readonly Grafted[], narrator: Narrator, hook?: typeof afterPass) => {
    let after = '';
    const say = (line: string): void => {
      after = line;
      narrator.scene(line);
    };
    const story = dayOf(
      some.some(({ lab }) => lab.layer === 'discovery'),
      narrator,
    );
    const ending = await playNodes(
      { story, grafts: some, transport, say, tally },
      async (found, cast) => {
        if (found.how === 'told') await hook?.(cast, passed());
        return found;
      },
    );
    return { ending, after };
  };
  // After a failure, the scenario can go on for a line or two. Those lines are not printed.
  let isOver = false;
  const tell: Output['tell'] = (...lines) => {
    if (!isOver) output.tell(...lines);
  };
  const { ending, after } = await play(
    grafts,
    createNarrator(grafts, { ...output, tell }),
    afterPass,
  );
  isOver = true;
  const calls = tally.sum();
  if (ending.how === 'told') return passed();
  const saw = sawIn(ending, grafts);
  const known = ending.how === 'trouble' ? blamed(ending.trouble, grafts) : undefined;
  const stack = ending.how === 'trouble' && 'stack' in ending.trouble ? ending.trouble.stack : '';
  const { layers, how } = known
    ? ({ layers: [known], how: 'alone' } as const)
    : await suspectsByHalves(grafts, async (some) => {
        note(
          `to find the faulty layer, running again with your ${listed(some.map(({ lab }) => lab.layer))}`,
        );
        return (await play(some, silent)).ending.how !== 'told';
      });
  const culprits = await Promise.all(layers.map((graft) => culpritOf(graft, stack)));
  return {
    text: 'the run with three processes failed',
    failure: { after, saw, culprits, how },
    calls,
  };
};

// --- 4: the swarm ---------------------------------------------------------------------------------------------

/** Runs many simulated agents in one process, for the labs that have a `swarmStory`. */
export const swarm = async (all: readonly Grafted[], { tell }: Output): Promise<StageOutcome> => {
  const grafts = all.filter(({ lab }) => lab.swarmStory);
  if (grafts.length === 0) return { text: 'skipped: a swarm does not use these layers' };
  const calls: { [layer: string]: Calls[string] } = {};
  for (const graft of grafts) {
    let after = '';
    const told = await tellSwarm(graft, (line) => {
      after = line;
    });
    Object.assign(calls, told.calls);
    if (!told.trouble) {
      const { layer } = graft.lab;
      tell(...busiestLines(layer, Object.entries(told.calls[layer] ?? {})));
      continue;
    }
    const stack = 'stack' in told.trouble ? told.trouble.stack : '';
    const saw = troubleWords(told.trouble, [graft], 'your code');
    const culprits = [await culpritOf(graft, stack)];
    return {
      text: 'the run with many agents failed',
      failure: { after, saw, culprits, how: 'alone' },
      calls,
    };
  }
  const layers = listed(grafts.map(({ lab }) => lab.layer));
  return { text: `simulated agents ran your code for ${layers}`, calls };
};
