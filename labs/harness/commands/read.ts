/** `npm run lab read`: writes the course and the manual as a book, and opens it. With a lab, it opens that lab's chapter. */
import { join } from 'node:path';
import { openInBrowser } from '#reference/picture/show.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { makeStateFolder } from '#start/state-folder.mjs';
import type { Lab } from '#labs/catalog.ts';
import { makeBook, writeFiles } from '../book/book.ts';
import { readContents } from '../book/contents.ts';
import type { CommandContext } from '../context/context.ts';
import { field, nextLine } from '../context/layout.ts';
import { shown } from '../context/places.ts';

/** The book is written again each time, so it is never older than the kit. */
export const read = async (
  lab: Lab | undefined,
  { places, say }: CommandContext,
): Promise<number> => {
  const parts = readContents(places.root);
  const { files } = await makeBook(places.root, parts);
  const folder = join(places.state, 'book');
  makeStateFolder(places.state);
  writeFiles(folder, files);

  const chapter = parts.flatMap(({ pages }) => pages).find(({ path }) => path === lab?.chapter);
  const file = join(folder, chapter?.url ?? 'index.html');
  await openInBrowser(file);
  say(
    ...field('page', shown(places, file)),
    ...field('note', 'if no browser shows it, open this file in one; it needs no network'),
    nextLine(lab ? `npm run lab ${lab.number}` : 'npm run lab'),
  );
  return EXIT.ok;
};
