/**
 * The files of the page "Predictions". Its texts come from the chapters.
 *
 *   section.ts   reads a chapter
 *   script.ts    bundles its program, with the files of worker/
 *   page/        asks the question, starts the program and shows the result
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Marked } from 'playground-marked';
import type { Page } from '../../contents.ts';
import { playgroundDocument } from '../document.ts';
import { ROOT } from '../worker-script.ts';
import { programFile, type Prediction } from './prediction.ts';
import { needsOf, scriptOf } from './script.ts';
import { sectionOf, type Experiment, type Section } from './section.ts';

/** A link becomes its text, because its address is relative to the chapter's file. */
const markdown = new Marked({
  renderer: {
    link({ tokens }) {
      return this.parser.parseInline(tokens);
    },
  },
});

const commandOf = (experiment: Experiment): Pick<Prediction, 'command' | 'source'> => {
  switch (experiment.kind) {
    case 'program': {
      const source = readFileSync(join(ROOT, experiment.file), 'utf8');
      return { command: `npx tsx ${experiment.file}`, source };
    }
    case 'schedule':
      return { command: experiment.steps };
    case 'swarm':
      return { command: `npm run swarm ${experiment.words}` };
  }
};

const predictionOf = (section: Section): Prediction => {
  const { chapter, number, question, experiment, quoted, explanation } = section;
  const needs = needsOf(experiment);
  return {
    number,
    title: chapter.title.replace(/^\d+: /, ''),
    url: `../${chapter.url}#predict-before-you-code`,
    questionHtml: markdown.parse(question, { async: false }),
    explanationHtml: markdown.parse(explanation, { async: false }),
    ...commandOf(experiment),
    ...(needs !== undefined && { recorded: { needs, output: quoted } }),
  };
};

/**
 * The text of each file, by its path in the playground.
 *
 * @throws Error if the prediction of a chapter cannot be played in a browser.
 */
export const predictionFiles = async (pages: readonly Page[]): Promise<Record<string, string>> => {
  const sections = pages.flatMap((page) => sectionOf(page) ?? []);
  const files: Record<string, string> = {};
  for (const section of sections.filter(({ experiment }) => needsOf(experiment) === undefined)) {
    const script = JSON.stringify(await scriptOf(section));
    files[programFile(section.number)] = `document.currentScript.dataset.worker = ${script};\n`;
  }
  files['predictions.html'] = await playgroundDocument({
    title: 'Predictions',
    entry: join(import.meta.dirname, 'page/main.tsx'),
    data: sections.map(predictionOf),
  });
  return files;
};
