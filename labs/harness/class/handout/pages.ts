/**
 * Adapts the kit's Markdown pages for a handout to students, by removing the passages that are useful only in a kit
 * with solutions.
 */
import { posix } from 'node:path';

/** The heading of the section that lists the commands for teachers. */
const FOR_TEACHERS = 'Grading a class';

const LINK = /\]\(([^):#]+)(?:#[^)]*)?\)/g;

/** Where a row of a table or an item of a list begins. */
const PARTS = /^(?=\||- |\d+\. )/m;

/** The text of a section, with its heading. It ends before the next heading of the same level. */
const sectionOf = (text: string, heading: string): string => {
  const first = text.indexOf(`\n## ${heading}\n`) + 1;
  if (first === 0) return '';
  const next = text.indexOf('\n## ', first);
  return text.slice(first, next === -1 ? text.length : next + 1);
};

/** Puts a text in the place of a section. */
export const replaceSection = (page: string, heading: string, text: string): string =>
  page.replace(sectionOf(page, heading), () => text);

/**
 * The page as students get it. It leaves out the section for teachers, and each paragraph, list item and table row with
 * a link to a file or folder that students do not have.
 *
 * @param path the page's path, relative to the root of the kit
 * @param isThere whether students have the file or folder of that path
 */
export const pageFor = (path: string, text: string, isThere: (path: string) => boolean): string => {
  const isRight = (part: string): boolean =>
    [...part.matchAll(LINK)].every(([, to = '']) => isThere(posix.join(posix.dirname(path), to)));
  const paragraphs = replaceSection(text, FOR_TEACHERS, '')
    .split('\n\n')
    .map((paragraph) => paragraph.split(PARTS).filter(isRight).join('').trimEnd());
  return `${paragraphs.filter((paragraph) => paragraph !== '').join('\n\n')}\n`;
};
