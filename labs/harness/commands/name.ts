/** `npm run lab name anna.kovacs`: sets the learner's name in a class. The questions in `answers.ts` depend on it. */
import { Fault } from '#contracts/faults.ts';
import { CLASS_FILE } from '../context/class-file.ts';
import type { CommandContext } from '../context/context.ts';
import { hanging, nextLine } from '../context/layout.ts';
import { classIn } from '../context/questions.ts';

/**
 * Stores the name, prints what follows from it, and returns the exit code. Throws Fault `usage` for a damaged class
 * file, and for the placeholders `NAME` and `YOUR.NAME` from the instructions.
 */
export const name = (student: string, { places, state, say }: CommandContext): number => {
  if (/^(?:your\.)?name$/i.test(student.trim())) {
    throw new Fault(
      'usage',
      `in place of ${student.trim()}, type your own name, such as anna.kovacs`,
    );
  }
  const classFile = classIn(places);
  if (!state.name(student.trim())) return 1;
  const meaning = classFile
    ? `Your questions in ${classFile.class} follow from this name, so write it as on the list of your class`
    : `A name matters only in a class: your teacher gives you the file ${CLASS_FILE} for ${places.course}. Without that file, your questions stay as they are`;
  // Answers that were right under another name may be wrong under this one, so the next command grades them again.
  const next = Object.keys(state.read().labs).length > 0 ? 'npm run grade' : 'npm run lab';
  say(...hanging('', `You are ${student.trim()}. ${meaning}.`), nextLine(next));
  return 0;
};
