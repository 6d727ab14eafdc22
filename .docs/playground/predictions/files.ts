/**
 * The files of the page "Quizzes". Its texts come from the chapters.
 *
 *   section.ts   reads a chapter
 *   script.ts    bundles its program, with the files of worker/
 *   page/        asks the question, starts the program and shows the result
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withoutLab } from '../../../labs/harness/book/contents.ts';
import { htmlOf, idOf } from '../../../labs/harness/book/markdown.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import { programFile, type Prediction } from './prediction.ts';
import { needsOf, scriptOf } from './script.ts';
import type { Experiment, Section } from './section.ts';

/** A link becomes its text, because its address is relative to the chapter's file. A figure stays. */
const withoutLinks = (markdown: string): string =>
  htmlOf(markdown, {
    hrefOf: (target) => (target.startsWith('pictures/') ? `../modules/${target}` : undefined),
  });

/** What a reader would type to run the experiment, or the steps of a schedule. */
export const commandOf = (experiment: Experiment): string => {
  switch (experiment.kind) {
    case 'program':
      return `npx tsx ${experiment.file}`;
    case 'schedule':
      return experiment.steps;
    case 'swarm':
      return `npm run swarm ${experiment.words}`;
  }
};

/** What the page shows of a section. */
export const predictionOf = (section: Section): Prediction => {
  const { chapter, id, heading, question, experiment, quoted, explanation } = section;
  const needs = needsOf(experiment);
  return {
    chapter: chapter.title,
    id,
    title: /: (.+)/.exec(heading)?.[1] ?? withoutLab(chapter.title),
    url: `../${chapter.url}#${idOf(heading)}`,
    questionHtml: withoutLinks(question),
    explanationHtml: withoutLinks(explanation),
    command: commandOf(experiment),
    ...(experiment.kind === 'program' && {
      source: readFileSync(join(ROOT, experiment.file), 'utf8'),
    }),
    ...(needs !== undefined && { recorded: { needs, output: quoted } }),
  };
};

/**
 * The script of each prediction, by its path in the site.
 *
 * @throws Error if the prediction of a chapter cannot be played in a browser.
 */
export const programFiles = async (
  sections: readonly Section[],
): Promise<Record<string, string>> => {
  const files: Record<string, string> = {};
  for (const section of sections.filter(({ experiment }) => needsOf(experiment) === undefined)) {
    const script = JSON.stringify(await scriptOf(section));
    files[`playground/${programFile(section.id)}`] =
      `document.currentScript.dataset.worker = ${script};\n`;
  }
  return files;
};
