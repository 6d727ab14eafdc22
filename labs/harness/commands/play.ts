/** `npm run lab 07 play`: the learner's nodes in the browser; with a token from that run on. */
import { Fault } from '#contracts/faults.ts';
import { play as playIn } from '../play/play.ts';
import { beginningOf } from '../gossip-world/own.ts';
import type { Schedule } from '../gossip-world/draw.ts';
import { withFolder } from './asked.ts';
import type { CommandContext } from '../context/context.ts';
import { restoreMissing } from './files.ts';
import { sceneOfToken } from './scene.ts';
import type { LabRequest } from './request.ts';
import type { Grading } from './verdict/grader.ts';

/** The exit code, when somebody has ended it. Throws Fault `usage` for a lab without nodes. */
export const play = async (
  grading: Grading,
  request: LabRequest,
  context: CommandContext,
): Promise<number> => {
  const { lab } = grading;
  const { own } = await lab.checkpoint();
  if (!own) throw new Fault('usage', `lab ${lab.number} cannot be played by hand; lab 07 can`);
  const subject = withFolder(grading.subject, 'play');
  if (subject.isCopy) context.note('this is a copy: edits are not loaded, and no schedule is kept');
  const restored = subject.name === 'mine' ? restoreMissing(context.places, lab) : undefined;
  if (restored !== undefined) context.note(restored);
  if (request.token === undefined) return playIn({ lab, subject, context });
  const { check, input } = await sceneOfToken(request.token, grading);
  const schedule = input as Schedule;
  if (!('steps' in schedule)) {
    throw new Fault(
      'usage',
      'this run is a scene, and play takes only schedules: use html or text',
    );
  }
  // The ending of an own schedule is added to whatever is played.
  const { names, steps } = check === own.check ? schedule : beginningOf(schedule);
  return playIn({ lab, subject, context, names, steps });
};
