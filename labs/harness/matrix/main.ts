/**
 * `npm run matrix`: tests that the checks of the labs are neither too strict nor too lax, and that the layers of two
 * labs work together.
 *
 *   npm run matrix                 every lab, 2 seeds: about ten minutes on two cores
 *   npm run matrix lab 07          one lab
 *   npm run matrix seeds 100       100 seeds, for a run overnight
 *   npm run matrix without 07.4    leaves a check out, and must then fail: a negative control
 *   npm run matrix mutate lab 17   mutation testing: lists the changes of single lines that no check notices
 */
import { statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { Fault } from '#contracts/faults.ts';
import { answerFlags } from '#reference/commands/dashes.ts';
import { EXIT, reportFailure } from '#reference/terminal/exit.ts';
import {
  describeWords,
  readFlags,
  readWords,
  wholeNumber,
  type ParsedArgs,
  type OptionSpec,
} from '#reference/terminal/words.ts';
import { allLabs, findLab, type Lab } from '#labs/catalog.ts';
import { counted } from '../context/layout.ts';
import {
  isClean,
  isWellPlaced,
  runMatrix,
  shownOf,
  type SubjectKind,
  type Matrix,
  type MatrixRow,
} from './matrix.ts';
import { gradePairs, type GradedPair } from './mutant-pairs.ts';
import { playPairs, type Pair } from './pairs.ts';
import { stop } from '../grading/grade.ts';

const SEEDS = 2;
const SEEDS_MAX = 10_000;
/** The most seeds for a mutant. One that is caught under this many seeds is not caught by luck. */
const MUTANT_SEEDS_MAX = 20;

/** The options of the command. */
const optionSpec: OptionSpec = {
  lab: { value: 'NUMBER', summary: 'that lab alone' },
  seeds: { value: 'N', summary: 'seeds of what must pass', byDefault: String(SEEDS) },
  without: { value: 'CHECK', summary: 'leaves a check out, and must then fail: the red control' },
  mutate: { summary: 'changes single lines of correct programs, and lists survivors' },
  of: { value: 'DIR', summary: 'with mutate and lab: changes the program in that folder' },
  help: { summary: 'these lines' },
};

interface Request {
  readonly labs: readonly Lab[];
  readonly seeds: number;
  readonly without: readonly string[];
  readonly folder: string | undefined;
}

const labsNamed = (name: string | undefined): readonly Lab[] => {
  const lab = name === undefined ? undefined : findLab(name);
  if (name !== undefined && !lab) throw new Fault('usage', `lab: this kit has no lab ${name}`);
  return lab ? [lab] : allLabs();
};

const readFolder = ({ values }: ParsedArgs): string | undefined => {
  const folder = values.get('of');
  if (folder === undefined) return undefined;
  if (!values.has('mutate') || !values.has('lab')) {
    throw new Fault('usage', '"of" needs "mutate" and a lab: type mutate lab NUMBER of DIR');
  }
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    throw new Fault('usage', `of: there is no folder ${folder}`);
  }
  return folder;
};

const readRequest = async (args: ParsedArgs): Promise<Request> => {
  const labs = labsNamed(args.values.get('lab'));
  const without = args.values.get('without');
  const checkpoints = await Promise.all(labs.map((lab) => lab.checkpoint()));
  const ids = checkpoints.flatMap(({ checks }) => checks.map(({ id }) => id));
  if (without !== undefined && !ids.includes(without)) {
    throw new Fault('usage', `without: no check is called ${without}`);
  }
  return {
    labs,
    seeds: wholeNumber(args, 'seeds', SEEDS, [1, SEEDS_MAX]),
    without: without === undefined ? [] : [without],
    folder: readFolder(args),
  };
};

const say = (...lines: readonly string[]): void => console.log(lines.join('\n'));

const verdictOf = ({ kind, problems, first }: MatrixRow): string => {
  if (problems.length > 0) return 'WRONG';
  if (kind === 'stub') return 'unfinished';
  if (kind !== 'mutant') return 'pass';
  return first?.remarks.length === 0 ? 'killed' : 'remarked';
};

const sayRow = (row: MatrixRow): void => {
  const { lab, kind, name, seeds, claimedBy, problems } = row;
  const by = claimedBy === undefined ? '' : `by ${claimedBy}`;
  const verdict = `${verdictOf(row).padEnd(11)}${by.padEnd(9)}`;
  say(
    `lab ${lab}  ${kind.padEnd(10)}${name.padEnd(32)}${verdict} x ${counted(seeds, 'seed')}`,
    ...problems.map((words) => `        ${words}`),
  );
};

const sayPair = ({ name, problem }: Pair): void =>
  say(`pair  ${name}  ${problem === undefined ? 'held' : `WRONG  ${problem}`}`);

