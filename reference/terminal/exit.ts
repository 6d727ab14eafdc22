/** The exit codes that all commands share, and the functions that turn an error into a message and an exit code. */
import chalk from 'chalk';
import { Fault, messageOf, type FaultCode } from '#contracts/faults.ts';
import { systemAdvice } from '#start/system-errors.mjs';
import { commandsHere } from './commands-here.ts';
import { printError } from './print.ts';
import { printable } from './text.ts';

export const EXIT = {
  ok: 0,
  /** The command failed or was refused. */
  failed: 1,
  /** The result is unknown, or the command was blocked. */
  inconclusive: 2,
  /** The learner's code is still a stub. */
  unfinished: 3,
  /** The environment cannot run the command. */
  environment: 4,
  /** A defect of the kit itself. */
  defect: 5,
  /** A simulated cluster violated no safety property, but what should have happened never did. */
  stalled: 6,
  /** Wrong usage. */
  usage: 64,
  /** Ctrl-C ended the command before it was done. As in shells, the code is 128 plus the number of SIGINT. */
  interrupted: 130,
} as const;

const OTHERS: { readonly [status: string]: number } = {
  usage: EXIT.usage,
  settings_invalid: EXIT.usage,
  transport_unavailable: EXIT.environment,
  store_failed: EXIT.environment,
  port_in_use: EXIT.environment,
  environment: EXIT.environment,
  layer_unfinished: EXIT.unfinished,
  defect: EXIT.defect,
};

/** The exit code of a refusal, by its status: 1 unless the table above says otherwise. */
export const exitOf = (status: string): number =>
  Object.hasOwn(OTHERS, status) ? OTHERS[status]! : EXIT.failed;

/**
 * Replaces an error that the computer caused by the Fault `environment`, because a full disk is not a defect of the
 * kit.
 */
export const explained = (error: unknown): unknown => {
  const advice = error instanceof Fault ? undefined : systemAdvice(error);
  return advice === undefined ? error : new Fault('environment', advice, { cause: error });
};

/** The status of an error, and its message. Everything that is no Fault is a `defect`. */
export const failureOf = (
  thrown: unknown,
): { readonly status: FaultCode | 'defect'; readonly reason: string } => {
  const error = explained(thrown);
  return { status: error instanceof Fault ? error.code : 'defect', reason: messageOf(error) };
};

/** Prints what went wrong, in words or as JSON, and gives the exit code for it. */
export const reportFailure = (thrown: unknown, json: boolean): number => {
  const { status, reason } = failureOf(thrown);
  if (json) {
    console.log(JSON.stringify({ ok: false, status, reason: commandsHere(reason) }));
  } else if (status !== 'defect') {
    printError(`${chalk.red(status)}: ${printable(reason)}`);
  } else {
    console.error(`${chalk.red('a defect of this program')}: ${reason}`);
    console.error('Please report it with what you typed and these lines:');
    console.error(thrown instanceof Error ? thrown.stack : String(thrown));
  }
  return exitOf(status);
};
