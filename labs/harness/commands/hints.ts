/** The ladder of three hints, a rung at a time, and what is left when there are no more. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import type { Check, Checkpoint } from '#checkpoint';
import type { Lab } from '#labs/catalog.ts';
import { checkOf } from '../grading/known.ts';
import type { CommandContext } from '../context/context.ts';
import { field, fieldLine, hanging, nextLine } from '../context/layout.ts';
import { firstOpen } from './verdict/feedback.ts';
import { shown } from '../context/places.ts';
import type { LabProgress } from '../context/state.ts';

/** The first check that did not pass in the last grading; without a grading the first of all. */
const openCheck = ({ checks, own }: Checkpoint, { verdicts }: LabProgress): Check | undefined => {
  if (verdicts === undefined) return checks[0];
  // The learner's own inputs are tried only where there are any.
  const tried = own && own.check.id in verdicts ? [...checks, own.check] : checks;
  const graded = tried.map((check) => ({
    check,
    verdict: verdicts[check.id] ?? ('unfinished' as const),
  }));
  return firstOpen(graded)?.check;
};

/** The check of that id. Throws Fault `usage` if there is none. */
export const checkNamed = (checkpoint: Checkpoint, id: string): Check => {
  const check = checkOf(checkpoint, id);
  if (check) return check;
  const { checks } = checkpoint;
  const known = checks.map(({ id }) => id).join(', ');
  throw new Fault('usage', `there is no check ${id}; the checks are ${known}`);
};

/** Shows the next hint for that check, or for the first that does not pass. */
export const hint = async (
  lab: Lab,
  wanted: string | undefined,
  context: CommandContext,
): Promise<number> => {
  const { places, state, say, paint } = context;
  const checkpoint = await lab.checkpoint();
  const progress = state.progress(lab.name);
  const again = `npm run lab ${lab.number}`;
  if (wanted === undefined && progress.problem) {
    const words = `your files did not load at the last grading, so no check has a verdict: ${progress.problem}`;
    say(...hanging('', words), nextLine(again));
    return 0;
  }
  const check =
    wanted === undefined ? openCheck(checkpoint, progress) : checkNamed(checkpoint, wanted);
  if (!check) {
    say(
      `every check of lab ${lab.number} passed when it was last graded: there is nothing to hint at`,
    );
    say(nextLine('npm run lab'));
    return 0;
  }
  const { id, law, hints, place } = check;
  const shownBefore = Math.min(progress.hints?.[id] ?? 0, hints.length);
  const rung = Math.min(shownBefore + 1, hints.length);
  state.update(lab.name, { hints: { ...progress.hints, [id]: rung } });
  say(paint.strong(hanging(`${id}  `, law).join('\n')));
  // After the last one all are shown again: a person who asks once more has lost one of them.
  const first = shownBefore === hints.length ? 1 : rung;
  for (let number = first; number <= rung; number += 1) {
    const lines = hints[number - 1]!.split('\n');
    say(...lines.flatMap((line, index) => field(index === 0 ? `hint ${number}/3` : '', line)));
  }
  say(fieldLine('where', `${shown(places, places.learners(lab))}/${place.file}  ${place.symbol}`));
  if (rung < hints.length) {
    say(nextLine(again));
    return 0;
  }
  const advice = `that was the last hint. Read ${shown(places, join(places.root, lab.chapter))} once more, or ask somebody`;
  const giveUp = `. "${again} give-up" opens the solution, and the map remembers it`;
  say(
    ...field('left', existsSync(places.solution(lab)) ? advice + giveUp : advice),
    nextLine(again),
  );
  return 0;
};

/** Opens the solution for `diff`; recorded. A class gets a kit without solutions, where nothing is to be opened. */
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
      'a pass still counts: the map then says that this layer is yours',
    );
  }
  say(nextLine(`npm run lab ${lab.number} diff`));
  return 0;
};
