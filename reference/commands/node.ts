/**
 * `npm run node`: operate a node.
 *
 * Each subject has a room in `operations/`, with a side at the terminal and a side in the node. The way of
 * `pay bob 10` and back:
 *
 *   terminal/words.ts                   separates the words of `pay` from names and amounts
 *   operations/payments/pay-command.ts  which method that asks, and how its answer looks to people
 *   operations/ask.ts                   whom to ask: the running node, or the store of one that is stopped
 *   operations/serving/                 the way to a running node: client, control server, JSON-RPC
 *   operations/methods.ts               the method of a name; its parameters are checked there
 *   operations/payments/pay.ts          what it does in the node, and what it answers
 *
 * The terminal's side is loaded at every start, so it loads the node's side, and any layer, only when it needs them.
 */
import { Fault } from '#contracts/faults.ts';
import { contract } from '#reference/operations/agreements/commands.ts';
import { backup, restore } from '#reference/operations/backup/commands.ts';
import { exportRecords, importRecords, verify } from '#reference/operations/books/commands.ts';
import { compare } from '#reference/operations/comparison/command.ts';
import { council } from '#reference/operations/council/commands.ts';
import { currencies } from '#reference/operations/currencies/commands.ts';
import { start } from '#reference/operations/daemon/commands.ts';
import { stop } from '#reference/operations/daemon/stop-command.ts';
import { sync } from '#reference/operations/daemon/sync-command.ts';
import { dispute, disputes, freeze, refund } from '#reference/operations/disputes/commands.ts';
import { claim, init, passphrase } from '#reference/operations/home/commands.ts';
import { invite, join } from '#reference/operations/joining/commands.ts';
import { forgetLoss } from '#reference/operations/loss.ts';
import { dial, fault, peers, status } from '#reference/operations/network/commands.ts';
import { dataWords } from '#reference/operations/network/link-advice.ts';
import { currentName } from '#reference/operations/old-names.ts';
import { balances } from '#reference/operations/payments/balances-command.ts';
import { history } from '#reference/operations/payments/history-command.ts';
import { pay } from '#reference/operations/payments/pay-command.ts';
import { plumbing } from '#reference/operations/plumbing/commands.ts';
import { ledger, quarantine } from '#reference/operations/quarantine/commands.ts';
import { page, watch } from '#reference/operations/serving/commands.ts';
import { snapshot } from '#reference/operations/snapshot/commands.ts';
import { common, type Subcommand } from '#reference/operations/subcommand.ts';
import { spans, stats } from '#reference/operations/telemetry/commands.ts';
import {
  close,
  invitations,
  open,
  publish,
  read,
  topics,
} from '#reference/operations/topics/commands.ts';
import { trust } from '#reference/operations/trust/commands.ts';
import { helpOf, helpOfVerb, overview, type Groups } from './help.ts';
import { refuseMisplaced, unknownName } from './meant.ts';
import { homeNamed } from './named-home.ts';
import { EXIT } from '../terminal/exit.ts';
import { mayBePath, typedPath } from '../terminal/path.ts';
import { advisingWith, commandsHere } from '../terminal/commands-here.ts';
import { readFlags, readWords, type Flags, type OptionSpec } from '../terminal/words.ts';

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
  const asked = typed[outer.operandAt];
  if (asked === undefined) return outer.asksFor ? { ...outer, words: [] } : outer;
  const name = currentName(asked);
  const found = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined;
  const flags = readFlags(typed.toSpliced(outer.operandAt, 1), {
    ...(isPlumbing(name) ? plumbing.optionSpec : common),
    ...found?.words,
    ...(await found?.moreWords?.()),
  });
  const isHelp = flags.asksFor === 'help' && asked !== 'help';
  // A mistyped subcommand is the mistake to report, and not its flags.
  const isMistyped = !found && !isPlumbing(name) && outer.operandAt === 0;
  return {
    ...flags,
    words: isHelp ? ['help', asked] : [asked, ...flags.words],
    refusal: isMistyped ? undefined : flags.refusal,
  };
};

/** Runs the command; gives its exit code. */
export const node = async (typed: readonly string[]): Promise<number> => {
  const [asked, words] = meant(typed);
  if (asked === 'help') {
    console.log(commandsHere(overview(groups)));
    return EXIT.ok;
  }
  const name = currentName(asked);
  const isHelp = words[0] === 'help';
  const found = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined;
  // `verify` is both: it checks a signature on standard input, or the store of this node.
  if (isPlumbing(name) && (!found || (!isHelp && isPiped(words)))) {
    const { commands, optionSpec, run } = plumbing;
    if (isHelp) {
      console.log(helpOf(name, { usage: '', ...commands[name] }, optionSpec));
      return EXIT.ok;
    }
    const code = await run(name, words);
    if (code !== undefined) return code;
  }
  if (!found) throw unknownName(asked, words, subcommands, Object.keys(plumbing.commands));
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
  const home = homeNamed(name, args.values.get('data'));
  // NAME=VALUE is an argument of a contract, and no path.
  const rest = mayBePath(usage)
    ? args.rest.map((word) => (word.includes('=') ? word : typedPath(word)))
    : args.rest;
  forgetLoss();
  return advisingWith(dataWords(home), () => run(home, { ...args, rest }), args.values.get('with'));
};
