/** The entry point of the grader's worker in a browser: serves the calls of the workbench page. */
import { checkpoint } from 'lab-checkpoint';
import { checkOf } from '../../../harness/grading/known.ts';
import { replayOn } from '../../../harness/grading/replay.ts';
import { serveCalls } from '../calls.ts';
import type { GraderApi, Setup } from '../protocol.ts';
import { draw } from './draw.ts';
import { openHosts } from './host.ts';
import { inputsIn, sceneOf } from './inputs.ts';
import { createRegrading } from './regrading.ts';

serveCalls((setup: Setup): GraderApi => {
  const { target, hostWith } = openHosts(setup);
  return {
    ...createRegrading(hostWith({}), target),
    replay: ({ files, token, ownSeed }) => replayOn(hostWith(files), token, { ...target, ownSeed }),
    draw: (job) => draw(hostWith(job.files), target, job),
    inputOf: async (job) => (await sceneOf(hostWith(job.files).files, target, job)).input,
    ask(job) {
      const check = checkOf(checkpoint, job.check)!;
      return inputsIn(hostWith(job.files).files, target, check, job).map((input) => ({
        ...check.question!(input),
        ...(check.byHand && { playedAs: check.byHand.nameOf(input) }),
      }));
    },
  };
});
