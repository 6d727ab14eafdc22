/**
 * Implements `npm run lab 07 graft`: runs a real node with a learner's layer, together with two reference nodes,
 * through a scripted scenario (a "story").
 *
 * The three processes have real connections over loopback, and their stores in a temporary folder. The lab is bundled
 * under the rules of grading and passed to `graft/member.ts`, where the lab's adapter builds layers from it. The rest
 * of the node is the reference. However the run ends, every process is ended and the folder is removed.
 */
import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import chalk from 'chalk';
import { Fault, messageOf } from '#contracts/faults.ts';
import {
  createActor,
  NODE_ALONE,
  type Actor,
  type Program,
} from '#reference/commands/node-process.ts';
import type { TransportKind } from '#reference/daemon/transports.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import {
  chooseTransport,
  foundTogether,
  tellOfDeliveries,
} from '#reference/commands/local-cluster.ts';
import { nodeName } from '#reference/commands/node-name.ts';
import { printLine } from '#reference/terminal/print.ts';
import { readWords } from '#reference/terminal/words.ts';
import { discardFolder } from '#start/busy-files.mjs';
import { nextLine } from '../context/layout.ts';
import { endOnSignals } from '../context/signals.ts';
import { nodeHost } from '../grading/node/host.ts';
import { bundleOf, isBundled } from '../grading/others.ts';
import { withLoaded } from '../grading/with-loaded.ts';
import type { CallCounts } from './calls.ts';
import { throwIfOfDisk } from './disk-errors.ts';
import type { Graft } from './guarding.ts';
import { help, optionSpec } from './help.ts';
import { graftPlace, isOfNode } from './layer-labs.ts';
import { NODE } from './limits.ts';
import { LayerFault, story as commonStory, whoLacksWhat, type Cast, type Story } from './story.ts';
import { createFittedTeller, faultLines } from './story-lines.ts';
import { survey } from './survey.ts';
import { tellSwarm } from './swarm.ts';
import { readTrouble, troubleOfEnd, troubleWords, type Grafted, type Trouble } from './trouble.ts';
import { commandOf, fail, placed, print, unfinishedWords, type Naming } from '../naming.ts';

/** A node that has not stopped after this time is killed: none of its data needs to be kept. */
const STOP_TIMEOUT_MS = 500;

/** Returns the layers for the node. If they cannot run, it prints why and returns the exit code. */
const prepare = async (
  naming: Naming,
  others: readonly Naming[],
): Promise<readonly Grafted[] | number> => {
  const { lab, subject } = naming;
  const { name, folder, pathOf } = subject;
  const found = await withLoaded(
    nodeHost,
    { lab, subject: name, folder },
    async ({ code, bundle, ...rest }) => ({
      graft: { lab, folder, pathOf, subject: code.subject, bundle },
      ...(await survey(lab, { code, bundle, ...rest })),
    }),
  );
  if (!found.ok) {
    const { reason, where } = found.problem;
    return fail(naming, [placed(naming, reason, where)], EXIT.failed);
  }
  const { graft, unfinished, failing } = found.value;
  if (unfinished) {
    const { file, line } = unfinished.where;
    const words = unfinishedWords(unfinished.task, `${pathOf(file)}:${line}`);
    return fail(naming, [words], EXIT.unfinished);
  }
  if (failing.length > 0) {
    print(`your layer fails ${failing.join(', ')}; running it anyway, to show the effect`);
  }
  const grafts: Grafted[] = [];
  for (const other of others) {
    const bundled = await bundleOf(nodeHost, { lab: other.lab, folder: other.subject.folder });
    if (!isBundled(bundled)) {
      const words = placed(other, bundled.problem.reason, bundled.problem.where);
      return fail(other, [`blocked by lab ${other.lab.number}: ${words}`], EXIT.inconclusive);
    }
    grafts.push({ ...bundled, pathOf: other.subject.pathOf });
  }
  // The requested lab comes last, so that its layer is used if two labs build the same one.
  return [...grafts, { ...graft, failing }];
};

/** Receives each line that the process of a node logs. */
type Logged = (name: string, line: string) => void;