const sayMutantPair = ({ number }: Lab, { names, exception, problems }: GradedPair): void => {
  const verdict = exception === undefined ? 'held' : `exception: ${exception}`;
  say(
    `lab ${number}  ${'together'.padEnd(10)}${names.join(' with ')}  ${problems.length > 0 ? 'WRONG' : verdict}`,
    ...problems.map((words) => `        ${words}`),
  );
};

/** Returns the total for one kind of subject, such as `wheats 4/4 x 100 seeds`. */
const totalOf = ({ rows }: Matrix, kind: SubjectKind, words: (seeds: number) => string): string => {
  const graded = rows.filter((row) => row.kind === kind);
  const clean = graded.filter(({ problems }) => problems.length === 0);
  const plural = kind === 'stub' ? 'stubs' : `${kind}s`;
  return `${plural} ${clean.length}/${graded.length} ${words(graded[0]?.seeds ?? 0)}`;
};

const closing = (matrix: Matrix, pairs: readonly Pair[]): string => {
  const { idle } = matrix;
  const held = pairs.filter(({ problem }) => problem === undefined);
  const timesSeeds = (seeds: number): string => `x ${counted(seeds, 'seed')}`;
  return [
    totalOf(matrix, 'stub', () => 'not written yet'),
    totalOf(matrix, 'solution', timesSeeds),
    totalOf(matrix, 'reference', timesSeeds),
    totalOf(matrix, 'wheat', timesSeeds),
    totalOf(
      matrix,
      'mutant',
      (seeds) =>
        `${timesSeeds(seeds)} killed by the check that claims them, with the declared diagnosis`,
    ),
    `pairs of layers ${held.length}/${pairs.length} held`,
    `idle checks ${idle.length}${idle.length > 0 ? ` (${idle.join(' ')})` : ''}`,
  ].join(' | ');
};

const survivorsOf = ({ rows }: Matrix): string => {
  const missed = rows.filter(({ kind, problems }) => kind === 'mutant' && problems.length > 0);
  if (missed.length === 0) return '';
  return `mutants that are not killed as they declare: ${missed.map(({ name }) => name).join(', ')}`;
};

/**
 * Reports for how many mutants the line that a learner is shown lies in the faulty function. The target is nine of ten.
 */
const placesOf = ({ rows }: Matrix): string[] => {
  const mutants = rows.filter(({ kind }) => kind === 'mutant');
  const astray = mutants.filter((row) => !isWellPlaced(row));
  const names = astray.map(({ name, first }) => {
    const shown = first && shownOf(first)?.where?.symbol;
    return shown === undefined ? name : `${name} (${shown})`;
  });
  return [
    ...(names.length === 0 ? [] : [`another function is shown than is wrong: ${names.join(', ')}`]),
    `the function that is wrong is shown for ${mutants.length - astray.length} of ${counted(mutants.length, 'mutant')}`,
  ];
};

const main = async (typed: readonly string[]): Promise<number> => {
  const flags = readFlags(typed, optionSpec);
  if (await answerFlags('matrix', flags, optionSpec)) return EXIT.ok;
  const args = readWords(flags.asksFor === 'help' ? ['help'] : flags.words, optionSpec, 0);
  if (args.values.has('help')) {
    say(
      'npm run matrix [OPTIONS]: tests that no check is too strict or too lax.',
      '',
      ...describeWords(optionSpec),
    );
    return EXIT.ok;
  }
  const { labs, seeds, without, folder } = await readRequest(args);
  const atOnce = Math.max(2, availableParallelism());
  if (args.values.has('mutate')) {
    // This module loads a compiler. It is imported late, so that a mistyped option is reported without that delay.
    const { mutate } = await import('./mutate.ts');
    return mutate({ labs, seeds, without, folder, atOnce });
  }
  const matrix = await runMatrix({
    labs,
    seeds,
    without,
    mutantSeeds: Math.min(seeds, MUTANT_SEEDS_MAX),
    atOnce,
    onRow: sayRow,
  });
  const wrongPairs: string[] = [];
  for (const lab of labs) {
    for (const pair of await gradePairs(lab)) {
      sayMutantPair(lab, pair);
      if (pair.problems.length > 0) wrongPairs.push(pair.names.join(' with '));
    }
  }
  const pairs: Pair[] = [];
  for await (const pair of playPairs(labs)) {
    pairs.push(pair);
    sayPair(pair);
  }
  const survivors = survivorsOf(matrix);
  say(
    '',
    ...(survivors === '' ? [] : [survivors]),
    ...wrongPairs.map((names) => `a pair of mutants has wrong points: ${names}`),
    ...matrix.unreached,
    ...placesOf(matrix),
    closing(matrix, pairs),
  );
  const isFitting = pairs.every(({ problem }) => problem === undefined);
  return isClean(matrix) && isFitting && wrongPairs.length === 0 ? EXIT.ok : EXIT.failed;
};

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  process.exitCode = reportFailure(error, false);
} finally {
  await stop();
}
