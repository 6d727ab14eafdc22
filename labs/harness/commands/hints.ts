/**
 * `npm run lab 07 hint` and `give-up`. Each call of `hint` shows one more hint for a failure or a check. In the names
 * here, a list of hints is a ladder, and one hint is a rung.
 */
import { existsSync } from 'node:fs';
import { Fault } from '#contracts/faults.ts';
import type { Check, Checkpoint } from '#checkpoint';
import type { Lab } from '#labs/catalog.ts';
import { checkOf } from '../grading/known.ts';
import type { CommandContext } from '../context/context.ts';
import { field, fieldLine, hanging, nextLine } from '../context/layout.ts';
import { firstOpen } from '../verdict/verdict.ts';
import { shown } from '../context/places.ts';
import type { LabProgress, Outcome } from '../context/state.ts';
import { hintsForFailure } from '../verdict/failure-hints.ts';
import { hashOfFiles } from '../learner/last-grading.ts';
import { hasWork, progressOf } from '../learner/progress.ts';

/** The check that the last grading showed in full, or else the first that is not known to pass. */
const openCheck = (
  { checks, own }: Checkpoint,
  { verdicts = {}, lastGrading: { alone, outcomes } = {} }: LabProgress,
): Check | undefined => {
  const verdictOf = ({ id }: Check) => outcomes?.[id]?.verdict ?? verdicts[id];
  // The check of the learner's own inputs counts only if it has a verdict, because there may be no such inputs.
  const tried = own && verdictOf(own.check) ? [...checks, own.check] : checks;
  const graded = tried.map((check) => ({ check, verdict: verdictOf(check) ?? 'unfinished' }));
  return (firstOpen(graded.filter(({ check }) => check.id === alone)) ?? firstOpen(graded))?.check;
};

/** The check of that id. Throws Fault `usage` if there is none. */
export const checkNamed = (checkpoint: Checkpoint, id: string): Check => {
  const check = checkOf(checkpoint, id);
  if (check) return check;
  const { checks } = checkpoint;
  const known = checks.map(({ id }) => id).join(', ');
  throw new Fault('usage', `there is no check ${id}; the checks are ${known}`);
};

/** Shows the next of these hints, and counts it under `name`. Returns whether it was the last. */
const showRung = (
  lab: Lab,
  name: string,
  hints: readonly string[],
  { state, say }: CommandContext,
  withEarlier: boolean,
): boolean => {
  const counts = state.progress(lab.name).hints;
  const shownBefore = Math.min(counts?.[name] ?? 0, hints.length);
  const rung = Math.min(shownBefore + 1, hints.length);
  state.update(lab.name, { hints: { ...counts, [name]: rung } });
  // After the last hint all are shown again, because a learner who asks once more has probably lost one of them.
  const first = withEarlier || shownBefore === hints.length ? 1 : rung;
  for (let number = first; number <= rung; number += 1) {
    const lines = hints[number - 1]!.split('\n');
    const label = `hint ${number}/${hints.length}`;
    say(...lines.flatMap((line, index) => field(index === 0 ? label : '', line)));
  }
  return rung === hints.length;
};

/** The function at fault, or the todo that was reached. Warns if the files have changed since. */
const whereLines = (
  lab: Lab,
  { place }: Check,
  outcome: Outcome | undefined,
  { places }: CommandContext,
): string[] => {
  const folder = places.learners(lab);
  const { file, symbol = '', or = [] } = outcome?.where ?? place;
  const lineAt = (line: string): string =>
    fieldLine(
      'where',
      `${shown(places, folder)}/${file}${line}  ${[symbol, ...or].join(' or ')}`.trimEnd(),
    );
  if (!outcome?.where) return [lineAt('')];
  if (outcome.files === hashOfFiles(folder))
    return [lineAt(outcome.where.isLineUnknown ? '' : `:${outcome.where.line}`)];
  const warning =
    'your files have changed since this check was graded: grade again for a hint about the new code';
  return [lineAt(''), ...field('note', warning)];
};

