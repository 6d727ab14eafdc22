/** `npm run lab read`: writes the course and the manual as a book, and opens it. With a lab, it opens that lab's chapter. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { openInBrowser } from '#reference/picture/show.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { makeStateFolder } from '#reference/host/state-folder.ts';
import type { Lab } from '#labs/catalog.ts';
import { makeBook, writeFiles } from '../book/book.ts';
import { readContents, type Part } from '../book/contents.ts';
import type { CommandContext } from '../context/context.ts';
import { field, fieldLine, nextLine } from '../context/layout.ts';
import { shown } from '../context/places.ts';

/**
 * Adapts chapters and labs to a course folder, because they name a learner's files by their paths in a clone. The
 * manual names both places.
 */
const forCourseFolder = (part: Part): Part => {
  if (part.title !== 'Course') return part;
  const pages = part.pages.map((page) => ({
    ...page,
    text: page.text.replaceAll('labs/mine/lab-', 'lab-'),
  }));
  return { ...part, pages };
};

/**
 * Opens the book at the page with that path from the kit's root, or else at its beginning. It is written again each
 * time, so it is never older than the kit.
 */
export const openBook = async (
  { places, say }: CommandContext,
  page: string | undefined,
  anchor = '',
): Promise<void> => {
  const contents = readContents(places.root);
  const parts = places.course === places.root ? contents : contents.map(forCourseFolder);
  const { files } = await makeBook(places.root, parts);
  const folder = join(places.state, 'book');
  makeStateFolder(places.state);
  writeFiles(folder, files);

  const found = parts.flatMap(({ pages }) => pages).find(({ path }) => path === page);
  const file = join(folder, found?.url ?? 'index.html');
  const address = pathToFileURL(file).href + anchor;
  await openInBrowser(anchor === '' ? file : address);
  say(
    fieldLine('page', address),
    ...field('note', 'if no browser shows it, paste this address into one'),
  );
};

export const read = async (lab: Lab | undefined, context: CommandContext): Promise<number> => {
  await openBook(context, lab?.chapter);
  const { places, say } = context;
  if (lab) say(fieldLine('file', shown(places, join(places.root, lab.chapter))));
  say(nextLine(lab ? `npm run lab ${lab.number}` : 'npm run lab'));
  return EXIT.ok;
};
