/** Writes the page of a run to a file, and opens it in the browser if a person is at the terminal. */
import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { checkOutput, writeOutput } from '#reference/host/output-file.ts';
import type { Written } from '#reference/terminal/replaced.ts';
import { COURSE } from '#start/built.mjs';
import { makeStateFolder } from '#reference/host/state-folder.ts';
import { PAGE, pageFile } from './document.ts';
import type { PageContent } from './drawing.ts';

export interface Showing {
  /** The file as a person typed it. */
  readonly to?: string | undefined;
  /** Whether to open the page. It opens only at a terminal, and not in CI. */
  readonly open: boolean;
}

/**
 * Checks that a page can be written to `to`, and writes nothing. Call it before a run that takes long.
 *
 * @throws Fault `usage` if it cannot.
 */
export const checkPlace = (to: string): void => void checkOutput(path.resolve(to), PAGE);

/**
 * Opens a file or an address in the browser, if the output is a terminal and this is not CI. It is not a failure if no
 * browser opens, because people are told where the page is.
 */
export const openInBrowser = async (place: string): Promise<void> => {
  if (!process.stdout.isTTY || process.env['CI']) return;
  try {
    const { default: open } = await import('open');
    const child = await open(place);
    child.once('error', () => undefined);
  } catch {
    // No browser could be started.
  }
};

/**
 * Writes the page to `to`, or to `.state/runs/NAME.html`. Returns its absolute path.
 * An earlier page is replaced; any other file is left alone. A page in `.state/` does not count as `replaced`.
 *
 * @throws Fault `usage` if the page cannot be written there.
 */
export const showPage = async (
  name: string,
  content: PageContent,
  { to, open }: Showing,
): Promise<Written> => {
  const state = path.join(COURSE, '.state');
  const runs = path.join(state, 'runs');
  const file =
    to === undefined
      ? path.join(runs, `${name.replaceAll(/[^\w.-]+/g, '-').slice(0, 100)}.html`)
      : path.resolve(to);
  if (to === undefined) {
    try {
      makeStateFolder(state);
      await mkdir(runs, { recursive: true });
    } catch {
      // If the folder cannot be made, `writeOutput` below reports that the page cannot be written.
    }
  }
  const replaced = writeOutput(file, PAGE, await pageFile(content));
  if (open) await openInBrowser(file);
  return { file, replaced: replaced && to !== undefined };
};