/** What a learner can do after the last general hint. */
const leftLines = (lab: Lab, { places }: CommandContext): string[] => {
  const advice = `that was the last hint. Read the chapter once more with "npm run lab ${lab.number} read", or ask somebody`;
  const giveUp = `. "npm run lab ${lab.number} give-up" opens the solution, and the map remembers it`;
  return field('left', existsSync(places.solution(lab)) ? advice + giveUp : advice);
};

/**
 * Which hints are shown. `specific`: those about the failure, if it has any. `general`: those of its check. `both`:
 * first the specific and then the general ones, each time with the earlier hints, because the screen of `watch` does
 * not keep them.
 */
type Ladder = 'specific' | 'general' | 'both';

/** Shows the next hint for that check, or for the one that the last grading showed. */
export const hint = async (
  lab: Lab,
  wanted: string | undefined,
  context: CommandContext,
  ladder: Ladder = 'specific',
): Promise<number> => {
  const { state, say, paint } = context;
  const checkpoint = await lab.checkpoint();
  const progress = state.progress(lab.name);
  const again = `npm run lab ${lab.number}`;
  const { problem } = progress.lastGrading ?? progress;
  if (wanted === undefined && problem) {
    const words = `your files did not load at the last grading, so no check has a verdict: ${problem}`;
    say(...hanging('', words), nextLine(again));
    return 0;
  }
  const check =
    wanted === undefined ? openCheck(checkpoint, progress) : checkNamed(checkpoint, wanted);
  if (!check && (!hasWork(context.places, lab) || progressOf(lab, context).isUngraded)) {
    const words = `the files with which lab ${lab.number} passed have changed or are gone: grade it again for a hint`;
    say(...hanging('', words), nextLine(again));
    return 0;
  }
  if (!check) {
    say(`every check of lab ${lab.number} passed when it was last graded, so there is no hint`);
    say(nextLine('npm run lab'));
    return 0;
  }
  const { id, law } = check;
  const outcome = progress.lastGrading?.outcomes?.[id];
  const fitting = checkOf(checkpoint, outcome?.explainedBy ?? id) ?? check;
  const specific =
    outcome && ladder !== 'general' ? hintsForFailure(checkpoint, fitting.id, outcome) : undefined;
  const name = `${id} ${specific?.key}`;
  const isBoth = ladder === 'both';
  const sayTitle = (title: string): void =>
    say(paint.strong(hanging(`${id}  `, title, 4).join('\n')));
  let isLast = false;
  if (specific) {
    sayTitle(outcome?.headline ?? outcome?.reason ?? law);
    isLast = showRung(lab, name, specific.hints, context, isBoth);
  }
  const isGeneral = !specific || (isBoth && (progress.hints?.[name] ?? 0) >= specific.hints.length);
  if (isGeneral) {
    // The law of the check may name a fault that the failing run does not have.
    sayTitle(fitting === check ? law : (outcome?.headline ?? law));
    isLast = showRung(lab, fitting.id, fitting.hints, context, isBoth);
  }
  say(...whereLines(lab, check, outcome, context));
  const more = isBoth ? 'press h again' : `${again} hint ${id} all`;
  if (isLast && !isGeneral) say(...field('more', `general hints: ${more}`));
  if (isLast && isGeneral) say(...leftLines(lab, context));
  say(nextLine(again));
  return 0;
};

/**
 * Records that the learner gives up, which lets `diff` show the solution. The kit of a class has no solutions, and then
 * nothing is recorded.
 */
export const giveUp = (lab: Lab, { places, state, say }: CommandContext): number => {
  const { passed = false } = state.progress(lab.name);
  if (!existsSync(places.solution(lab))) {
    say(
      ...hanging(
        '',
        `this kit came without the solutions: ask your teacher about lab ${lab.number}`,
      ),
    );
    say(nextLine(`npm run lab ${lab.number} hint`));
    return 0;
  }
  if (passed) {
    say(`lab ${lab.number} has passed: there is nothing to give up, and the solution is open`);
  } else {
    state.update(lab.name, { gaveUp: true });
    say(
      `lab ${lab.number} is recorded as given up: diff shows the solution now`,
      'if you pass the lab later, it still counts',
    );
  }
  say(nextLine(`npm run lab ${lab.number} diff`));
  return 0;
};
