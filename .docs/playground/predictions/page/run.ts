/** Loads the program of a prediction, and runs it in a worker. */
import type { Recording } from '../../../../reference/picture/recording.ts';
import { programFile, type Prediction, type Report } from '../prediction.ts';

/** A run, as far as it has come. */
export interface Run {
  /** `recorded`: nothing was run, and the output is the one that the chapter quotes. */
  readonly state: 'running' | 'ended' | 'failed' | 'recorded';
  readonly output: string;
  readonly recording?: Recording;
  /** Why it failed. */
  readonly reason?: string;
}

/** The script for a worker. A page that is opened as a file cannot fetch, but it can load a script element. */
const load = (file: string): Promise<string> => {
  const element = Object.assign(document.createElement('script'), { src: file });
  return new Promise<string>((resolve, reject) => {
    const done = (): void => {
      const { worker } = element.dataset;
      if (worker) resolve(worker);
      else reject(new Error(`The file ${file} cannot be loaded.`));
    };
    element.addEventListener('load', done);
    element.addEventListener('error', done);
    document.head.append(element);
  }).finally(() => element.remove());
};

/** Resolves when the script reports its end. Rejects if it throws. */
export const work = (script: string, hear: (report: Report) => void): Promise<void> => {
  const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
  const worker = new Worker(url);
  return new Promise<void>((resolve, reject) => {
    worker.addEventListener('message', ({ data }: MessageEvent<Report>) =>
      data.on === 'end' ? resolve() : hear(data),
    );
    worker.addEventListener('error', ({ message }) =>
      reject(new Error(message || 'This browser cannot start a worker.')),
    );
  }).finally(() => {
    worker.terminate();
    URL.revokeObjectURL(url);
  });
};

/** Plays a prediction, and calls `show` after each change of the run. Never rejects. */
export const play = async (
  { id, recorded }: Prediction,
  show: (run: Run) => void,
): Promise<void> => {
  if (recorded) return show({ state: 'recorded', output: recorded.output });
  let run: Run = { state: 'running', output: '' };
  const change = (more: Partial<Run>): void => show((run = { ...run, ...more }));
  show(run);
  try {
    await work(await load(programFile(id)), (report) => {
      if (report.on === 'print') change({ output: run.output + report.text });
      if (report.on === 'draw') change({ recording: report.recording });
    });
    change({ state: 'ended' });
  } catch (error) {
    change({ state: 'failed', reason: (error as Error).message });
  }
};
