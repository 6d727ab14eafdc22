/**
 * `npm run node`: the command that operates a node. This file finds the subcommand and runs it.
 *
 * This folder has the options of each subcommand, and prints its answer. It reaches a node through `daemon/`, and the
 * node runs a method of `operations/`. The path of `pay bob 10` and its answer:
 *
 *   terminal/words.ts           separates the options of `pay` from names and amounts
 *   payments/pay-command.ts     chooses the method to call, and formats its answer
 *   daemon/ask.ts               chooses whom to ask: the running node, or the store of one that is stopped
 *   daemon/serving/             reaches a running node: client, control server, JSON-RPC
 *   operations/methods.ts       finds the method by its name, and checks its parameters
 *   operations/payments/pay.ts  makes the payment in the node, and builds the answer
 *
 * This folder is loaded at every start, so it loads the methods, and any layer, only when it needs them.
 */
import { Fault } from '#contracts/faults.ts';
import { dataWords, homeAt } from '#reference/daemon/home/home.ts';
import { advisingWith, commandsHere } from '#reference/terminal/commands-here.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { mayBePath, typedPath } from '#reference/terminal/path.ts';
import { readFlags, readWords, type Flags, type OptionSpec } from '#reference/terminal/words.ts';
import { contract } from './agreements.ts';
import { backup, restore } from './backup/commands.ts';
import { exportRecords, importRecords, verify } from './books/commands.ts';
import { compare } from './comparison/command.ts';
import { council } from './council/commands.ts';
import { currencies } from './currencies.ts';
import { start } from './daemon/commands.ts';
import { stop } from './daemon/stop-command.ts';
import { sync } from './daemon/sync-command.ts';
import { dispute, disputes, freeze, refund } from './disputes.ts';
import { helpOf, helpOfVerb, overview, type Groups } from './help.ts';
import { claim, init, passphrase } from './home.ts';
import { invite, join } from './joining/commands.ts';
import { refuseMisplaced, unknownName } from './meant.ts';
import { dial, fault, peers, status } from './network/commands.ts';
import { notingLoss } from './noted-loss.ts';
import { balances } from './payments/balances-command.ts';
import { history } from './payments/history-command.ts';
import { pay } from './payments/pay-command.ts';
import { plumbing } from './plumbing/commands.ts';
import { ledger, quarantine } from './quarantine.ts';
import { page, watch } from './serving/commands.ts';
import { snapshot } from './snapshot.ts';
import { common, type Subcommand } from './subcommand.ts';
import { spans, stats } from './telemetry.ts';
import { close, invitations, open, publish, read, topics } from './topics.ts';
import { trust } from './trust.ts';

/** The subcommands under their headings, as the help and the manual list them. */
export const groups: Groups<Subcommand> = {
  'Set up and run': { init, invite, join, start, stop, status },
  Payments: { pay, balances, history, currencies, contract },
  Network: { sync, peers, compare, dial, fault },
  'Topics and trust': { topics, invitations, open, close, publish, read, trust },
  'Disputes and forks': { dispute, disputes, refund, ledger, quarantine },
  'Stewards and keys': { council, passphrase, freeze },
  'Backup and checks': {
    backup,
    restore,
    claim,
    export: exportRecords,
    import: importRecords,
    verify,
    snapshot,
  },
  Monitoring: { watch, page, stats, spans },
};

/** Every subcommand by its name. */
export const subcommands: { readonly [name: string]: Subcommand } = Object.fromEntries(
  Object.values(groups).flatMap((group) => Object.entries(group)),
);

/** Turns flags into the words of the named subcommand, which then comes first. `pay bob --help` is `help pay`. */
export const nodeFlags = async (typed: readonly string[]): Promise<Flags> => {
  const outer = readFlags(typed, common);
  const name = typed[outer.operandAt];
  if (name === undefined) return outer.asksFor ? { ...outer, words: [] } : outer;
  const found = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined;
  const flags = readFlags(typed.toSpliced(outer.operandAt, 1), {
    ...(isPlumbing(name) ? plumbing.optionSpec : common),
    ...found?.words,
    ...(await found?.moreWords?.()),
  });
  const isHelp = flags.asksFor === 'help' && name !== 'help';
  // A mistyped subcommand is the mistake to report, and not its flags.
  const isMistyped = !found && !isPlumbing(name) && outer.operandAt === 0;
  return {
    ...flags,
    words: isHelp ? ['help', name] : [name, ...flags.words],
    refusal: isMistyped ? undefined : flags.refusal,
  };
};

/** Runs the command; gives its exit code. */
export const node = async (typed: readonly string[]): Promise<number> => {
  const [name, words] = meant(typed);
  if (name === 'help') {
    console.log(commandsHere(overview(groups)));
    return EXIT.ok;
  }
  const isHelp = words[0] === 'help';
  const found = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined;
  // `verify` is both a plumbing (low-level) command, which checks a signature on standard input, and a subcommand,
  // which checks the store of this node.
  if (isPlumbing(name) && (!found || (!isHelp && isPiped(words)))) {
    const { commands, optionSpec, run } = plumbing;
    if (isHelp) {
      console.log(helpOf(name, { usage: '', ...commands[name] }, optionSpec));
      return EXIT.ok;
    }
    const code = await run(name, words);
    if (code !== undefined) return code;
  }
  if (!found) throw unknownName(name, words, subcommands, Object.keys(plumbing.commands));
  const optionSpec = { ...found.words, ...(await found.moreWords?.()) };
  const help = isHelp ? helpOf(name, found, optionSpec) : helpOfVerb(name, found, words);
  if (help !== undefined) {
    console.log(help);
    return EXIT.ok;
  }
  refuseMisplaced(name, words, subcommands);
  return perform(name, found, optionSpec, words);
};

/** The subcommand and its words. `help pay` is `pay help`. */
const meant = (typed: readonly string[]): readonly [name: string, words: readonly string[]] => {
  const [first = 'help', ...rest] = typed;
  return first === 'help' && rest[0] !== undefined ? [rest[0], ['help']] : [first, rest];
};

const isPlumbing = (name: string): name is keyof typeof plumbing.commands =>
  Object.hasOwn(plumbing.commands, name);

/** Whether something may wait on standard input. */
const isPiped = (words: readonly string[]): boolean =>
  !words.includes('data') && !process.stdin.isTTY;

const perform = (
  name: string,
  { usage, restMin, restMax, run }: Subcommand,
  optionSpec: OptionSpec,
  words: readonly string[],
): Promise<number> => {
  const endsWithText = /^[A-Z]+ TEXT$/.test(usage);
  const args = readWords(words, optionSpec, restMax, endsWithText);
  if (args.rest.length < restMin) {
    throw new Fault('usage', `expected: npm run node ${name} ${usage}`);
  }
  const home = notingLoss(homeAt(args.values.get('data')));
  // NAME=VALUE is an argument of a contract, and no path.
  const rest = mayBePath(usage)
    ? args.rest.map((word) => (word.includes('=') ? word : typedPath(word)))
    : args.rest;
  return advisingWith(dataWords(home), () => run(home, { ...args, rest }), args.values.get('with'));
};
