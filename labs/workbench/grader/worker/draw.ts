/** Makes the data of a picture: what the learner's code and the reference do with one input of a check. */
import { checkpoint } from 'lab-checkpoint';
import { pictures } from 'lab-pictures';
import type { Check } from '../../../checkpoint.ts';
import { setMemoryMeter } from '../../../harness/checks/memory.ts';
import type { GraderHost } from '../../../harness/grading/host.ts';
import { illustrate, recordRun, titleOf } from '../../../harness/grading/illustration.ts';
import { checkOf } from '../../../harness/grading/known.ts';
import { ownIn } from '../../../harness/grading/own.ts';
import { inputOf, type ReplayInput } from '../../../harness/grading/replay.ts';
import { inputsOf } from '../../../harness/grading/run.ts';
import type { LoadedCode, Target } from '../../../harness/grading/target.ts';
import { readToken } from '../../../harness/grading/token.ts';
import { withLoaded } from '../../../harness/grading/with-loaded.ts';
import type { Picture } from '../../../pictures.ts';
import type { PageContent } from '../../../../reference/picture/drawing.ts';
import type { InputJob } from '../protocol.ts';

const [OWN, REFERENCE] = ['Your code', 'The reference'];

/** The reference is trusted, and is already a part of this script, so it needs no child. */
const observeReference = async (check: Check, input: unknown): Promise<unknown> => {
  const { reference } = checkpoint;
  setMemoryMeter(undefined, () => {});
  return JSON.parse(JSON.stringify(await check.observe(reference, input, {}, () => reference)));
};

const takesOf = async (loaded: LoadedCode, scene: ReplayInput): Promise<PageContent> => {
  const { check, input } = scene;
  const own = await recordRun(loaded, scene, (file) => file);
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
  if (question || shown.problem) return [own];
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
  const { token, ownSeed } = job;
  const check = checkOf(checkpoint, job.check)!;
  const picture = pictures?.checks[check.id];
  const own =
    check === checkpoint.own?.check && (await ownIn(host.files, checkpoint, target.folder!));
  const sceneOf = ({ code }: LoadedCode): ReplayInput => {
    if (token !== undefined)
      return { check, ...inputOf(host.files, check, readToken(token), { ...target, ownSeed }) };
    if (own) return { check, seeds: job, input: inputsOf(own.check, job, code.subject).at(-1) };
    const inputs = inputsOf(check, job, code.subject);
    return { check, seeds: job, input: picture?.example?.(inputs) ?? inputs[0] };
  };
  const drawn = await withLoaded(host, target, (loaded) =>
    picture ? illustrationsOf(loaded, sceneOf(loaded), picture) : takesOf(loaded, sceneOf(loaded)),
  );
  if (!drawn.ok) throw new Error(drawn.problem.reason);
  return drawn.value;
};
