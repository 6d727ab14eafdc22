/**
 * Turns an error of `npm run lab` or `npm run grade` into its output: one sentence, one next command and an exit code.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Fault, messageOf } from '#contracts/faults.ts';
import { giveReason, isEnvelopeOpen } from '#reference/terminal/envelope.ts';
import { EXIT, exitOf, explained } from '#reference/terminal/exit.ts';
import { printable } from '#reference/terminal/text.ts';
import { withoutValueMark } from '#reference/terminal/words.ts';
import { makeStateFolder } from '#reference/host/state-folder.ts';
import { COLUMNS_MAX, nextLine, wrap } from './layout.ts';
import { shown, type Places } from './places.ts';

/**
 * Makes the paths in a text relative to the kit or the course folder, so that a report does not reveal where these are.
 */
const placeless = (text: string, { root, course }: Places): string =>
  [root, course].reduce(
    (rest, folder) => rest.replaceAll(pathToFileURL(folder).href, '.').replaceAll(folder, '.'),
    text,
  );

/** Writes a defect report for the kit's authors. Returns its path, or undefined if it cannot be written. */
const keepReport = (places: Places, typed: readonly string[], error: unknown) => {
  const { state } = places;
  const path = join(state, 'defect.txt');
  const stack = error instanceof Error ? error.stack : String(error);
  const lines = [
    `npm run ${typed.map(withoutValueMark).join(' ')}`,
    `Node ${process.versions.node}`,
    String(stack),
  ];
  try {
    makeStateFolder(state);
    writeFileSync(path, placeless(`${lines.join('\n')}\n`, places));
    return shown(places, path);
  } catch {
    return undefined;
  }
};

/** The errors of Node.js for TypeScript that a bundler accepts, and type stripping does not. */
const NOT_STRIPPED =
  /strip-only mode$|does not provide an export named|^Cannot find module .*\.ts$/;

const defectSentence = (places: Places, typed: readonly string[], error: unknown): string => {
  const [message = ''] = printable(messageOf(error).split('\n')[0]!).split('\n');
  if (NOT_STRIPPED.test(message)) {
    return `a source file does not load: ${message}. To find the line, type: npm run typecheck`;
  }
  const report = keepReport(places, typed, error);
  const what = report === undefined ? 'this line and what you typed' : report;
  return `a defect of the kit: ${message}; please report ${what}`;
};

/** The lines for standard output and standard error, and the exit code. */
export interface ErrorOutput {
  readonly out: readonly string[];
  readonly err: readonly string[];
  readonly code: number;
}

/**
 * Formats an error as text or as JSON. If an envelope (the JSON output of the word `envelope`) is open, the error goes
 * into it, and there are no lines.
 *
 * @param name The name of the command: `lab`.
 */
export const errorOutputOf = (
  thrown: unknown,
  places: Places,
  typed: readonly string[],
  name = 'lab',
): ErrorOutput => {
  const error = explained(thrown);
  const known = error instanceof Fault;
  const status = known ? error.code : 'defect';
  const code = known ? exitOf(status) : EXIT.defect;
  const sentence = known
    ? `${status}: ${printable(error.message)}`
    : defectSentence(places, [name, ...typed], error);
  const reason = known ? error.message : sentence;
  if (isEnvelopeOpen()) {
    giveReason(reason, status);
    return { out: [], err: [], code };
  }
  if (typed.includes('json')) {
    return { out: [JSON.stringify({ ok: false, status, reason })], err: [], code };
  }
  // A git command is not wrapped, because its first line alone could be a valid command that does something else.
  const [, words, git] = /^(.*\btype:) (git .*)$/i.exec(sentence) ?? [];
  if (words && git) return { out: [], err: [...wrap(words, COLUMNS_MAX), `     ${git}`], code };
  // A sentence that ends with a command says already what to do.
  const command = status === 'usage' ? `npm run ${name} help` : 'npm run lab';
  const next = sentence.includes('npm run ') ? [] : [nextLine(command)];
  return { out: [], err: [...wrap(sentence, COLUMNS_MAX), ...next], code };
};
