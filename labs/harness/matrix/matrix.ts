/**
 * Runs the matrix, which tests that the checks of a lab are neither too strict nor too lax. It grades correct and wrong
 * programs (subjects), and requires the following.
 *
 *   stub        every check reports that its task is not written; the warm-up's stub fails every check
 *   correct     the solution, the reference and the wheats (other correct programs) pass under every seed
 *   margin      these programs use at most a tenth of the budget of steps
 *   mutants     each of these wrong programs is caught first by the check that it names, with its diagnosis
 *   slips       a mutant with a small mistake fails no second check
 *   checks      none is idle: each catches a mutant that names it
 *   feedback    each diagnosis and each remark is triggered by a mutant
 */
import { messageOf } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Check, Place } from '#checkpoint';
import {
  createSharedChild,
  gradeSeeds,
  seedNames,
  type SeedResult,
  type SharedChild,
} from './grade-seeds.ts';
import { loadMutants, mutantsOf, solutionOf, stubOf, wheatsOf, withWheat } from './subjects.ts';
import { NO_RESULT, type Mutant } from './mutant.ts';
import { hasReference } from '../context/places.ts';
import type { CheckResult, Remark } from '../grading/result.ts';
import type { Target } from '../grading/target.ts';

export type SubjectKind = 'stub' | 'solution' | 'reference' | 'wheat' | 'mutant';

/** One graded subject, and the problems that were found with it. */
export interface MatrixRow {
  readonly lab: string;
  readonly kind: SubjectKind;
  readonly name: string;
  readonly seeds: number;
  /** The check that must catch the subject, if it is a mutant. */
  readonly claimedBy?: string;
  /** The functions that a mutant changes. A learner should be shown one of them. */
  readonly edited?: readonly Place[];
  /** The results under the first seed; undefined if the code could not be graded. */
  readonly first?: SeedResult;
  /** The differences from the expected results. The list is empty if there are none. */
  readonly problems: readonly string[];
}

export interface MatrixTerms {
  readonly labs: readonly Lab[];
  /** The number of seeds for the stub, the solution, the reference and the wheats. */
  readonly seeds: number;
  /** The number of seeds for mutants. */
  readonly mutantSeeds: number;
  /**
   * Gives a check fewer inputs, for mutants that another check must catch. Slips and correct programs get all inputs.
   */
  readonly sample?: (check: Check) => Check;
  /** Checks that are left out as a negative control: the matrix must then fail. */
  readonly without?: readonly string[];
  /** Selects the subjects to grade. By default, all are graded. */
  readonly only?: (row: Pick<MatrixRow, 'lab' | 'kind' | 'name' | 'claimedBy'>) => boolean;
  /** The number of subjects that are graded at the same time. */
  readonly atOnce: number;
  /** Called as soon as a subject has been graded. */
  readonly onRow?: (row: MatrixRow) => void;
}

export interface Matrix {
  readonly rows: readonly MatrixRow[];
  /** The checks that caught none of the mutants that name them. */
  readonly idle: readonly string[];
  /** Diagnoses and remarks that no mutant reaches, in words. */
  readonly unreached: readonly string[];
}

/** Describes the result of a check for the check's author. */
const wordsOf = ({ id, verdict, finding, reason }: CheckResult): string => {
  const why = finding ? `${finding.diagnosis}: ${finding.headline}` : reason;
  return `${id} ${verdict}${why === undefined ? '' : `, ${why}`}`;
};

const stubProblems = ({ checks }: SeedResult, { isWarmUp }: Lab): string[] =>
  checks.filter(({ verdict }) => verdict !== (isWarmUp ? 'fail' : 'unfinished')).map(wordsOf);

const failures = ({ checks }: SeedResult): string[] =>
  checks.filter(({ verdict }) => verdict !== 'pass').map(wordsOf);

/** A learner's correct program may be this many times as slow as those of the lab's author. */
const MARGIN = 10;

/** Names the checks in which a correct program comes too close to the budget. */
export const marginProblems = ({ budgetShares }: SeedResult): string[] =>
  [...budgetShares]
    .filter(([, share]) => share * MARGIN > 1)
    .map(
      ([id, share]) =>
        `${id} uses ${Math.ceil(100 * share)} % of its budget, and ${100 / MARGIN} % is the most`,
    );

