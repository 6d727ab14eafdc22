/** Exit codes, the same for every command, and the one way in which a command fails. */
import chalk from 'chalk';
import { Fault, messageOf, type FaultCode } from '#contracts/faults.ts';
import { systemAdvice } from '#start/system-errors.mjs';
import { commandsHere } from './commands-here.ts';
import { printError } from './print.ts';
import { printable } from './text.ts';

export const EXIT = {
  ok: 0,
  /** Failed or refused. */
  failed: 1,
  /** Unknown or blocked. */
  inconclusive: 2,
  /** Still a stub. */
  unfinished: 3,
  /** The environment cannot run it. */
  environment: 4,
  /** A defect of the kit itself. */
  defect: 5,
  /** Nothing that was forbidden happened, and what should have happened never did: a simulated cluster. */
  stalled: 6,
  /** Wrong usage. */
  usage: 64,
  /** Ended by Ctrl-C before it was done: 128 and the number of SIGINT, as shells count. */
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

/** The error, or a Fault in its place where the computer is its cause: a full disk is no defect. */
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
