/** The grader's worker: puts the host together, and grades the jobs of the page one after the other. */
import { checkpoint } from 'lab-checkpoint';
import type { Lab } from '../../../labs/catalog.ts';
import { gradeOn } from '../../../labs/harness/grading/grader.ts';
import type { GraderHost } from '../../../labs/harness/grading/host.ts';
import type { CheckResult } from '../../../labs/harness/grading/result.ts';
import { explainCheck } from '../../../labs/harness/verdict/check.ts';
import { verdictOf } from '../../../labs/harness/verdict/verdict.ts';
import { messageOf } from '../../../reference/contracts/faults.ts';
import type { GradeJob, JobReport, Setup } from '../protocol.ts';
import { scriptUrl } from '../script-url.ts';
import { createWasmBundler, explainBundlerError } from './bundler.ts';
import { createMemoryFiles } from './files.ts';
import { startChild } from './start-child.ts';

const serve = ({ row, childScript, kitFiles, esbuildWasm }: Setup): void => {
  const lab: Lab = { ...row, checkpoint: () => Promise.resolve(checkpoint) };
  const folder = `/mine/${lab.name}`;
  const childUrl = scriptUrl(childScript);
  const bundler = createWasmBundler(esbuildWasm, kitFiles);

  const grade = async ({ files, ...options }: GradeJob, port: MessagePort): Promise<void> => {
    const report = (message: JobReport): void => port.postMessage(message, []);
    const onCheck = (check: CheckResult): void => report({ check: explainCheck(check, lab) });
    try {
      const host: GraderHost = {
        name: 'this browser',
        cores: navigator.hardwareConcurrency,
        files: createMemoryFiles(kitFiles.texts, folder, files),
        bundler,
        childScript: () => Promise.resolve(childUrl),
        startChild,
        explain: explainBundlerError,
      };
      const result = await gradeOn(host, { ...options, lab, folder, subject: 'mine', onCheck });
      // A page has no command `watch` to offer as the next step.
      report({ verdict: verdictOf(result, lab, { watching: true }) });
    } catch (error) {
      report({ error: messageOf(error) });
    }
  };

  let queue = Promise.resolve();
  addEventListener('message', ({ data, ports: [port] }: MessageEvent<GradeJob>) => {
    queue = queue.then(() => grade(data, port!));
  });
};

addEventListener('message', ({ data }: MessageEvent<Setup>) => serve(data), { once: true });
