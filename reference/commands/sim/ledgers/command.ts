/** `npm run sim ledgers`: the same payments, partition and double spend under gossip, a quorum and Raft. */
import { Console } from 'node:console';
import { Fault } from '#contracts/faults.ts';
import { Flood, IN_FLIGHT_MAX } from '#reference/sim/ledgers/datagrams.ts';
import {
  gossipDesign,
  majorityDesign,
  quorumDesign,
  raftDesign,
} from '#reference/sim/ledgers/designs.ts';
import { NAMES } from '#reference/sim/ledgers/ledger.ts';
import { serversOf, type RaftProgram } from '#reference/sim/ledgers/raft.ts';
import { runStory, type LedgerReport } from '#reference/sim/ledgers/run.ts';
import { drawStory, type StoryOptions } from '#reference/sim/ledgers/story.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { giveReason, printJson, wantsJson } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { fitted, terminalColumns } from '#reference/terminal/fitted.ts';
import { printLine } from '#reference/terminal/print.ts';
import { quoted } from '#reference/terminal/quoted.ts';
import {
  describeWords,
  oneOf,
  readWords,
  share,
  wholeNumber,
  type ParsedArgs,
} from '#reference/terminal/words.ts';
import { importProgram } from '../../course-program.ts';
import { freshSeed, ledgersSpec } from '../words.ts';
import { comparisonLines, TITLES } from './table.ts';

const help = (): readonly string[] => [
  ...fitted([
    'npm run sim ledgers [OPTIONS]: plays the same payments, partition and double spend under three designs: ' +
      'gossip, a quorum for each payment, and Raft.',
    '',
    'They tolerate different faults. Gossip tolerates any number of crashed or Byzantine (lying) nodes, but may take ' +
      'a payment back. The quorum ledger tolerates Byzantine nodes if they are fewer than a third. Raft tolerates ' +
      'crashes of a minority, and no Byzantine node.',
  ]),
  '',
  ...describeWords(ledgersSpec),
];

interface Options extends StoryOptions {
  /** The kind of fault that the quorum ledger tolerates. */
  readonly faults: 'crash' | 'byzantine';
}

const readOptions = (args: ParsedArgs): Options => {
  const nodes = wholeNumber(args, 'nodes', 5, [3, NAMES.length]);
  return {
    seed: args.values.get('seed') ?? freshSeed(),
    nodes,
    cut: wholeNumber(args, 'cut', Math.floor((nodes - 1) / 2), [0, nodes - 1]),
    seconds: wholeNumber(args, 'seconds', 10, [1, 120]),
    loss: share(args, 'loss', 0, 0.5),
    faults: oneOf(args, 'faults', ['crash', 'byzantine']) ?? 'byzantine',
  };
};

const replayOf = ({ seed, nodes, cut, seconds, loss, faults }: Options, isMine: boolean): string =>
  `npm run sim ledgers seed ${quoted(seed)} nodes ${nodes} cut ${cut} seconds ${seconds} loss ${loss}` +
  (faults === 'crash' ? ' faults crash' : '') +
  (isMine ? ' with mine' : '');

const runOwnRaft = async (options: StoryOptions): Promise<LedgerReport> => {
  const course = await importProgram<{
    loadRaft(servers: readonly string[]): Promise<() => RaftProgram>;
  }>('labs/harness/commands/own-raft.ts');
  // What the learner's code prints must not get into the table or the JSON.
  const { console } = globalThis;
  globalThis.console = new Console(process.stderr);
  try {
    return await runStory(raftDesign(await course.loadRaft(serversOf(options))), options);
  } catch (error) {
    if (error instanceof Flood) {
      throw new Fault(
        'layer_failed',
        `Your Raft floods the network: ${IN_FLIGHT_MAX} messages are on their way at once. Type "npm run lab 15"`,
      );
    }
    // The code of `labs/` is a separate bundle with its own class `Fault`, so the error is made again with this one.
    const { name, code, message } = error as Fault;
    throw name === 'Fault' ? new Fault(code, message) : error;
  } finally {
    globalThis.console = console;
  }
};

/** The exit code. A violated property takes precedence over a stalled run. */
const exitOf = (reports: readonly LedgerReport[]): number => {
  const failed = ['broken', 'stalled'].flatMap((each) =>
    reports.filter(({ verdict }) => verdict === each),
  )[0];
  if (!failed) return EXIT.ok;
  const { law, detail } = failed.violations[0]!;
  const isBroken = failed.verdict === 'broken';
  giveReason(
    `${law} under ${TITLES[failed.design]}: ${detail}`,
    isBroken ? 'law_broken' : 'stalled',
  );
  return isBroken ? EXIT.failed : EXIT.stalled;
};

/** @param typed The words without `ledgers`. */
export const ledgers = async (typed: readonly string[]): Promise<number> => {
  if (typed[0] === 'help') {
    console.log(commandsHere(help().join('\n')));
    return EXIT.ok;
  }
  const args = readWords(typed, ledgersSpec, 0);
  const options = readOptions(args);
  const isMine = oneOf(args, 'with', ['mine']) !== undefined;
  const replay = replayOf(options, isMine);
  if (!wantsJson(args)) console.log(commandsHere(replay));

  const raft = await (isMine ? runOwnRaft(options) : runStory(raftDesign(), options));
  const reports = [
    await runStory(gossipDesign(), options),
    await runStory(options.faults === 'crash' ? majorityDesign() : quorumDesign(), options),
    raft,
  ];
  const code = exitOf(reports);
  const story = drawStory(options);
  if (wantsJson(args)) {
    const { cutAtMs, healAtMs, endAtMs } = story;
    const times = { ...(options.cut > 0 && { cutAtMs, healAtMs }), endAtMs };
    printJson({
      ok: code === EXIT.ok,
      replay,
      ...options,
      mine: isMine,
      ...times,
      ledgers: reports,
    });
    return code;
  }
  console.log(['', ...comparisonLines(options, reports, terminalColumns())].join('\n'));
  if (isMine && raft.verdict !== 'held')
    printLine('"npm run lab 15" looks for the cause, and shows the smallest run that fails.');
  return code;
};
