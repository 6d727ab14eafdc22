/**
 * Builds a lab's `Lesson`: the sections of its pages, its checks and its hints. The workbench (the labs in a browser)
 * shows these before any grading.
 */
import type { Lab } from '../../catalog.ts';
import type { Check } from '../../checkpoint.ts';
import { sectionsOf } from '../../harness/book/markdown.ts';
import { stubText } from '../../harness/class/submissions/sources.ts';
import { editionOf } from '../../harness/context/edition.ts';
import { targetOf } from '../../harness/grading/import-paths.ts';
import { picturesFileOf } from '../grader/build.ts';
import type { CheckEntry, Lesson, Section } from '../data.ts';
import { openingOf } from './opening.ts';
import type { LabTexts } from './texts.ts';

const sectionOf = (html: string, index: number): Section => {
  const { id = '', title = '' } = sectionsOf(html)[0] ?? {};
  return { id, title: index === 0 ? 'Introduction' : title, html: html.replace(/^<h[12].*\n/, '') };
};

const givenOf = (lab: Lab): Lesson['given'] => {
  const specifiers = lab.files.flatMap(
    (file) => stubText(lab, file).match(/(?<=from ')#(?:given|contracts)[^']*/g) ?? [],
  );
  return Object.fromEntries(
    specifiers.sort().map((name) => [name, targetOf(lab.name, '', name)!.file]),
  );
};

export const lessonOf = async (lab: Lab, texts: LabTexts): Promise<Lesson> => {
  const all = texts.lab.split(/(?=<h[12] )/).map(sectionOf);
  const { checks, own, hintsByDiagnosis = {} } = await lab.checkpoint();
  const pictures = picturesFileOf(lab) === undefined ? undefined : await lab.pictures!();
  const entryOf = ({ id, law, hints, question, recording }: Check): CheckEntry => ({
    id,
    law,
    hints,
    asks: question !== undefined,
    isDrawn: (recording ?? pictures?.checks[id]) !== undefined,
    isRecorded: recording !== undefined,
  });
  const sections = all.filter(
    ({ id }, index) => !lab.steps || index === 0 || /^(?:step-\d+-|after-the-steps$)/.test(id),
  );
  const { isWarmUp = false } = lab;
  return {
    isWarmUp,
    ...(isWarmUp && { opening: await openingOf(lab) }),
    sections,
    steps: lab.steps?.map((step) => step.checks) ?? [],
    lookups: all.filter((section) => !sections.includes(section)),
    definitions: texts.definitions,
    given: givenOf(lab),
    checks: checks.map(entryOf),
    ...(own && { own: { file: own.file, check: entryOf(own.check) } }),
    hintsByDiagnosis,
    edition: editionOf(lab.name),
  };
};