/** Learners read the solution and the reference, so these get no remark either. */
const modelProblems = (result: SeedResult): string[] => [
  ...failures(result),
  ...result.remarks.map(({ check, name }) => `${check} remarks ${name}`),
];

/** What a learner who wrote this code reads first: a check that does not pass, or else a remark. */
export const shownOf = ({ checks, remarks }: SeedResult): CheckResult | Remark | undefined =>
  checks.find(({ verdict }) => verdict !== 'pass') ?? remarks[0];

const mutantProblems =
  ({ killedBy, remark, diagnosis, place }: Mutant) =>
  (result: SeedResult): string[] => {
    const shown = shownOf(result);
    if (!shown) return ['survives'];
    const [first, ...later] = modelProblems(result);
    const found = shown.finding?.diagnosis ?? NO_RESULT;
    const isClaimed =
      'verdict' in shown
        ? shown.id === killedBy && shown.verdict === 'fail' && remark === undefined
        : shown.check === killedBy && shown.name === remark;
    if (!isClaimed) return [`${first}; declared is ${killedBy} ${remark ?? 'fail'}`];
    if (found !== diagnosis) return [`${killedBy} says ${found}; declared is ${diagnosis}`];
    if (later.length > 0) return later.map((words) => `is charged again: ${words}`);
    const { file, symbol } = shown.where ?? {};
    const isShown = !place || (place.file === file && place.symbol === symbol);
    return isShown ? [] : [`shows ${file} ${symbol}; declared is ${place.file} ${place.symbol}`];
  };

/** Returns the checks that run on a mutant. `sampled` has each of `checks` with fewer inputs. */
const checksFor = (
  { edits, killedBy, isSlip }: Mutant,
  checks: readonly Check[],
  sampled: readonly Check[],
): readonly Check[] => {
  // A mutant of the answers has the code of the solution, which is not graded a second time.
  const hasOwnCode = edits.some(({ file }) => file !== 'answers.ts');
  return checks
    .map((check, place) => (isSlip || check.id === killedBy ? check : sampled[place]!))
    .filter(({ id, verb }) => hasOwnCode || verb !== 'implement' || id === killedBy);
};

/** One subject before it is graded. */
interface Job extends Pick<MatrixRow, 'lab' | 'kind' | 'name' | 'seeds' | 'claimedBy' | 'edited'> {
  readonly checks: readonly Check[];
  readonly untilFirst: boolean;
  /** Whether the subject may share a child with others. Correct code may not, because it must pass in a new child. */
  readonly shares?: boolean;
  problemsOf(result: SeedResult): readonly string[];
  /** Calls `use` with the target. The target's files may be deleted when `use` has finished. */
  withTarget<Value>(use: (target: Target) => Promise<Value>): Promise<Value>;
}

const jobsOf = async (lab: Lab, terms: MatrixTerms): Promise<readonly Job[]> => {
  const { seeds, mutantSeeds, without = [] } = terms;
  const checkpoint = await lab.checkpoint();
  const checks = checkpoint.checks.filter(({ id }) => !without.includes(id));
  const implement = checks.filter(({ verb }) => verb === 'implement');
  const sampled = terms.sample ? checks.map(terms.sample) : checks;
  const solution = solutionOf(lab);
  // This module loads a compiler. It is imported late, so that a mistyped option is reported without that delay.
  const { editedBy } = await import('./edited.ts');

  const job = (kind: SubjectKind, name: string, target: Target, more: Partial<Job> = {}): Job => ({
    lab: lab.number,
    kind,
    name,
    seeds,
    checks,
    untilFirst: true,
    problemsOf: (result) => [
      ...(kind === 'wheat' ? failures : modelProblems)(result),
      ...marginProblems(result),
    ],
    withTarget: (use) => use(target),
    ...more,
  });
  return [
    job(
      'stub',
      lab.name,
      { lab, subject: 'stub', folder: stubOf(lab) },
      {
        untilFirst: false,
        problemsOf: (result) => stubProblems(result, lab),
      },
    ),
    job('solution', lab.name, { lab, subject: 'solution', folder: solution }),
    ...(hasReference(lab)
      ? [
          job(
            'reference',
            lab.name,
            { lab, subject: 'reference', reference: true },
            { checks: implement },
          ),
        ]
      : []),
    ...wheatsOf(lab).map((name) =>
      job(
        'wheat',
        name,
        { lab, subject: name, folder: solution },
        {
          withTarget: (use) =>
            withWheat(lab, name, (folder) => use({ lab, subject: name, folder })),
        },
      ),
    ),
    ...(await mutantsOf(lab)).map((mutant) =>
      job(
        'mutant',
        mutant.name,
        {
          lab,
          subject: mutant.name,
          folder: solution,
          edits: mutant.edits,
        },
        {
          seeds: mutantSeeds,
          checks: checksFor(mutant, checks, sampled),
          untilFirst: mutant.isSlip !== true,
          shares: true,
          claimedBy: mutant.killedBy,
          edited: mutant.place ? [mutant.place] : editedBy(lab, checks, mutant.edits),
          problemsOf: mutantProblems(mutant),
        },
      ),
    ),
  ];
};

