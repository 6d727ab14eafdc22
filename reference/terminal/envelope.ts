/**
 * Implements the option `envelope`, with which `lab`, `grade`, `sim` and `swarm` print one line of JSON, in the same
 * shape as `node` does.
 *
 *   {"ok":true,"result":R}                            the exit code is 0
 *   {"ok":false,"status":S,"reason":TEXT,"result":R}  any other exit code; `result` only if there is one
 *
 * R is what the option `json` prints without `envelope`. A process has one standard output, so it has one envelope: the
 * main file opens and closes it, and the command calls `printJson` and `giveReason` in between.
 */
import { constants } from 'node:os';
import type { FaultCode } from '#contracts/faults.ts';
import { EXIT } from './exit.ts';
import type { ParsedArgs, OptionSpec, Word } from './words.ts';

/** The statuses of an envelope. It can also have one of FAULT_CODES. */
export const ENVELOPE_STATUSES = [
  'check_failed',
  'law_broken',
  'canary_missed',
  'inconclusive',
  'unfinished',
  'defect',
  'stalled',
  'interrupted',
] as const;
export type EnvelopeStatus = (typeof ENVELOPE_STATUSES)[number] | FaultCode;

/** The status of an exit code, if the command names no other. All other codes are those of signals. */
const STATUS_OF: { readonly [code: number]: EnvelopeStatus } = {
  [EXIT.failed]: 'check_failed',
  [EXIT.inconclusive]: 'inconclusive',
  [EXIT.unfinished]: 'unfinished',
  [EXIT.environment]: 'environment',
  [EXIT.defect]: 'defect',
  [EXIT.stalled]: 'stalled',
};

/** The entry for an option spec. */
export const envelope: Word = {
  summary: 'one line of JSON: ok, status, reason, result',
  mayBeValue: true,
};

const SIGNALS = ['SIGHUP', 'SIGINT', 'SIGTERM'] as const;
const STOPPED = 'the command was stopped before its end';

interface Contents {
  result?: unknown;
  reason?: string;
  status?: EnvelopeStatus | undefined;
}

/** The contents of the envelope; undefined if none was asked for. */
let contents: Contents | undefined;
/** After a signal the command goes on for a moment. It must not print a second line. */
let isPrinted = false;

export const isEnvelopeOpen = (): boolean => contents !== undefined;

/** Whether the answer is JSON, with or without an envelope. */
export const wantsJson = ({ values }: ParsedArgs): boolean =>
  values.has('json') || values.has('envelope');

/** Prints the result of a command as JSON. If an envelope is open, the result goes into it instead. */
export const printJson = (
  result: unknown,
  print: (text: string) => void = console.log,
  indent = 0,
): void => {
  if (contents) contents.result = result;
  else print(JSON.stringify(result, undefined, indent));
};

/**
 * Puts the result into an open envelope at once, for a command that can still fail after it has its result. Call
 * `printJson` at the end, so that no `"ok":true` comes before a failure.
 */
export const holdJson = (result: unknown): void => {
  if (contents) contents.result = result;
};

/** Sets why the exit code is not 0. The last call counts. It has no effect without an envelope, or with exit code 0. */
export const giveReason = (reason: string, status?: EnvelopeStatus): void => {
  if (contents) Object.assign(contents, { reason, status });
};

/** Prints the envelope, if one is open. Returns the same exit code. */
export const closeEnvelope = (code: number): number => {
  if (!contents || isPrinted) return code;
  const { result, reason = STOPPED, status = STATUS_OF[code] ?? 'interrupted' } = contents;
  isPrinted = true;
  for (const signal of SIGNALS) process.off(signal, onSignal);
  if (code !== EXIT.ok) console.log(JSON.stringify({ ok: false, status, reason, result }));
  // `help` has no result: it has printed its text.
  else if (result !== undefined) console.log(JSON.stringify({ ok: true, result }));
  return code;
};

/** The process ends before the command has returned, so an earlier reason does not explain this exit code. */
const closeEarly = (code: number): void => {
  giveReason(STOPPED, code > 128 ? 'interrupted' : 'defect');
  closeEnvelope(code);
};

const onSignal = (signal: (typeof SIGNALS)[number]): void => {
  // A command with a listener of its own ends by itself, with the result that it has so far.
  if (process.listenerCount(signal) > 1) return;
  const code = 128 + constants.signals[signal];
  closeEarly(code);
  process.stdout.write('', () => process.exit(code));
};

/** Whether `envelope` was typed as a word, and not as the value of another word. Other words may be wrong. */
const isAskedFor = (typed: readonly string[], optionSpec: OptionSpec): boolean => {
  for (let at = 0; at < typed.length; at++) {
    const word = typed[at]!;
    if (!Object.hasOwn(optionSpec, word)) continue;
    if (word === 'envelope') return true;
    if (optionSpec[word]!.value !== undefined) at += 1;
  }
  return false;
};

/** Opens the envelope if the words ask for it. From then on, it is also printed if a signal ends the process. */
export const openEnvelope = (typed: readonly string[], optionSpec: OptionSpec): void => {
  if (!isAskedFor(typed, optionSpec)) return;
  contents = {};
  for (const signal of SIGNALS) process.on(signal, onSignal);
  process.once('exit', closeEarly);
};
