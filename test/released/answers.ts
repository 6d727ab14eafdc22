/** Runs a command of a clone of the kit, and reduces its answer to what a script relies on. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { namesIn } from './json-names.ts';

export interface Answer {
  readonly code: number | null;
  /** The words that a help text lists, or the fields of a JSON answer. */
  readonly names: readonly string[];
}

/** A row of a help text begins with its word. A value is in capitals or a choice, and becomes `_`. */
const wordsIn = (help: string): readonly string[] =>
  [...help.matchAll(/^ {2}([a-z][a-z\d-]*)( [A-Z]+| [a-z]+\|[a-z|]+)?(?= {2}|$)/gm)].map(
    ([, word, value]) => `${word}${value === undefined ? '' : ' _'}`,
  );

/** The scripts of a clone, by name. */
export const scriptsOf = (clone: string): { readonly [name: string]: string } =>
  (JSON.parse(readFileSync(join(clone, 'package.json'), 'utf8')) as { scripts: {} }).scripts;

/**
 * The answer to `npm run TYPED`, which has the word `help`, `json` or `envelope`, or prints JSON anyway. The text after
 * ` < ` is standard input. The learner's files and state are in the folder `scratch`.
 */
export const answerTo = (typed: string, clone: string, scratch: string): Answer => {
  const [line = '', input = ''] = typed.split(' < ');
  const [script = '', ...words] = line.split(' ');
  const [_node, ...start] = scriptsOf(clone)[script]!.split(' ');
  const env = {
    PATH: process.env['PATH'],
    MURMURATION_LABS: join(scratch, 'labs'),
    MURMURATION_STATE: join(scratch, 'state'),
  };
  const all = [...start, ...words.map((word) => word.replace('SCRATCH', scratch))];
  const options = { cwd: clone, env, input, encoding: 'utf8', timeout: DEADLINE_MS } as const;
  const { status: code, stdout } = spawnSync(process.execPath, all, options);
  if (words.includes('help')) return { code, names: [...new Set(wordsIn(stdout))] };
  return { code, names: stdout.startsWith('{') ? namesIn(JSON.parse(stdout)) : [] };
};