/** The problems of all seeds, each sentence once with the seeds that it is about. */
const gather = (problems: ReadonlyMap<string, readonly string[]>): string[] =>
  [...problems].map(([words, seeds]) => {
    const few = seeds.slice(0, 5).join(' ');
    return `${seeds.length === 1 ? 'seed' : `${seeds.length} seeds:`} ${few}${seeds.length > 5 ? ' ...' : ''}: ${words}`;
  });

const gradeJob = async (job: Job, child: SharedChild): Promise<MatrixRow> => {
  const { lab, kind, name, seeds, claimedBy, edited, checks, untilFirst } = job;
  const claims = claimedBy !== undefined && { claimedBy };
  const row = { lab, kind, name, seeds, ...claims, ...(edited && { edited }) };
  const terms = { checks, seeds: seedNames(seeds), untilFirst, ...(job.shares && { child }) };
  try {
    const results = await job.withTarget((target) => gradeSeeds(target, terms));
    const problems = new Map<string, string[]>();
    for (const result of results) {
      for (const words of job.problemsOf(result)) problems.getOrInsert(words, []).push(result.seed);
    }
    return { ...row, first: results[0]!, problems: gather(problems) };
  } catch (error) {
    return { ...row, problems: [messageOf(error)] };
  }
};

const unreachedIn = async (lab: Lab): Promise<readonly string[]> => {
  const { unreachedBy } = await import('./diagnoses.ts');
  const { checks } = await lab.checkpoint();
  return unreachedBy(await loadMutants(lab), checks).map((words) => `lab ${lab.number}: ${words}`);
};

/** Grades everything; rows come in the order of the labs and kinds, whatever finished first. */
export const runMatrix = async (terms: MatrixTerms): Promise<Matrix> => {
  const { labs, only = () => true, without = [], atOnce, onRow } = terms;
  const all = await Promise.all(labs.map((lab) => jobsOf(lab, terms)));
  const jobs = all.flat().filter(only);
  const rows: MatrixRow[] = [];
  const open = [...jobs.entries()];
  const work = async (): Promise<void> => {
    const child = createSharedChild();
    for (let next = open.shift(); next; next = open.shift()) {
      const [index, job] = next;
      const row = await gradeJob(job, child);
      rows[index] = row;
      onRow?.(row);
    }
    child.close();
  };
  await Promise.all(Array.from({ length: atOnce }, work));

  const killed = rows.filter(
    ({ problems, first }) => problems.length === 0 && first?.remarks.length === 0,
  );
  const busy = new Set(killed.map(({ claimedBy }) => claimedBy));
  const checkpoints = await Promise.all(labs.map((lab) => lab.checkpoint()));
  const ids = checkpoints.flatMap(({ checks }) => checks.map(({ id }) => id));
  return {
    rows,
    idle: ids.filter((id) => !without.includes(id) && !busy.has(id)),
    unreached: (await Promise.all(labs.map(unreachedIn))).flat(),
  };
};

/** Whether a learner who wrote this mutant is shown a function that it changes. */
export const isWellPlaced = ({ first, edited = [] }: MatrixRow): boolean => {
  const where = first && shownOf(first)?.where;
  const symbols = [where?.symbol, ...(where?.or ?? [])];
  return edited.some(({ file, symbol }) => file === where?.file && symbols.includes(symbol));
};

/** Whether everything is as it should be. */
export const isClean = ({ rows, idle, unreached }: Matrix): boolean =>
  rows.length > 0 &&
  idle.length === 0 &&
  unreached.length === 0 &&
  rows.every(({ problems }) => problems.length === 0);
