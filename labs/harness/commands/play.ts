/**
 * `npm run lab 07 play`: runs the learner's nodes in the browser, where the learner decides what happens to each
 * message. With a replay token or a check, it begins with that run.
 */
import { Fault } from '#contracts/faults.ts';
import { grade } from '../grading/grade.ts';
import { diskFiles } from '../grading/node/files.ts';
import { ownIn } from '../grading/own.ts';
import { drawFor } from '../grading/target.ts';
import { rulesOf, type OpenedRun } from '../play/lab-rules.ts';
import { play as playIn } from '../play/play.ts';
import { PLAYED_LABS } from './grammar.ts';
import { withFolder } from './asked.ts';
import type { CommandContext } from '../context/context.ts';
import { restoreMissing } from '../learner/restore.ts';
import { checkNamed } from './hints.ts';
import { refuseUndrawn, sceneOf, sceneOfToken, termsOf } from './scene.ts';
import type { LabRequest } from './request.ts';
import type { Grading } from './verdict/grader.ts';

/**
 * Returns the last of the learner's schedules, which must have been graded. Throws Fault `usage` for an invalid line in
 * their file.
 */
const lastSchedule = async (grading: Grading): Promise<OpenedRun> => {
  const checkpoint = await grading.lab.checkpoint();
  const { folder, pathOf } = withFolder(grading.subject, 'play');
  const found = (await ownIn(diskFiles, checkpoint, folder))!;
  const { check } = checkpoint.own!;
  if (found.unread) throw new Fault('usage', pathOf(found.unread.reason!));
  return { check, input: found.check.inputs(drawFor(check, grading)).at(-1), hasFailed: false };
};

/** The run of the token, or the one that `html` draws for the check. undefined: neither is named. */
const openRun = async (
  grading: Grading,
  { token, check }: LabRequest,
): Promise<OpenedRun | undefined> => {
  if (token !== undefined) return { ...(await sceneOfToken(token, grading)), hasFailed: true };
  if (check === undefined) return undefined;
  const checkpoint = await grading.lab.checkpoint();
  const { after = [] } = checkNamed(checkpoint, check);
  await refuseUndrawn(grading, check, 'html');
  const result = await grade({
    ...termsOf(grading),
    seed: grading.seed,
    checks: [...after, check],
  });
  // This check may depend on others. While one of them does not pass, a failure of this check only repeats that
  // mistake, and is not used.
  const first = result.checks.find(({ verdict }) => verdict !== 'pass');
  const checks = first?.id === check && first.verdict === 'fail' ? [first] : [];
  // An invalid line in the schedules fails without a token, so there is no run to begin with.
  if (check === checkpoint.own?.check.id && checks[0]?.token === undefined)
    return lastSchedule(grading);
  const scene = await sceneOf({ ...result, checks }, { ...grading, check }, 'html');
  return { ...scene, hasFailed: checks.length > 0 };
};

/** Returns the exit code when the learner has ended the command. Throws Fault `usage` for a lab without nodes. */
export const play = async (
  grading: Grading,
  request: LabRequest,
  context: CommandContext,
): Promise<number> => {
  const { lab } = grading;
  const { own } = await lab.checkpoint();
  if (!own)
    throw new Fault('usage', `lab ${lab.number} cannot be played by hand; labs ${PLAYED_LABS} can`);
  const subject = withFolder(grading.subject, 'play');
  if (subject.isCopy) context.note('this is a copy: edits are not loaded, and no schedule is kept');
  const restored = subject.name === 'mine' ? restoreMissing(context.places, lab) : undefined;
  if (restored !== undefined) context.note(restored);
  const opened = await openRun(grading, request);
  const rules = rulesOf(lab, own, opened);
  return playIn({ lab, subject, context, rules });
};
