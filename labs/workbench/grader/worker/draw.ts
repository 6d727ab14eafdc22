/**
 * Makes the data of a picture in the workbench, which shows what the learner's code and the reference do with one input
 * of a check.
 */
import { pictures } from 'lab-pictures';
import type { GraderHost } from '../../../harness/grading/host.ts';
import { illustrate, recordRun, titleOf } from '../../../harness/grading/illustration.ts';
import type { ReplayInput } from '../../../harness/grading/replay.ts';
import type { LoadedCode, Target } from '../../../harness/grading/target.ts';
import { withLoaded } from '../../../harness/grading/with-loaded.ts';
import type { Picture } from '../../../pictures.ts';
import type { PageContent } from '../../../../reference/picture/drawing.ts';
import type { InputJob } from '../protocol.ts';
import { sceneOf } from './inputs.ts';
import { lacksReference, observeReference } from './reference.ts';

const [OWN, REFERENCE] = ['Your code', 'The reference'];

const takesOf = async (loaded: LoadedCode, scene: ReplayInput): Promise<PageContent> => {
  const { check, input } = scene;
  const own = await recordRun(loaded, scene, (file) => file);
  if (lacksReference) return [{ label: OWN, recording: own }];
  const run = check.recording!(input, await observeReference(check, input));
  return [
    { label: OWN, recording: own },
    { label: REFERENCE, recording: { ...run, title: titleOf(scene, loaded.lab), held: check.law } },
  ];
};

/** A question has no picture of the reference, because that would be its answer. */
const illustrationsOf = async (
  loaded: LoadedCode,
  scene: ReplayInput,
  picture: Picture,
): Promise<PageContent> => {
  const { law, question } = scene.check;
  const { standIns, ...shown } = await illustrate(loaded, scene, picture, (file) => file);
  const own = { label: OWN, title: titleOf(scene, loaded.lab, standIns), law, ...shown };
  if (question || shown.problem || lacksReference) return [own];
  const input = picture.detailed?.(scene.input) ?? scene.input;
  const drawings = picture.draw(input, await observeReference(scene.check, input), undefined);
  return [own, { label: REFERENCE, title: titleOf(scene, loaded.lab), law, drawings }];
};

/** Throws if the code does not load, or does not get to the end of a run of nodes. */
export const draw = async (
  host: GraderHost,
  target: Target,
  job: InputJob,
): Promise<PageContent> => {
  const scene = await sceneOf(host.files, target, job);
  const picture = pictures?.checks[scene.check.id];
  const drawn = await withLoaded(host, target, (loaded) =>
    picture ? illustrationsOf(loaded, scene, picture) : takesOf(loaded, scene),
  );
  if (!drawn.ok) throw new Error(drawn.problem.reason);
  return drawn.value;
};
