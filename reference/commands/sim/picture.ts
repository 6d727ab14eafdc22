/**
 * The options `html`, `text` and `mermaid` of `npm run sim`, which show a run as a page, a list of events or a diagram.
 */
import { Fault } from '#contracts/faults.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import type { PageContent } from '#reference/picture/drawing.ts';
import type { Found } from '#reference/picture/recording.ts';
import { createRecorder, type Recorder } from '#reference/sim/recorder/recorder.ts';
import type { SimulationReport } from '#reference/sim/simulation.ts';
import { printLine } from '../../terminal/print.ts';
import { replacedLinesOf } from '../../terminal/replaced.ts';
import { quoted } from '../../terminal/text.ts';
import { commandsHere } from '../../terminal/commands-here.ts';
import type { ParsedArgs } from '../../terminal/words.ts';
import { MISSED_HINT } from './print.ts';
import { canaryOf, planOfTrial, runTrial, succeeded, type Trial } from './trial.ts';

const KINDS = ['html', 'text', 'mermaid'] as const;

export interface Picture {
  readonly as: (typeof KINDS)[number];
  /** The file of a page, as it was typed. */
  readonly to: string | undefined;
}

/** The options that each picture excludes, because they print something else or more than one run. */
const OTHERS: { readonly [kind in Picture['as']]: readonly string[] } = {
  html: ['many', 'json', 'envelope', 'text', 'mermaid'],
  text: ['many', 'json', 'envelope', 'mermaid', 'show', 'shrink', 'trace'],
  mermaid: ['many', 'json', 'envelope', 'show', 'shrink', 'trace'],
};

/** The picture that the words ask for, if they ask for one. Throws Fault `usage` for words that do not go together. */
export const pictureIn = ({ values }: ParsedArgs): Picture | undefined => {
  const as = KINDS.find((kind) => values.has(kind));
  const to = values.get('to');
  if (to !== undefined && as !== 'html') {
    throw new Fault('usage', '"to" names the file of a page: type "html to FILE"');
  }
  if (as === undefined) return undefined;
  const other = OTHERS[as].find((word) => values.has(word));
  if (other !== undefined) {
    throw new Fault('usage', `use "${as}" or "${other}", not both`);
  }
  return { as, to };
};

/** Throws Fault `usage` if the page of this picture cannot be written where it is to be. */
export const checkPicture = async ({ to }: Picture): Promise<void> => {
  if (to === undefined) return;
  const { checkPlace } = await import('#reference/picture/show.ts');
  checkPlace(to);
};

/** Writes a page, and prints where it is. `name` is for the file, if none was typed. */
export const writePage = async (
  { to }: Picture,
  name: string,
  content: PageContent,
): Promise<void> => {
  const { showPage } = await import('#reference/picture/show.ts');
  const written = await showPage(name, content, { to, open: to === undefined });
  console.log(`page: ${quoted(written.file)}`);
  for (const line of replacedLinesOf(written)) printLine(line);
};

/** Records the run of this trial. */
export const recorderOf = (trial: Trial): Recorder =>
  createRecorder(planOfTrial(trial), referenceLayers);

const titleOf = ({ seed, knobs, canary }: Trial): string =>
  [
    `Simulator, ${knobs ? '' : 'mixture '}seed ${seed}`,
    ...(canary ? [`canary ${canary}`] : []),
  ].join(', ');

/** The finding for a run that violated no property, although a bug was planted. */
const missedOf = ({ canary }: Trial): Found | undefined =>
  canary === undefined
    ? undefined
    : {
        headline: `the planted fault "${canary}" was not caught`,
        saw: `${canaryOf(canary)?.summary}, and every law held in this run`,
        because: commandsHere(MISSED_HINT).replace(/\.$/, ''),
      };

/** Prints the trace of a run that was recorded, or makes its page and prints where that is. */
export const draw = async (
  { as, to }: Picture,
  trial: Trial,
  recorder: Recorder,
  report: SimulationReport,
): Promise<void> => {
  const title = titleOf(trial);
  const recorded = recorder.recording(title, report);
  const missed = succeeded(report, trial) ? undefined : missedOf(trial);
  const recording = missed && !recorded.finding ? { ...recorded, finding: missed } : recorded;
  if (as === 'text') {
    const { textOf } = await import('#reference/picture/text.ts');
    console.log(textOf(recording));
  } else if (as === 'mermaid') {
    const { mermaidOf } = await import('#reference/picture/mermaid.ts');
    console.log(mermaidOf(recording));
  } else {
    const name = title.toLowerCase().replaceAll(',', '');
    await writePage({ as, to }, name, [{ label: 'Simulator', recording }]);
  }
};

/** Runs a trial with a recorder and draws it. The command uses this for a shrunk trial. */
export const drawAgain = async (picture: Picture, trial: Trial): Promise<void> => {
  const recorder = recorderOf(trial);
  await draw(picture, trial, recorder, await runTrial(trial, { recorder }));
};
