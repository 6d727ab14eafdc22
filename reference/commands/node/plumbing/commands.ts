/**
 * The plumbing commands of `npm run node`: low-level commands that apply the layers to JSON on standard input, for
 * scripts, other implementations and tests.
 *
 * A command reads one JSON value and prints one. With the option `lines`, it reads and answers one value per line. An
 * answer is `{"ok":true,...}` or `{"ok":false,"status":...,"reason":...}`, and the exit code is 1 if any input was
 * refused. Only `canon` prints the canonical bytes themselves.
 */
import { CONTENT_BYTES_MAX } from '#contracts/content.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import { refused } from '#contracts/outcome.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { readAll, readLines } from '#reference/terminal/read-input.ts';
import { readWords, type OptionSpec } from '#reference/terminal/words.ts';
import type { Result } from './layers.ts';

const commands = {
  canon: { summary: 'prints a value as canonical text (RFC 8785)' },
  hash: { summary: 'prints the SHA-256 and record id of a value' },
  did: { summary: 'converts {"publicKey"}, {"seed"} or {"did"} to a DID and its public key' },
  sign: { summary: 'signs {"seed","message"} or {"seed","record"}' },
  verify: { summary: 'checks {"publicKey"|"did","message","signature"} or a record' },
  conflict: { summary: 'checks {"records":[one,other]} as the proof of a fork' },
  validate: { summary: 'judges {"genesis","records"}, and prints verdicts and balances' },
};
type Name = keyof typeof commands;
type Plumb = (input: Uint8Array) => Result;

/** Words that every plumbing command knows. */
const optionSpec: OptionSpec = {
  lines: { summary: 'reads one value per line, and prints one answer per line' },
  json: { summary: 'makes "canon" print an object, as the others do' },
};

/** Loads a command only when it runs, because it needs every layer, and the help needs none. */
const load = async (name: Name): Promise<Plumb> => (await import('./layers.ts')).plumbs[name];

/** Runs a command on one input. A Fault that the input causes, such as a bad genesis, becomes a refusal. */
const attempt = (plumb: Plumb, input: Uint8Array): Result => {
  try {
    return plumb(input);
  } catch (error) {
    if (error instanceof Fault) return refused(error.code, error.message);
    return refused('params_invalid', messageOf(error));
  }
};

const asLine = (result: Result): string =>
  JSON.stringify(result.ok ? { ok: true, ...result.value } : result);

const answerOne = (plumb: Plumb, input: Uint8Array, bare: boolean): number => {
  const result = attempt(plumb, input);
  if (result.ok && bare) process.stdout.write(String(result.value['canonical']));
  else console.log(asLine(result));
  return result.ok ? EXIT.ok : EXIT.failed;
};

/** The refusal for an empty input. It quotes the command's summary, which says what is expected. */
const nothingCame = (name: Name): Result =>
  refused(
    'json_malformed',
    `nothing came on standard input; expected one JSON value. ${name}: ${commands[name].summary}`,
  );

/** Answers each line before it waits for the next. Returns the exit code, or undefined if there was no line. */
const answerLines = async (plumb: Plumb): Promise<number | undefined> => {
  let code: number | undefined;
  for await (const line of readLines(process.stdin, CONTENT_BYTES_MAX)) {
    if (line.length === 0) continue;
    const result = attempt(plumb, line);
    code = result.ok ? (code ?? EXIT.ok) : EXIT.failed;
    console.log(asLine(result));
  }
  return code;
};

/**
 * Runs a plumbing command, and returns the exit code. `verify` is also an operator's subcommand: with nothing on
 * standard input this returns `undefined`, and the caller runs that subcommand.
 */
const run = async (name: Name, words: readonly string[]): Promise<number | undefined> => {
  const args = readWords(words, optionSpec, 0);
  const silence = name === 'verify' ? undefined : EXIT.ok;
  if (args.values.has('lines')) return (await answerLines(await load(name))) ?? silence;
  const input = await readAll(process.stdin, CONTENT_BYTES_MAX);
  if (input.length === 0 && name === 'verify') return undefined;
  if (input.toString().trim() === '') {
    console.log(asLine(nothingCame(name)));
    return EXIT.failed;
  }
  return answerOne(await load(name), input, name === 'canon' && !args.values.has('json'));
};

export const plumbing = { commands, optionSpec, run };
