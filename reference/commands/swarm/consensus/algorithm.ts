/** `swarm algorithm NAME`: simulates one decision by Raft, PBFT, HotStuff or gossip, round by round. */
import { Fault } from '#contracts/faults.ts';
import { ALGORITHMS, CANARIES, CATALOG } from '#reference/swarm/consensus/catalog.ts';
import { TIMEOUT_ROUNDS_DEFAULT } from '#reference/swarm/consensus/run.ts';
import { giveReason, wantsJson } from '../../../terminal/envelope.ts';
import { EXIT } from '../../../terminal/exit.ts';
import { printError, printLine } from '../../../terminal/print.ts';
import { replacedLines } from '../../../terminal/replaced.ts';
import { oneOf, wholeNumber, withoutIdle, type ParsedArgs } from '../../../terminal/words.ts';
import type { SwarmForm } from '../form.ts';
import { finishAnswer } from '../outputs.ts';
import { createWatching, type Watcher } from '../progress.ts';
import { playRecorded } from '../telemetry/consensus.ts';
import { telemetryWords } from '../telemetry/words.ts';
import { many } from './many.ts';
import { stopped } from './play.ts';
import { exitOfRun, jsonOf, printRun, reasonOf } from './report.ts';
import {
  AGENTS_DEFAULT,
  agentsIn,
  DISTURBANCE_WORDS,
  LEADERS,
  optionsOf,
  readSetup,
  type Setup,
} from './setup.ts';

const RUNS_MAX = 1_000_000;

const once = async (setup: Setup, args: ParsedArgs, watching: Watcher): Promise<number> => {
  const options = optionsOf(setup);
  const { run, saved } = await playRecorded(args, setup, options, watching);
  watching.wipe();
  if (run === undefined) {
    for (const line of replacedLines(saved?.replaced ?? [])) printError(line);
    return stopped(wantsJson(args));
  }
  if (!wantsJson(args)) {
    printRun(setup, options, run);
    for (const line of saved?.lines ?? []) printLine(line);
  }
  const result = { ...jsonOf(setup, options, run), ...saved?.fields };
  finishAnswer(args, { result, replaced: saved?.replaced });
  const exit = exitOfRun(options, run);
  const status = setup.canary ? 'canary_missed' : 'law_broken';
  giveReason(reasonOf(options, run).join('; '), exit === EXIT.failed ? status : undefined);
  return exit;
};

const run = async (typed: ParsedArgs): Promise<number> => {
  const name = oneOf(typed, 'algorithm', ALGORITHMS)!;
  const unused = name === 'gossip' ? 'timeout' : 'fanout';
  const args = withoutIdle(typed, [unused], `with "algorithm ${name}"`);
  const agents = agentsIn(args, CATALOG[name].agentsMax, `algorithm ${name}`);
  const setup = readSetup(args, name, agents);
  const runs = wholeNumber(args, 'many', 0, [1, RUNS_MAX]);
  const recorded = Object.keys(telemetryWords).find((word) => args.values.has(word));
  if (runs > 0 && recorded) {
    throw new Fault('usage', `"${recorded}" records one run; type "mixture" in place of "many"`);
  }
  const watching = createWatching();
  try {
    return await (runs > 0
      ? many(setup, runs, wantsJson(args), watching)
      : once(setup, args, watching));
  } finally {
    watching.end();
  }
};

export const algorithm: SwarmForm = {
  word: 'algorithm',
  summary: `npm run swarm [AGENTS] algorithm NAME: one decision by a consensus algorithm, by default among ${AGENTS_DEFAULT} agents.`,
  optionSpec: {
    algorithm: { value: 'NAME', summary: ALGORITHMS.join(', ') },
    leader: { value: 'FAULT', summary: `the fault of the first leader: ${LEADERS.join(', ')}` },
    ...DISTURBANCE_WORDS,
    timeout: {
      value: 'ROUNDS',
      summary: 'how long an agent waits for the first leader',
      byDefault: String(TIMEOUT_ROUNDS_DEFAULT),
    },
    mixture: {
      summary: 'the seed draws all faults, with no more liars than the algorithm survives',
    },
    many: { value: 'RUNS', summary: 'runs this many mixtures, until a law breaks' },
    canary: { value: 'NAME', summary: `plants a bug: ${Object.keys(CANARIES).join(', ')}` },
  },
  borrowed: ['lie', 'liars', 'fanout', 'seed', ...Object.keys(telemetryWords), 'json', 'envelope'],
  examples: {
    'npm run swarm 7 algorithm raft leader silent': 'an election',
    'npm run swarm 7 algorithm pbft many 1000': 'a thousand mixtures of faults',
  },
  run,
};
