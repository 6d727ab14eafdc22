/** The grader's worker: puts the host together, and serves the calls of the page. */
import { checkpoint } from 'lab-checkpoint';
import type { Lab } from '../../../catalog.ts';
import { checkOf } from '../../../harness/grading/known.ts';
import { replayOn } from '../../../harness/grading/replay.ts';
import { isEarlierFolder } from '../../../harness/grading/subject.ts';
import { drawFor } from '../../../harness/grading/target.ts';
import { serveCalls } from '../calls.ts';
import type { GraderApi, Setup, Texts } from '../protocol.ts';
import { scriptUrl } from '../script-url.ts';
import { createWasmBundler, explainBundlerError } from './bundler.ts';
import { draw } from './draw.ts';
import { createMemoryFiles } from './files.ts';
import { createRegrading, type MemoryHost } from './regrading.ts';
import { startChild } from './start-child.ts';

serveCalls(({ row, childScript, kitFiles, esbuildWasm }: Setup): GraderApi => {
  const lab: Lab = { ...row, checkpoint: () => Promise.resolve(checkpoint) };
  const target = { lab, folder: `/mine/${lab.name}`, subject: 'mine' };
  const childUrl = scriptUrl(childScript);
  const bundler = createWasmBundler(esbuildWasm, kitFiles);
  const hostWith = (files: Texts): MemoryHost => ({
    name: 'this browser',
    cores: navigator.hardwareConcurrency,
    files: createMemoryFiles(kitFiles.texts, target.folder, files),
    bundler,
    childScript: () => Promise.resolve(childUrl),
    startChild,
    explain: explainBundlerError,
  });

  return {
    ...createRegrading(hostWith({}), target),
    replay: ({ files, token, ownSeed }) => replayOn(hostWith(files), token, { ...target, ownSeed }),
    draw: (job) => draw(hostWith(job.files), target, job),
    ask(job) {
      const check = checkOf(checkpoint, job.check)!;
      const isEarlier = isEarlierFolder(hostWith(job.files).files, target.folder);
      return check.inputs(drawFor(check, job, isEarlier)).map((input) => check.question!(input));
    },
  };
});
