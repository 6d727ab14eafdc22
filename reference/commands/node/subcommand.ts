/**
 * The type and the builders of the subcommands of `npm run node`. Most subcommands are plain data for `question`: their
 * options (`words`), the one method that they call on a node, and how to print its answer. A subcommand that does more,
 * such as writing a file, has a `run` of its own.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { ask } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import type { MethodName, ParamsOf, ResultOf } from '#reference/operations/methods.ts';
import type { MethodAnswer } from '#reference/operations/shared/method.ts';
import { advised } from '#reference/terminal/commands-here.ts';
import { EXIT, exitOf } from '#reference/terminal/exit.ts';
import { printError, printLine } from '#reference/terminal/print.ts';
import { allPrintable, printable } from '#reference/terminal/text.ts';
import {
  nearest,
  withoutIdle,
  wordsBesides,
  type ParsedArgs,
  type OptionSpec,
} from '#reference/terminal/words.ts';
import { notedLoss } from './noted-loss.ts';

/** What the help says of a subcommand, and what may follow it. */
interface Described {
  /** The positional arguments as the help shows them: `TO AMOUNT [CURRENCY]`. The default is empty. */
  readonly usage?: string;
  readonly summary: string;
  /** The smallest and the largest number of positional arguments. Both default to 0. */
  readonly restMin?: number;
  readonly restMax?: number;
  readonly words?: OptionSpec;
}

export interface Subcommand extends Required<Described> {
  /** Options that take a while to load. Only `start` has such options: the settings of a node. */
  readonly moreWords?: () => Promise<OptionSpec>;
  /** What its second word may be, if that chooses what is done. */
  readonly verbs?: { readonly [verb: string]: Subcommand };
  /** What `usage` stands for, if it has several forms. Each begins with a fixed word. */
  readonly forms?: readonly string[];
  /** Gives the exit code. */
  run(home: Home, args: ParsedArgs): Promise<number>;
}

/** Words that every subcommand knows. */
export const common: OptionSpec = {
  data: { value: 'DIR', summary: 'the data directory', byDefault: '.murmuration' },
  json: { summary: 'prints the answer as JSON' },
};

export const currencyWord: OptionSpec = {
  currency: { value: 'NAME', summary: 'the currency', byDefault: 'the first of the network' },
};

/** A subcommand with a `run` of its own. */
export const subcommand = (
  described: Described & Pick<Subcommand, 'run' | 'moreWords' | 'verbs' | 'forms'>,
): Subcommand => ({
  usage: '',
  restMin: 0,
  restMax: 0,
  ...described,
  words: { ...described.words, ...common },
});

/** Formats an answer as lines for people. */
export type Printer<Value> = (value: Value) => readonly string[];

/** The exit code of an answer. It is 0 if and only if the JSON has `"ok":true`. */
const exitFor = (answer: MethodAnswer<unknown>): number =>
  answer.ok ? EXIT.ok : exitOf(answer.status);

/**
 * Prints an answer as JSON, and returns the exit code. `beside` adds fields next to `ok`: facts that do not fit into a
 * result that is a list, or the result of a command that succeeded only in part.
 */
export const showJson = (answer: MethodAnswer<unknown>, beside: object = {}): number => {
  const fields = answer.ok
    ? { ok: true, result: answer.value, loss: notedLoss() }
    : { ...answer, reason: advised(answer.reason) };
  console.log(JSON.stringify({ ...fields, ...beside }));
  return exitFor(answer);
};

/** Prints an answer, for people or as JSON, and gives the exit code. A refusal needs no printer. */
export const show = <Value>(
  answer: MethodAnswer<Value>,
  args: ParsedArgs,
  print: Printer<Value> = () => [],
): number => {
  if (args.values.has('json')) return showJson(answer);
  if (answer.ok) for (const line of print(allPrintable(answer.value))) printLine(line);
  else printError(`${chalk.red(answer.status)}: ${printable(answer.reason)}`);
  return exitFor(answer);
};

interface Question<Name extends MethodName> extends Described {
  readonly method: Name;
  /** Makes the method's parameters from what was typed. By default there are none. */
  readonly params?: (args: ParsedArgs) => ParamsOf<Name>;
  readonly print: Printer<ResultOf<Name>>;
  /** Whether only a running node can answer. */
  readonly onlyRunning?: boolean;
}

/** A subcommand that asks one method and prints its answer. */
export const question = <Name extends MethodName>({
  method,
  params,
  print,
  onlyRunning = false,
  ...described
}: Question<Name>): Subcommand =>
  subcommand({
    ...described,
    run: async (home, args) =>
      show(await ask(home, method, params?.(args), onlyRunning), args, print),
  });

interface Choice {
  /** The name of the subcommand, as it is typed. */
  readonly name: string;
  readonly summary: string;
  /** The subcommand for each second word. The one under '' runs if there is no second word. */
  readonly verbs: { readonly [verb: string]: Subcommand };
  /** How the help of the whole subcommand explains words whose meaning depends on the verb. */
  readonly words?: OptionSpec;
}

/** A subcommand of two words, such as `quarantine list`: the second one chooses. */
export const choice = ({ name, summary, verbs, words }: Choice): Subcommand => {
  const { '': alone, ...named } = verbs;
  const usages = Object.entries(named).map(([verb, { usage }]) => `${verb} ${usage}`.trimEnd());
  const usage = alone ? `[${usages.join(' | ')}]` : usages.join(' | ');
  const own = Object.values(named)
    .flatMap((verb) => Object.entries(verb.words))
    .filter(([word]) => !Object.hasOwn(common, word));
  return subcommand({
    usage,
    summary,
    verbs: named,
    restMin: alone ? 0 : 1,
    // Even if no verb takes an argument, one is let through, so that the refusal shows the usage of the verb.
    restMax: 1 + Math.max(1, ...Object.values(named).map(({ restMax }) => restMax)),
    words: { ...Object.fromEntries(own), ...words },
    async run(home, { values, rest: [verb = '', ...rest] }) {
      const chosen = Object.hasOwn(verbs, verb) ? verbs[verb] : undefined;
      if (!chosen) throw unknownVerb(name, verb, Object.keys(named), usage);
      const typed = `${name} ${verb}`.trimEnd();
      if (rest.length < chosen.restMin || rest.length > chosen.restMax) {
        throw new Fault('usage', `expected: npm run node ${typed} ${chosen.usage}`.trimEnd());
      }
      const args = { values, rest };
      const idle = wordsBesides(args, Object.keys(chosen.words));
      return chosen.run(home, withoutIdle(args, idle, `with "${typed}"`));
    },
  });
};

const unknownVerb = (
  name: string,
  verb: string,
  known: readonly string[],
  usage: string,
): Fault => {
  const meant = nearest(verb, known);
  const hint = meant ? `did you mean "${meant}"?` : `expected: npm run node ${name} ${usage}`;
  return new Fault('usage', `${name}: unknown command "${verb}"; ${hint}`);
};
