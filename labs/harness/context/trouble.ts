/** What a command says when it cannot do what was asked: one sentence, one next command, an exit code. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Fault, messageOf } from '#contracts/faults.ts';
import { giveReason, isEnvelopeOpen } from '#reference/terminal/envelope.ts';
import { EXIT, exitOf, explained } from '#reference/terminal/exit.ts';
import { printable } from '#reference/terminal/text.ts';
import { withoutValueMark } from '#reference/terminal/words.ts';
import { makeStateFolder } from '#start/state-folder.mjs';
import { COLUMNS_MAX, nextLine, wrap } from './layout.ts';
import { shown, type Places } from './places.ts';

/** The text with every place named from the kit or the course folder: a report does not show where these are. */
const placeless = (text: string, { root, course }: Places): string =>
  [root, course].reduce(
    (rest, folder) => rest.replaceAll(pathToFileURL(folder).href, '.').replaceAll(folder, '.'),
    text,
  );

/** Keeps what the kit's authors need; where, or nothing if the disk refuses. */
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

const defectSentence = (places: Places, typed: readonly string[], error: unknown): string => {
  const [message = ''] = printable(messageOf(error).split('\n')[0]!).split('\n');
  const report = keepReport(places, typed, error);
  const what = report === undefined ? 'this line and what you typed' : report;
  return `a defect of the kit: ${message}; please report ${what}`;
};

/** What is written where, and the exit code. */
export interface ErrorOutput {
  readonly out: readonly string[];
  readonly err: readonly string[];
  readonly code: number;
}

/**
 * An error in words, or as JSON. If an envelope is open, the error goes into it, and there are no lines.
 *
 * @param name of the command: `lab`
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
  // The first part of a wrapped git command can be a command too, and do something else.
  const [, words, git] = /^(.*\btype:) (git .*)$/i.exec(sentence) ?? [];
  if (words && git) return { out: [], err: [...wrap(words, COLUMNS_MAX), `     ${git}`], code };
  // A sentence that ends with a command says already what to do.
  const command = status === 'usage' ? `npm run ${name} help` : 'npm run lab';
  const next = sentence.includes('npm run ') ? [] : [nextLine(command)];
  return { out: [], err: [...wrap(sentence, COLUMNS_MAX), ...next], code };
};
