/**
 * The entry point of the reference's command line: runs `demo`, `node`, `sim` or `swarm`. Each is a file or a folder in
 * `commands/`.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { answerFlags } from './commands/dashes.ts';
import { closeEnvelope, giveReason, isEnvelopeOpen, openEnvelope } from './terminal/envelope.ts';
import { EXIT, exitOf, failureOf, reportFailure } from './terminal/exit.ts';
import { nearest, readFlags, type Flags, type OptionSpec } from './terminal/words.ts';

interface Command {
  readonly run: (words: readonly string[]) => Promise<number>;
  /** The parsed command line. With `--help`, it has the words that print the help. */
  readonly flags: Flags;
  /**
   * The options of a command that supports `envelope`, the uniform JSON output. `node` needs none: its JSON has that
   * shape.
   */
  readonly enveloped?: OptionSpec;
}

/** Reads the flags. `--help` becomes the word `help`, and drops all other words except a subcommand. */
const flagsOf = (
  typed: readonly string[],
  optionSpec: OptionSpec,
  subcommands: readonly string[] = [],
): Flags => {
  const flags = readFlags(typed, optionSpec);
  if (flags.asksFor !== 'help') return flags;
  return { ...flags, words: ['help', ...flags.words.filter((word) => subcommands.includes(word))] };
};

/**
 * Each command is loaded on demand: the simulator needs no QUIC, and computing a hash needs neither QUIC nor the
 * simulator.
 */
const commands: { readonly [name: string]: (typed: readonly string[]) => Promise<Command> } = {
  async demo(typed) {
    const { demo, optionSpec } = await import('./commands/demo.ts');
    return { run: demo, flags: flagsOf(typed, optionSpec) };
  },
  async node(typed) {
    const { node, nodeFlags } = await import('./commands/node/node.ts');
    return { run: node, flags: await nodeFlags(typed) };
  },
  async sim(typed) {
    const { optionSpec, ledgersSpec, historySpec, SUBCOMMANDS } =
      await import('./commands/sim/words.ts');
    return {
      run: async (words) => (await import('./commands/sim/sim.ts')).sim(words),
      flags: flagsOf(typed, { ...ledgersSpec, ...historySpec, ...optionSpec }, SUBCOMMANDS),
      enveloped: optionSpec,
    };
  },
  async swarm(typed) {
    const { swarm, optionSpec } = await import('./commands/swarm/swarm.ts');
    return { run: swarm, flags: flagsOf(typed, optionSpec), enveloped: optionSpec };
  },
};

const main = async ([name = '', ...typed]: readonly string[]): Promise<number> => {
  let words: readonly string[] = typed;
  try {
    const load = Object.hasOwn(commands, name) ? commands[name] : undefined;
    if (!load) {
      const meant = nearest(name, Object.keys(commands));
      const hint = meant ? `did you mean "${meant}"?` : `try ${Object.keys(commands).join(', ')}`;
      throw new Fault('usage', `no command "${name}"; ${hint}`);
    }
    const { run, flags, enveloped = {} } = await load(typed);
    words = flags.words;
    openEnvelope(words, enveloped);
    return (await answerFlags(name, flags)) ? EXIT.ok : await run(words);
  } catch (error) {
    if (!isEnvelopeOpen()) return reportFailure(error, words.includes('json'));
    const { status, reason } = failureOf(error);
    giveReason(reason, status);
    return exitOf(status);
  }
};

/**
 * Handles an error of standard output. A reader that has seen enough (`| head -1`) closes the pipe, which is not our
 * error. A long-running command then gets SIGHUP, as if its terminal were gone, and cleans up. Other commands exit at
 * once. But a subcommand of `node` may be in the middle of its payments, so it runs to its end and to its own exit
 * code. So does `sim history`, whose exit code is its verdict.
 *
 * A terminal that is gone is no reason to exit: a command that should end with it gets SIGHUP, and one that a person
 * has detached goes on.
 */
const onStdoutError = (error: NodeJS.ErrnoException): void => {
  if (error.code === 'EIO' && process.stdout.isTTY) return;
  if (error.code !== 'EPIPE') {
    process.exit(
      reportFailure(new Fault('store_failed', `standard output: ${error.message}`), false),
    );
  }
  const goesOn = process.argv[2] === 'node' || process.argv[3] === 'history';
  if (!process.emit('SIGHUP') && !goesOn) process.exit(EXIT.ok);
};
process.stdout.on('error', onStdoutError);
// A failed write to standard error must not end a node.
process.stderr.on('error', () => {});

// Chalk detects only what the terminal supports, and ignores the user's `NO_COLOR` (no-color.org).
if ((process.env['NO_COLOR'] ?? '') !== '') chalk.level = 0;

process.exitCode = closeEnvelope(await main(process.argv.slice(2)));
