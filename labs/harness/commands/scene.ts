/**
 * Chooses the scene for a picture of `npm run lab`, that is, one input of one check: the input of a replay token, the
 * first that fails, or an example that passes.
 */
import { Fault } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Check } from '#checkpoint';
import { listed } from '../context/layout.ts';
import { checkOf } from '../grading/known.ts';
import { diskFiles } from '../grading/node/files.ts';
import { inputOf, type ReplayRequest, type ReplayInput } from '../grading/replay.ts';
import type { Result } from '../grading/result.ts';
import { isEarlierFolder } from '../grading/subject.ts';
import { drawFor, type Source } from '../grading/target.ts';
import { readToken } from '../grading/token.ts';
import { checkCommand } from '../verdict/command.ts';
import { DRAWN_LABS, type PictureForm } from './grammar.ts';
import type { Grading } from './verdict/grader.ts';
import { sourceOf } from './verdict/open-grader.ts';

/** The checks of a lab that can be drawn in this form. A timeline or a graph can be drawn only as a page. */
export const drawnChecks = async (lab: Lab, form: PictureForm): Promise<readonly Check[]> => {
  const { checks, own } = await lab.checkpoint();
  const pictures = form === 'html' ? await lab.pictures?.() : undefined;
  return [...checks, ...(own ? [own.check] : [])].filter(
    ({ id, recording }) => recording ?? pictures?.checks[id],
  );
};

/** Throws Fault `usage` if this check, or without one the whole lab, cannot be drawn in this form. */
export const refuseUndrawn = async (
  { lab, subject }: Grading,
  wanted: string | undefined,
  form: PictureForm,
): Promise<void> => {
  const hasWanted = (checks: readonly Check[]): boolean =>
    checks.some(({ id }) => wanted === undefined || id === wanted);
  if (hasWanted(await drawnChecks(lab, form))) return;
  const pages = await drawnChecks(lab, 'html');
  if (pages.length === 0) {
    throw new Fault('usage', `lab ${lab.number} has no picture; labs ${DRAWN_LABS} have one`);
  }
  const again =
    wanted === undefined ? `npm run lab ${lab.number}` : checkCommand(lab.number, wanted);
  const reason = hasWanted(pages)
    ? `"${form}" prints only a run of several nodes. For the picture: ${again} html${subject.words}`
    : `check ${wanted} has no picture; these checks have one: ${listed(pages.map(({ id }) => id))}`;
  throw new Fault('usage', reason);
};

/** The request that runs the graded code, or other code, on the inputs of this grading. */
export const termsOf = (
  { lab, subject, ownSeed }: Grading,
  source: Source = sourceOf(subject),
): ReplayRequest => ({
  lab,
  subject: source.reference ? 'reference' : subject.name,
  ownSeed,
  ...source,
});

/** The run of a token. Throws Fault `usage` if it cannot be drawn in this form. */
export const sceneOfToken = async (
  text: string,
  grading: Grading,
  form: PictureForm = 'html',
): Promise<ReplayInput> => {
  const token = readToken(text);
  await refuseUndrawn(grading, token.check, form);
  const check = checkOf(await grading.lab.checkpoint(), token.check)!;
  return { check, ...inputOf(diskFiles, check, token, termsOf(grading)) };
};

/** The first failing run of a result that can be drawn; if there is none, one that passes. */
export const sceneOf = async (
  result: Result,
  grading: Grading,
  form: PictureForm,
): Promise<ReplayInput> => {
  const { lab, check: wanted, subject } = grading;
  const drawn = await drawnChecks(lab, form);
  const failed = result.checks.find(
    ({ id, verdict, token }) =>
      verdict === 'fail' && token !== undefined && drawn.some((check) => check.id === id),
  );
  if (failed) return sceneOfToken(failed.token!, grading, form);

  const [{ own }, pictures] = await Promise.all([lab.checkpoint(), lab.pictures?.()]);
  const asked = drawn.filter((check) => check !== own?.check && check.id === (wanted ?? check.id));
  const passed = asked.filter(({ id }) =>
    result.checks.some((each) => each.id === id && each.verdict === 'pass'),
  );
  const showcaseIn = (checks: readonly Check[]): Check | undefined =>
    checks.find(({ id }) => id === pictures?.showcase);
  const check = showcaseIn(passed) ?? passed.at(-1) ?? showcaseIn(asked) ?? asked[0];
  if (!check) throw new Fault('usage', `check ${wanted} is drawn only if one of its runs fails`);
  const inputs = check.inputs(drawFor(check, grading, isEarlierFolder(diskFiles, subject.folder)));
  return {
    check,
    seeds: grading,
    input: pictures?.checks[check.id]?.example?.(inputs) ?? inputs[0],
  };
};
