/** The page's side of the grader: starts the worker of one lab, and sends it the learner's files. */
import type { ExplainedCheck } from '../../labs/harness/verdict/check.ts';
import type { Verdict } from '../../labs/harness/verdict/verdict.ts';
import type { GradeJob, JobReport, LabAssets, Setup } from './protocol.ts';
import { scriptUrl } from './script-url.ts';

export interface PageGrader {
  /** Rejects if the job is wrong, if the worker fails, or if the grader is closed. */
  grade(job: GradeJob, onCheck?: (check: ExplainedCheck) => void): Promise<Verdict>;
  /** Ends the worker and its children, even in an endless loop. */
  close(): void;
}

/** The page must have the `POLICY` of `build.ts`. */
export const openGrader = (
  { graderScript, ...assets }: LabAssets,
  esbuildWasm: WebAssembly.Module,
): PageGrader => {
  const url = scriptUrl(graderScript);
  const worker = new Worker(url);
  worker.postMessage({ ...assets, esbuildWasm } satisfies Setup, []);

  const ended = new AbortController();
  const end = (reason: string): void => {
    worker.terminate();
    URL.revokeObjectURL(url);
    ended.abort(new Error(reason));
  };
  worker.addEventListener('error', ({ message }) => end(`the grader has failed: ${message}`));

  return {
    grade: (job, onCheck) =>
      new Promise((resolve, reject) => {
        ended.signal.throwIfAborted();
        const fail = (): void => reject(ended.signal.reason);
        ended.signal.addEventListener('abort', fail);
        const { port1, port2 } = new MessageChannel();
        port1.addEventListener('message', ({ data }: MessageEvent<JobReport>) => {
          if ('check' in data) return onCheck?.(data.check);
          ended.signal.removeEventListener('abort', fail);
          port1.close();
          if ('verdict' in data) resolve(data.verdict);
          else reject(new Error(data.error));
        });
        port1.start();
        worker.postMessage(job, [port2]);
      }),
    close: () => end('the grader was closed'),
  };
};
