/**
 * Prints the warnings and errors of a learner's own node about their layers. Each names the layer, and its file and
 * line.
 */
import { Fault } from '#contracts/faults.ts';
import { advised } from '#reference/terminal/commands-here.ts';
import { explained, reportFailure } from '#reference/terminal/exit.ts';
import { fittedMessage, terminalColumns } from '#reference/terminal/fitted.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { describeThrown } from '../grading/child/thrown.ts';
import { oneLine } from '../grading/judge.ts';
import { blame } from '../grading/others.ts';
import type { SourceLine } from '../grading/result.ts';
import { wordsOfThrown } from '../grading/thrown-words.ts';
import { whereIs } from '../grading/where.ts';
import { definitionOf, type Grafted } from '../graft/trouble.ts';
import type { Culprit, Reporter } from './guards/reporter.ts';

export interface Reports extends Reporter {
  /** The warnings, and then the notes. Notes come last, because the live page collapses all items but the first. */
  readonly warnings: readonly string[];
  /** Reports an error and ends the node. `caller` is the function that ran last, for a stack without a learner's line. */
  threw(error: unknown, caller?: Culprit): never;
  /** What `warn` would print. */
  describe(culprit: Culprit, what: string): string;
  /** What `fail` would print. */
  lastWords(culprit: Culprit, what: string): string;
}

interface Location {
  readonly code: Grafted;
  readonly where: SourceLine;
}

const sentence = ({ code, where }: Location, what: string): string => {
  const symbol = where.symbol === undefined ? '' : ` (${where.symbol})`;
  const place = `${code.pathOf(where.file)}:${where.line}${symbol}`;
  return oneLine(`Your ${code.lab.layer} layer ${what}. See ${place}.`);
};

const lastWords = (location: Location, what: string): string =>
  advised(
    `${sentence(location, what)} The node has stopped, and its data is intact. ` +
      `Test the layer with "npm run lab ${location.code.lab.number}", or start the node without "with".`,
  );

export const createReports = async (
  grafts: readonly Grafted[],
  json: boolean,
): Promise<Reports> => {
  const checkpoints = await Promise.all(grafts.map(({ lab }) => lab.checkpoint()));
  /** The first warning about each function. */
  const warnings = new Map<string, string>();
  const notes = new Set<string>();

  /** Finds the source line of a function. If the learner has renamed it, the lab's main function is used. */
  const locate = ([layer, symbol]: Culprit): Location => {
    const index = grafts.findLastIndex(({ lab }) => lab.layer === layer);
    const code = grafts.at(index)!;
    const places = checkpoints
      .at(index)!
      .checks.filter(({ verb }) => verb === 'implement')
      .map(({ place }) => whereIs(code.subject, code.bundle.texts, place));
    const checked = places.find((where) => where.symbol === symbol && where.line > 1);
    return { code, where: checked ?? definitionOf(symbol, [code])?.where ?? places.at(-1)! };
  };

  // The node exits as in a crash, because closing it would call the layers again.
  const end = (error: unknown): never => process.exit(reportFailure(error, json));

  return {
    get warnings() {
      return [...warnings.values(), ...notes];
    },
    warn(culprit, what) {
      if (warnings.has(culprit.join())) return;
      const warning = sentence(locate(culprit), what);
      warnings.set(culprit.join(), warning);
      printWarning(warning);
    },
    note(text) {
      if (!notes.has(text)) printWarning(text);
      notes.add(text);
    },
    describe: (culprit, what) => sentence(locate(culprit), what),
    fail: (culprit, what) => end(new Fault('layer_failed', lastWords(locate(culprit), what))),
    threw(error, caller) {
      const thrown = describeThrown(error);
      const line = blame(thrown.stack, grafts);
      const location = line ?? (caller && locate(caller));
      if (!location || explained(error) instanceof Fault) return end(error);
      if (thrown.kind === 'unfinished') {
        return end(new Fault('layer_unfinished', lastWords(location, `lacks task ${thrown.task}`)));
      }
      // An adapter that has found the mistake itself throws an error without a name.
      const what =
        line || thrown.name === ''
          ? wordsOfThrown(thrown.name, thrown.message)
          : `may have returned a wrong value, because the node failed after calling it: ${thrown.message}`;
      return end(new Fault('layer_failed', lastWords(location, what)));
    },
    lastWords: (culprit, what) =>
      fittedMessage(
        `layer_failed: ${lastWords(locate(culprit), what)}`,
        terminalColumns(process.stderr),
      ),
  };
};