/** Prepares the nodes: their keys, one founding document, and files with the learner's code for them to load. */
const rehearse = async (
  { story, grafts, transport, say, tally }: Play,
  directory: string,
  logged: Logged,
): Promise<Cast> => {
  const { everywhere = false, multicast = false, quiet = false, absent = [] } = story;
  /** Returns the program for nodes that run these layers of the learner. */
  const memberWith = async (
    name: string,
    among: readonly Grafted[],
    more: readonly string[] = [],
  ): Promise<Program> => {
    const file = path.join(directory, `${name}.json`);
    const scripts = among.map(({ lab, bundle: { script, filename } }): Graft => {
      return { lab: lab.number, script, filename };
    });
    await writeFile(file, JSON.stringify(scripts));
    return {
      file: 'labs/harness/graft/member.ts',
      words: ['grafts', file, ...(multicast ? ['multicast'] : []), ...more],
      flags: [`--max-old-space-size=${NODE.heapMB}`],
    };
  };
  const shared = grafts.filter(({ lab }) =>
    typeof everywhere === 'boolean' ? everywhere : everywhere.includes(lab.layer),
  );
  const member = await memberWith('grafts', grafts, [
    ...(tally ? ['counts'] : []),
    ...(story.createTap ? ['tap'] : []),
  ]);
  // An actor without a program of its own runs the default node, which finds the others by mDNS on loopback.
  const reference = multicast ? undefined : NODE_ALONE;
  const other = shared.length > 0 ? await memberWith('shared', shared) : reference;
  const heard = quiet ? () => {} : tellOfDeliveries(say);
  const make = (name: string, program: Program | undefined): Promise<Actor> =>
    createActor({
      name,
      directory: path.join(directory, name),
      ...(program && { program }),
      transport,
      heard,
      ...(program !== reference && { logged: (line) => logged(name, line) }),
    });
  const yours = await make('yours', member);
  const ann = await make('ann', other);
  const ben = await make('ben', other);
  const without = await Promise.all(absent.map((name) => make(name, undefined)));
  const actors = [yours, ann, ben];
  const labs = grafts.map(({ lab }) => lab.number);
  await foundTogether([ann, yours, ben, ...without], 'a graft');
  const grafted = shared.length > 0 ? actors : [yours];
  const failing = grafts.at(-1)?.failing ?? [];
  return { yours, ann, ben, actors, grafted, labs, failing, absent: without, say };
};

/** How a story ended. */
export type StoryEnding =
  | { readonly how: 'told' | 'interrupted' }
  | { readonly how: 'trouble'; readonly trouble: Trouble }
  | { readonly how: 'failed'; readonly error: unknown };

/** Returns the last lines after a completed story. For code that fails a check, they show that this is not a pass. */
const closingLines = (naming: Naming, { failing = [] }: Grafted): string[] =>
  failing.length === 0
    ? [nextLine('npm run lab')]
    : [`this run did not show the mistake that ${failing[0]} finds`, nextLine(commandOf(naming))];

/** Prints how the story ended, and returns the exit code. */
const conclude = async (
  ending: StoryEnding,
  cast: Cast,
  naming: Naming,
  grafts: readonly Grafted[],
): Promise<number> => {
  const { say, grafted } = cast;
  switch (ending.how) {
    case 'told':
      say(
        chalk.green.bold(
          `done: your layer ran in ${grafted.length > 1 ? 'three real nodes' : 'a real node'}, and all three agreed`,
        ),
      );
      print(...closingLines(naming, grafts.at(-1)!));
      return EXIT.ok;
    case 'interrupted':
      say('interrupted');
      return EXIT.interrupted;
    case 'trouble': {
      const { trouble } = ending;
      const said = grafted.flatMap((actor) => {
        const printed = actor.lastWords().filter((line) => !readTrouble(line));
        const lines = printed.map((line) => `  ${line}`);
        return lines.length > 0 ? [`${nodeName(actor.name)} printed:`, ...lines] : [];
      });
      const words = troubleWords(trouble, grafts);
      const exit = trouble.kind === 'unfinished' ? EXIT.unfinished : EXIT.failed;
      return fail(naming, [chalk.red(words), ...said], exit);
    }
    case 'failed': {
      const { error } = ending;
      if (!(error instanceof Fault)) throw error;
      if (error instanceof LayerFault)
        return fail(naming, faultLines(error, grafts.at(-1)!), EXIT.failed);
      const ended = grafted.flatMap((actor) =>
        actor.ended === undefined
          ? []
          : [`${nodeName(actor.name)} exited unexpectedly: ${actor.ended}`],
      );
      const lines = [chalk.red(error.message), ...ended, ...(await whoLacksWhat(cast))];
      return fail(naming, lines, EXIT.failed);
    }
  }
};

/** Throws `environment` if a story has failed because of the disk, so that the learner's code is not blamed. */
const ruleOutDisk = (ending: StoryEnding, { actors }: Cast): void => {
  const lines: string[] = [];
  if (ending.how === 'trouble' && ending.trouble.kind === 'threw')
    lines.push(ending.trouble.message);
  if (ending.how === 'failed') {
    const ended = actors.filter((actor) => actor.ended !== undefined);
    lines.push(messageOf(ending.error), ...ended.flatMap((actor) => actor.lastWords()));
  }
  throwIfOfDisk(lines.join(' '));
};

/** A story to run, with the learner's layers for the node `yours`. */
export interface Play {
  readonly story: Story;
  readonly grafts: readonly Grafted[];
  readonly transport: TransportKind;
  readonly say: Cast['say'];
  /** Receives the counts of calls from the node `yours`. */
  readonly tally?: CallCounts;
}

/**
 * Runs a story, and passes its ending to `conclude` while the nodes still run. However it ends, every process is ended
 * and the folder is removed.
 */
