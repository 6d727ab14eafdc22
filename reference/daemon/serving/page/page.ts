/**
 * Serves a node's live page as one HTML document, with its style and its script (`main.tsx`) inside.
 *
 * The page shows texts that strangers wrote. So the browser may run only the script that has the nonce of this
 * response.
 */
import { randomBytes } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { bundlePage, type PageBundle } from '#reference/picture/document.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { pageHeaders, type Route } from '../guard.ts';

const MAIN = fileURLToPath(new URL('./main.tsx', import.meta.url));

/** An answer with a document. */
export interface Page {
  readonly headers: { readonly [name: string]: string };
  readonly body: string;
}

/** JSON for a script element: no text in it ends the element. */
const inScript = (value: unknown): string => JSON.stringify(value).replaceAll('<', '\\u003c');

/**
 * A page with a nonce of its own. `title` is HTML. The script draws into the element `page`, and finds the JSON of
 * `beginning` in the element of that name.
 */
export const servedPage = (
  { script, style }: PageBundle,
  title: string,
  beginning: unknown,
): Page => {
  const nonce = randomBytes(16).toString('base64');
  const body = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style nonce="${nonce}">${style}</style>
<div id="page"></div>
<noscript>This page needs JavaScript.</noscript>
<script type="application/json" id="beginning">${inScript(beginning)}</script>
<script nonce="${nonce}">${script}</script>
</html>
`;
  return { headers: pageHeaders(nonce), body };
};

let bundle: Promise<PageBundle> | undefined;

/** The live page. Its script is bundled at the first request, and again only if that has failed. */
export const livePage = async (): Promise<Page> => {
  bundle ??= bundlePage(MAIN).catch((error: unknown) => {
    bundle = undefined;
    throw error;
  });
  return servedPage(await bundle, 'Murmuration', { command: commandsHere('npm run node page') });
};

/** Answers with the live page. */
export const servePage: Route = async (_request, response) => {
  const { headers, body } = await livePage();
  response.writeHead(200, headers).end(body);
};
