/** `npm run lectures`: writes the site with the decks and the exercise sheets, and without its slow parts. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { writeFiles } from '../labs/harness/book/book.ts';
import { readContents } from '../labs/harness/book/contents.ts';
import { ROOT } from '../reference/start/bundle.mjs';
import { reportFailure } from '../reference/terminal/exit.ts';
import { counted } from '../reference/terminal/printable.ts';
import { openBrowser } from './diagrams.ts';
import { minutesOf } from './lectures/document.ts';
import { misfitsIn } from './lectures/fit.ts';
import { makeLectures, readDecks, type Lecture } from './lectures/lectures.ts';
import { say } from './say.ts';
import { makeSite } from './site.ts';

const SITE = join(ROOT, 'site');

const measure = async (lectures: readonly Lecture[]): Promise<string[]> => {
  const browser = await openBrowser();
  try {
    return browser ? await misfitsIn(browser, lectures) : [];
  } finally {
    await browser?.close();
  }
};

try {
  say('Building the decks and the sheets ...');
  const lectures = await makeLectures(readDecks(readContents(ROOT).flatMap((part) => part.pages)));
  const { files, broken } = await makeSite([], new Map(), undefined, lectures);
  rmSync(SITE, { recursive: true, force: true });
  writeFiles(SITE, files);
  for (const { url, slides } of lectures) {
    say(
      `site/${url}\n  ${counted(slides.length, 'slide')}, ${counted(minutesOf(slides), 'minute')}`,
    );
  }

  const problems = [
    ...broken.map((link) => `broken link in ${link}`),
    ...lectures.flatMap((lecture) => lecture.problems),
    ...(await measure(lectures)),
  ];
  const plan = pathToFileURL(join(SITE, 'teaching/teaching.html')).href;
  say(`Paste this address into a browser:\n${plan}#fourteen-weeks`);
  for (const problem of problems) say(problem);
  if (problems.length > 0) process.exitCode = 1;
} catch (error) {
  process.exitCode = reportFailure(error, false);
}
