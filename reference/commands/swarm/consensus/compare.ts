/** `swarm compare`: runs Raft, PBFT, HotStuff and gossip with the same faults, and prints one table. */
import { Fault } from '#contracts/faults.ts';
import { ALGORITHMS, CATALOG } from '#reference/swarm/consensus/catalog.ts';
import { SLOW_ROUNDS } from '#reference/swarm/consensus/faults.ts';
import { breaksPromise, TIMEOUT_ROUNDS_DEFAULT } from '#reference/swarm/consensus/run.ts';
import { createSharedKeys } from '#reference/swarm/consensus/signing.ts';
import { PRICES_DEFAULT } from '#reference/swarm/sizing/strategy.ts';
import { wrapAnsi } from '#reference/terminal/width.cjs';
import { commandsHere } from '../../../terminal/commands-here.ts';
import { giveReason, wantsJson } from '../../../terminal/envelope.ts';
import { EXIT } from '../../../terminal/exit.ts';
import { fitted } from '../../../terminal/fitted.ts';
import type { ParsedArgs } from '../../../terminal/words.ts';
import type { SwarmForm } from '../form.ts';
import { finishAnswer } from '../outputs.ts';
import { createWatching, type Watcher } from '../progress.ts';
import { BROADCAST_NOTE, sectionsOf, setupsOf, TRIALS, type Column } from './comparison.ts';
import { tableLines, tableSvg } from './drawing.ts';
import { playRun, stopped } from './play.ts';
import { exitOfRun, faultsText, figuresOf, reasonOf } from './report.ts';
import {
  AGENTS_DEFAULT,
  agentsIn,
  commandOf,
  DISTURBANCE_WORDS,
  optionsOf,
  readSetup,
  wordsOf,
  type Setup,
} from './setup.ts';

export const COMPARE_AGENTS_MAX = 250;
const CAPTION_COLUMNS = 62;

/** Returns undefined after Ctrl-C. */
const playColumns = async (typed: Setup, watching: Watcher): Promise<Column[] | undefined> => {
  const keys = createSharedKeys();
  const columns: Column[] = [];
  let played = 0;
  for (const algorithm of ALGORITHMS) {
    const unused =
      algorithm === 'gossip' ? { timeoutRounds: TIMEOUT_ROUNDS_DEFAULT } : { fanOut: 1 };
    const trials = [];
    for (const [trial, setup] of Object.entries(setupsOf({ ...typed, ...unused, algorithm }))) {
      const progress = watching.runOf(++played, ALGORITHMS.length * TRIALS.length);
      const run = await playRun({ ...optionsOf(setup), keys }, progress);
      if (run === undefined) return undefined;
      trials.push([trial, { setup, run }]);
    }
    columns.push({ algorithm, trials: Object.fromEntries(trials) as Column['trials'] });
  }
  return columns;
};

const legendOf = (typed: Setup, columns: readonly Column[]): string[] => [
  BROADCAST_NOTE,
  'A round is the delay of one message. Rounds are counted until the first and until the last agent decides.',
  `The peaks are the messages, bytes and signature checks of the busiest agent. Work is ${PRICES_DEFAULT.messageMs} ms a message and ${PRICES_DEFAULT.checkMs} ms a check.`,
  "HotStuff sends lists of signatures here. The paper's threshold signatures need fewer bytes and checks.",
  `The time-out is ${typed.timeoutRounds} rounds. A slow leader sends ${SLOW_ROUNDS} rounds late. A lying leader proposes two requests.`,
  'If agreement is broken, agents decided differently. If progress is broken, some never decided.',
  'In the last part, the leader is one of the liars, so gossip promises only agreement.',
  ...(typed.loss > 0
    ? ['Raft and gossip repeat a lost message. PBFT and HotStuff wait for the next view.']
    : []),
  ...(typed.liars > 0 || typed.calmRound > 0
    ? ['The last three parts ran without your faults.']
    : []),
  ...(columns.some(({ trials }) => trials.liarsBeyond.run.violation?.law !== 'agreement')
    ? ['At this size, one liar too many did not break every algorithm. Try 4, 7 or 10 agents.']
    : []),
];

const jsonOf = ({ algorithm, trials }: Column): object => ({
  algorithm,
  ...Object.fromEntries(
    Object.entries(trials).map(([trial, { setup, run }]) => [
      trial,
      { liars: setup.liars, ...figuresOf(setup, run) },
    ]),
  ),
});

const report = (args: ParsedArgs, typed: Setup, columns: readonly Column[]): number => {
  const broken = columns
    .flatMap(({ trials }) => Object.values(trials))
    .find(({ setup, run }) => breaksPromise(optionsOf(setup), run));
  const reason = broken
    ? [...reasonOf(optionsOf(broken.setup), broken.run), `that run: ${commandOf(broken.setup)}`]
    : [];
  const again = `npm run swarm ${typed.agents} compare ${wordsOf(typed)}`;
  const title = `One decision among ${typed.agents} agents; faults: ${faultsText(optionsOf(typed).faults)}`;
  const titles = columns.map(({ algorithm }) => CATALOG[algorithm].title);
  const sections = sectionsOf(columns);
  const lines = [
    ...fitted([title]),
    '',
    ...tableLines(titles, sections),
    '',
    ...fitted([...legendOf(typed, columns), ...reason]),
    `one run: ${commandsHere(commandOf(columns[0]!.trials.leaderChange.setup))}`,
    `again: ${commandsHere(again)}`,
  ];
  if (!wantsJson(args)) console.log(lines.join('\n'));
  const captions = wrapAnsi(`${title}\n${BROADCAST_NOTE}\n${again}`, CAPTION_COLUMNS).split('\n');
  finishAnswer(args, {
    result: { ok: !broken, reason, again, algorithms: columns.map(jsonOf) },
    chart: () => tableSvg(captions, titles, sections),
  });
  const exit = broken ? exitOfRun(optionsOf(broken.setup), broken.run) : EXIT.ok;
  giveReason(reason.join('; '), exit === EXIT.failed ? 'law_broken' : undefined);
  return exit;
};

const run = async (args: ParsedArgs): Promise<number> => {
  const typed = readSetup(args, 'raft', agentsIn(args, COMPARE_AGENTS_MAX, 'compare'));
  if (typed.liars > typed.agents - 2) {
    throw new Fault('usage', `liars: expected at most ${typed.agents - 2}, got ${typed.liars}`);
  }
  const watching = createWatching();
  const columns = await playColumns(typed, watching).finally(watching.end);
  return columns ? report(args, typed, columns) : stopped(wantsJson(args));
};

export const compare: SwarmForm = {
  word: 'compare',
  summary: `npm run swarm [AGENTS] compare: the four algorithms in one table, by default among ${AGENTS_DEFAULT} agents.`,
  optionSpec: { compare: { summary: 'plays each algorithm with the same faults' } },
  borrowed: [
    'liars',
    ...Object.keys(DISTURBANCE_WORDS),
    ...'timeout fanout seed svg json envelope'.split(' '),
  ],
  examples: { 'npm run swarm 31 compare loss 0.2': 'the table with a bad network' },
  run,
};
