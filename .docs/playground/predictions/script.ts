/** Makes the script that plays a prediction in a worker. */
import { join } from 'node:path';
import { messageOf } from '../../../reference/contracts/faults.ts';
import { readPlan, optionSpec } from '../../../reference/commands/swarm/plan.ts';
import { readWords } from '../../../reference/terminal/words.ts';
import { workerScript } from '../../../labs/workbench/build/worker-script.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import type { Experiment } from './section.ts';

/** The programs that no browser can run, and what each one needs. The page shows the output that the chapter quotes. */
const NEEDS: Readonly<Record<string, string>> = {
  'modules/run/03-writes-and-reads.ts': 'a real TCP socket',
  'modules/run/11-each-step.ts': 'the file system of Node.js',
  'modules/run/11-killed.ts': 'a process to kill',
  'modules/run/11-price.ts': 'the file system of Node.js',
  'modules/run/12-who-answers.ts': 'the sockets of Node.js',
  'modules/run/15-cut.ts': 'the process object of Node.js',
};

/** What the experiment needs and a browser lacks, if there is such a thing. */
export const needsOf = (experiment: Experiment): string | undefined =>
  experiment.kind === 'program' ? NEEDS[experiment.file] : undefined;

const inWorker = (name: string): string => join(import.meta.dirname, 'worker', name);

/** The file to run, and the value of its constant `given`. */
const programOf = (experiment: Experiment): { program: string; given?: object } => {
  switch (experiment.kind) {
    case 'program':
      return { program: join(ROOT, experiment.file) };
    case 'schedule': {
      const given = { names: experiment.names.split(' '), steps: experiment.steps.split(', ') };
      return { program: inWorker('schedule.ts'), given };
    }
    case 'swarm': {
      const given = readPlan(readWords(experiment.words.split(' '), optionSpec, 1));
      return { program: inWorker('swarm.ts'), given };
    }
  }
};

/**
 * A script for a Worker, which posts a `Report` for each thing that happens.
 *
 * @throws Error if the program cannot be bundled for a browser.
 */
export const scriptOf = async ({
  chapter,
  experiment,
}: {
  readonly chapter: { readonly path: string };
  readonly experiment: Experiment;
}): Promise<string> => {
  try {
    const { program, given } = programOf(experiment);
    // `.docs` can have a second `chalk`. An alias is resolved from the root, so the script gets only that of the kit.
    const script = await workerScript(inWorker('main.ts'), { program, chalk: 'chalk' });
    return given ? `const given = ${JSON.stringify(given)};\n${script}` : script;
  } catch (cause) {
    throw new Error(
      `${chapter.path}: the program cannot run in a browser. Correct it, add a stand-in to labs/workbench/stand-ins, ` +
        `or add the program to NEEDS in .docs/playground/predictions/script.ts.\n${messageOf(cause)}`,
      { cause },
    );
  }
};
