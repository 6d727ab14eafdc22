/**
 * The live page as one document, with its style and its script (`main.tsx`) inside.
 *
 * The page shows texts of strangers. So the browser may run only the script that has the nonce of this answer.
 */
import { randomBytes } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { bundlePage, type PageBundle } from '#reference/picture/document.ts';
import { pageHeaders, type Route } from '../guard.ts';

const MAIN = fileURLToPath(new URL('./main.tsx', import.meta.url));

/** An answer with a document. */
export interface Page {
  readonly headers: { readonly [name: string]: string };
  readonly body: string;
}

/** A page with a nonce of its own. The script draws into the element `page`. `title` and `data` are HTML. */
export const servedPage = ({ script, style }: PageBundle, title: string, data = ''): Page => {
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
${data}<script nonce="${nonce}">${script}</script>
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
  return servedPage(await bundle, 'Murmuration');
};

/** Answers with the live page. */
export const servePage: Route = async (_request, response) => {
  const { headers, body } = await livePage();
  response.writeHead(200, headers).end(body);
};
