/**
 * `npm run matrix mutate`: mutation testing of a lab's checks. It chooses the correct programs, and prints the changes
 * that survive. A survivor is either harmless or shows a gap in the checks, and only a person can tell which.
 */
import type { Lab } from '#labs/catalog.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { explained } from '#reference/terminal/fitted.ts';
import { printLine } from '#reference/terminal/print.ts';
import { counted } from '../context/layout.ts';
import { oneLine } from '../grading/judge.ts';
import { filesOfWheat, solutionOf, wheatsOf, withWheat } from './subjects.ts';
import { findSurvivors, type Mutation, type MutationTerms, type Survivor } from './survivors.ts';

/** What the user has asked for. */
export interface MutateRequest extends Omit<MutationTerms, 'checks'> {
  readonly labs: readonly Lab[];
  /** The ids of the checks that are left out. */
  readonly without: readonly string[];
  /** The folder of one program, which replaces the solution and the wheats. */
  readonly folder: string | undefined;
}

/** Yields the name and the result of each program of a lab, as soon as it is graded. */
async function* mutationsOf(
  lab: Lab,
  { folder, without, seeds, atOnce }: MutateRequest,
): AsyncGenerator<readonly [program: string, Mutation]> {
  const all = (await lab.checkpoint()).checks;
  const checks = all.filter(({ id, verb }) => verb === 'implement' && !without.includes(id));
  const mutate = (subject: string, folder: string, only?: readonly string[]): Promise<Mutation> =>
    findSurvivors({ lab, subject, folder }, { checks, seeds, atOnce }, only);
  if (folder !== undefined) {
    yield [folder, await mutate(folder, folder)];
    return;
  }
  yield ['solution', await mutate('solution', solutionOf(lab))];
  for (const wheat of wheatsOf(lab)) {
    const own = filesOfWheat(lab, wheat);
    yield [`wheat ${wheat}`, await withWheat(lab, wheat, (whole) => mutate(wheat, whole, own))];
  }
}

const survivorLines = (survivors: readonly Survivor[]): readonly string[] => {
  const placeOf = ({ file, line }: Survivor): string => `${file}:${line}`;
  const width = Math.max(...survivors.map((survivor) => placeOf(survivor).length));
  return survivors.flatMap((survivor) => {
    const { kind, from, to, defect } = survivor;
    const change = kind === 'drop' || kind === 'swap' ? from : `${from} -> ${to}`;
    return [
      ...explained(placeOf(survivor), `${kind}: ${oneLine(change)}`, width),
      ...(defect === undefined ? [] : explained('', `WRONG  ${defect}`, width)),
    ];
  });
};

/**
 * Prints the survivors of each program and their total, and returns the exit code. The command fails if a program does
 * not pass unchanged or a check has a defect, but not because of a survivor.
 */
export const mutate = async (request: MutateRequest): Promise<number> => {
  const total = { programs: 0, changes: 0, survivors: 0 };
  let isWrong = false;
  for (const lab of request.labs) {
    for await (const [program, mutation] of mutationsOf(lab, request)) {
      const head = `lab ${lab.number}  ${program}`;
      if ('problem' in mutation) {
        printLine(`${head}  WRONG  it does not pass unchanged`);
        printLine(`  ${mutation.problem}`);
        isWrong = true;
        continue;
      }
      const { changes, survivors } = mutation;
      printLine(
        `${head}  ${counted(survivors.length, 'survivor')} of ${counted(changes, 'change')}`,
      );
      for (const line of survivorLines(survivors)) printLine(line);
      isWrong ||= survivors.some(({ defect }) => defect !== undefined);
      total.programs++;
      total.changes += changes;
      total.survivors += survivors.length;
    }
  }
  const { programs, changes, survivors } = total;
  const graded = `${counted(programs, 'program')} x ${counted(request.seeds, 'seed')}`;
  printLine(`\n${counted(survivors, 'survivor')} of ${counted(changes, 'change')} in ${graded}`);
  return isWrong ? EXIT.failed : EXIT.ok;
};
