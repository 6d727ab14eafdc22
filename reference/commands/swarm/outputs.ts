/**
 * Writes the output files of `npm run swarm`. For each option ("word") that names a file, it has a test that recognises
 * an earlier output of that option.
 */
import { resolve } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import {
  checkOutput,
  textKind,
  writeOutput,
  type OutputKind,
} from '#reference/host/output-file.ts';
import { openAudit } from '#reference/swarm/audit.ts';
import { holdJson, printJson, wantsJson } from '../../terminal/envelope.ts';
import { printLine } from '../../terminal/print.ts';
import { replacedLines } from '../../terminal/replaced.ts';
import type { ParsedArgs } from '../../terminal/words.ts';

const KINDS = {
  svg: textKind(
    'a chart of the swarm',
    /^<svg .*\n *<title>[^<]*<\/title>\n *<style>\s*svg \{ --ground: /,
  ),
  metrics: textKind(
    'a file with metrics of the swarm',
    /^(# .*\n)+target_info\{service_name="murmuration".*\n# HELP swarm_/,
  ),
  otlp: textKind(
    'a file with spans of the swarm',
    /^\{"resourceSpans":.*"murmuration".*"name":"swarm\./,
  ),
  page: textKind('a page of the swarm', /^<!doctype html>\n(.*\n){4}<style>\n:root \{.* --bar: /),
  proof: {
    name: 'a proof of an audit',
    // Each run has its own key, so only the layout is checked.
    matches: (begin) => openAudit({ verify: () => true }, 0, begin).ok,
  },
} satisfies { readonly [word: string]: OutputKind };

export type OutputWord = keyof typeof KINDS;

/** Refuses files before the run, so that a long run is not lost. Throws Fault `usage` or `store_failed`. */
export const checkNamedFiles = ({ values }: ParsedArgs): void => {
  const wordOf = new Map<string, string>();
  for (const [word, kind] of Object.entries(KINDS)) {
    const file = values.get(word);
    if (file === undefined) continue;
    const other = wordOf.get(resolve(file));
    if (other !== undefined) {
      throw new Fault(
        'usage',
        `"${other}" and "${word}" both name ${file}; give each its own file`,
      );
    }
    wordOf.set(resolve(file), word);
    checkOutput(file, kind);
  }
};

/**
 * Writes the file that the user named after `word`. Throws Fault `usage` or `store_failed`.
 *
 * @returns the files that it has replaced: this one, or none.
 */
export const writeNamedFile = (
  word: OutputWord,
  file: string,
  content: string | Uint8Array,
): string[] => (writeOutput(file, KINDS[word], content) ? [file] : []);

/** What a run still has to write and to report at its end. */
export interface Ending {
  /** The object that `json` prints. */
  readonly result: object;
  /** Draws the chart for `svg`; undefined if the run has none. */
  readonly chart?: (() => string) | undefined;
  /** The files that other words have replaced. */
  readonly replaced?: readonly string[] | undefined;
}

/** Writes the chart if it was asked for. Then prints the JSON, or for people the files that were replaced. */
export const finishAnswer = (args: ParsedArgs, { result, chart, replaced = [] }: Ending): void => {
  const files = [...replaced];
  const namesFile = Object.keys(KINDS).some((word) => args.values.has(word));
  const json = (): object => ({ ...result, ...(namesFile && { replaced: files.length > 0 }) });
  holdJson(json());
  const file = args.values.get('svg');
  if (file !== undefined && chart) {
    files.push(...writeNamedFile('svg', file, chart()));
    if (!wantsJson(args)) console.log(`chart in ${file}`);
  }
  if (wantsJson(args)) printJson(json());
  else for (const line of replacedLines(files)) printLine(line);
};