export const playNodes = async <Value>(
  play: Play,
  conclude: (ending: StoryEnding, cast: Cast) => Promise<Value>,
): Promise<Value> => {
  const { story, say: teller, tally } = play;
  const interruption = Promise.withResolvers<StoryEnding>();
  const misfortune = Promise.withResolvers<StoryEnding>();
  const onSignal = (): void => interruption.resolve({ how: 'interrupted' });
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, onSignal);
  const logged = (name: string, line: string): void => {
    if (name === 'yours' && tally?.read(line)) return;
    const trouble = readTrouble(line);
    if (trouble) misfortune.resolve({ how: 'trouble', trouble });
  };

  const directory = await mkdtemp(path.join(tmpdir(), 'murmuration-graft-'));
  let cast: Cast | undefined;
  // A closed output pipe can end this process in the middle of the run. There is then no time for a graceful stop.
  const endNow = (): void => {
    for (const { pid, ended } of cast?.actors ?? []) {
      if (pid !== undefined && ended === undefined) process.kill(pid, 'SIGKILL');
    }
    discardFolder(directory);
  };
  process.once('exit', endNow);
  let over = false;
  const say = (line: string): void => {
    if (!over) teller(line);
  };
  let stopTimeoutMs: number | undefined = STOP_TIMEOUT_MS;
  try {
    cast = await rehearse({ ...play, say }, directory, logged);
    const { grafted } = cast;
    const told = story.tell(cast).then(
      (): StoryEnding => ({ how: 'told' }),
      (error: unknown): StoryEnding => ({ how: 'failed', error }),
    );
    let ending = await Promise.race([told, interruption.promise, misfortune.promise]);
    if (ending.how === 'failed') {
      // A node's last log line, or the news of its exit, may still be on the way.
      const later = setTimeout(STOP_TIMEOUT_MS, ending);
      ending = await Promise.race([interruption.promise, misfortune.promise, later]);
      const trouble = grafted.map(({ ended }) => troubleOfEnd(ended, NODE)).find((each) => each);
      if (ending.how === 'failed' && trouble) ending = { how: 'trouble', trouble };
    }
    if (ending.how === 'told') stopTimeoutMs = undefined;
    over = true;
    ruleOutDisk(ending, cast);
    return await conclude(ending, { ...cast, say: teller });
  } finally {
    await Promise.all((cast?.actors ?? []).map((actor) => actor.stop(stopTimeoutMs)));
    discardFolder(directory);
    process.off('exit', endNow);
    for (const signal of signals) process.off(signal, onSignal);
  }
};

/** Runs the story of a lab, prints how it ended, and returns the exit code. */
const perform = async (
  naming: Naming,
  grafts: readonly Grafted[],
  say: Cast['say'],
): Promise<number> => {
  const story = (await naming.lab.story?.()) ?? commonStory;
  const transport = await chooseTransport(printLine, story.transport);
  return playNodes({ story, grafts, transport, say }, (ending, cast) =>
    conclude(ending, cast, naming, grafts),
  );
};

/** Runs the lab's swarm story, and returns the exit code. */
const performSwarm = async (naming: Naming, graft: Grafted, say: Cast['say']): Promise<number> => {
  const listenNoMore = endOnSignals();
  const { trouble, printed } = await tellSwarm(graft, say);
  listenNoMore();
  if (!trouble) return EXIT.ok;
  const words = troubleWords(trouble, [graft], 'your code');
  const said = printed.length > 0 ? ['it printed:', ...printed.map((line) => `  ${line}`)] : [];
  const exit = trouble.kind === 'unfinished' ? EXIT.unfinished : EXIT.failed;
  return fail(naming, [chalk.red(words), ...said], exit);
};

/**
 * Runs the lab's Raft cluster, if it has one. Otherwise runs its swarm story, if any, and then the nodes, if its layer
 * is part of a node.
 */
const performAll = async (naming: Naming, grafts: readonly Grafted[]): Promise<number> => {
  const { layer, swarmStory } = naming.lab;
  const say = createFittedTeller();
  if (naming.lab.hasCluster) {
    const { performCluster } = await import('./cluster/perform.ts');
    return performCluster(naming, grafts.at(-1)!, say);
  }
  if (swarmStory) {
    const code = await performSwarm(naming, grafts.at(-1)!, say);
    if (code !== EXIT.ok) return code;
  }
  if (isOfNode(naming.lab)) return perform(naming, grafts, say);
  print(
    chalk.green.bold('done: the agents of the swarm ran your layer'),
    `no node has a layer "${layer}", so no node is started`,
    ...closingLines(naming, grafts.at(-1)!),
  );
  return EXIT.ok;
};

/**
 * Runs the command on a folder with the lab's files, and returns the exit code. `others` are the learner's other labs,
 * whose layers go into the same node.
 */
export const graft = async (
  naming: Naming,
  words: readonly string[],
  others: readonly Naming[] = [],
): Promise<number> => {
  const { values } = readWords(words, optionSpec, 0);
  if (values.has('help')) return help(naming.lab);
  if (process.env['NO_COLOR']) chalk.level = 0;
  const listenNoMore = endOnSignals();
  // The checks and the start of the nodes take a moment, so a line is printed first.
  const { lab } = naming;
  print(`running the ${lab.layer} layer of lab ${lab.number} in ${graftPlace(lab)} ...`);
  const grafts = await prepare(naming, others);
  listenNoMore();
  return typeof grafts === 'number' ? grafts : performAll(naming, grafts);
};
