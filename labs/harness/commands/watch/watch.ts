/** `npm run lab watch`: grades a lab at every save. In a terminal, it leads from lab to lab until the learner quits. */
import { EXIT } from '#reference/terminal/exit.ts';
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../../context/context.ts';
import { hanging, nextLine } from '../../context/layout.ts';
import { classNotes } from '../../context/questions.ts';
import { createStateFile } from '../../context/state.ts';
import { commandOf } from '../../naming.ts';
import { labFlags } from '../flags.ts';
import type { LabRequest } from '../request.ts';
import { labOf } from '../../context/lab-name.ts';
import { drawnChecks } from '../scene.ts';
import { runCommand, type Command } from './command.ts';
import type { Leaving } from './keys.ts';
import { showLab, type LabViewTerms } from './lab-view.ts';
import { watchPiped } from './piped.ts';
import { gradeAtSaves, type Watched } from './regrading.ts';
import { openScreen } from './screen.ts';
import { hasKeys } from './terminal.ts';

type Prepare = (request: LabRequest, context: CommandContext) => Promise<Watched>;

/** Watches one lab until a key ends that. To quit, it does not wait for a grading that still runs. */
const watchLab = async (terms: Omit<LabViewTerms, 'hasPicture' | 'leave'>): Promise<Leaving> => {
  const { grading, context } = terms;
  const drawn = await drawnChecks(grading.lab, 'html');
  const hasPicture = drawn.some(({ id }) => id === (grading.check ?? id));
  const ended = new AbortController();
  return new Promise((resolve, reject) => {
    const leave = (leaving: Leaving): void =>
      leaving.to === 'shell' ? resolve(leaving) : ended.abort(leaving);
    gradeAtSaves(grading, context, showLab({ ...terms, hasPicture, leave }), ended.signal).then(
      () => resolve(ended.signal.reason as Leaving),
      reject,
    );
  });
};

/**
 * The lab of a command that only grades or watches a whole lab. The screen switches to that lab and does not run the
 * command.
 */
const labToWatch = (command: Command, present: Lab): Lab | undefined => {
  const { words, asksFor, refusal } = labFlags(command.words);
  if (command.name !== 'lab' || asksFor || refusal) return undefined;
  const [named = present.name, other] = words.filter((word) => word !== 'watch');
  return words.length > 0 && other === undefined ? labOf(named) : undefined;
};

/** Returns the lines that stay in the terminal. */
const watchCourse = async (
  first: LabRequest,
  shell: CommandContext,
  prepare: Prepare,
): Promise<readonly string[]> => {
  const notes = [...(shell.noted ?? [])];
  const note = (line: string): void => void (notes.includes(line) || notes.push(line));
  const context = { ...shell, note, state: createStateFile(shell.places.state, note) };
  const screen = openScreen(shell.paint);
  let request = first;
  let output: readonly string[] = [];
  try {
    for (;;) {
      // A command may have changed the learner's name, and with it the questions.
      const grading = await prepare(request, context);
      if (grading.subject.name === 'mine') {
        context.state.workOn(grading.lab.name);
        for (const line of classNotes(context).flatMap((text) => hanging('', text))) note(line);
      }
      const leaving = await watchLab({
        grading,
        context,
        screen,
        output,
        takeNotes: () => notes.splice(0),
      });
      if (leaving.to === 'shell') {
        return leaving.lines.length > 0 ? leaving.lines : [nextLine(commandOf(grading, 'watch'))];
      }
      const lab = leaving.to === 'lab' ? leaving.lab : labToWatch(leaving.command, grading.lab);
      if (lab) request = { ...first, lab, check: undefined, of: undefined, as: undefined };
      output =
        leaving.to === 'command' && !lab
          ? await runCommand(leaving.command, grading.lab, screen)
          : [];
    }
  } finally {
    screen.close();
  }
};

/** @param prepare Returns the grading for a request. */
export const watch = async (
  request: LabRequest,
  context: CommandContext,
  prepare: Prepare,
): Promise<number> => {
  if (hasKeys()) context.say(...(await watchCourse(request, context, prepare)));
  else await watchPiped(await prepare(request, context), context);
  return EXIT.ok;
};
