/**
 * Builds the page file of a run: one HTML document with its script, its style and the recordings inside. It needs no
 * network and no server.
 *
 * The content is untrusted. So the browser runs only the one script whose hash the document names, and the script shows
 * all text of the recordings as text nodes.
 */
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { deflateRaw } from 'node:zlib';
import { textKind, type OutputKind } from '#reference/host/output-file.ts';
import type { Illustration, PageContent } from './drawing.ts';
import type { Take } from './recording.ts';
import { capital } from './sentences.ts';

/** A page's code for a browser. */
export interface PageBundle {
  readonly script: string;
  readonly style: string;
}

/**
 * The oldest browsers that the kit supports, as targets of esbuild. They are the first that have the built-ins of
 * ES2026, against which the types of the pages and of the workbench are checked. Safari lacks only `Error.isError`.
 */
export const BROWSERS: string[] = ['chrome147', 'firefox147', 'safari26.4'];

/** The entry point of the page's script. */
export const MAIN = fileURLToPath(new URL('./page/main.tsx', import.meta.url));

/** The first lines of a page file. `generator` distinguishes the page of a run from other files. */
const headOf = (generator = 'Murmuration'): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="generator" content="${generator}">
`;

/**
 * Bundles the script that begins with this file, and the style sheets that it imports, for a browser.
 *
 * @throws Error if a file cannot be read or has an error: the kit is at fault.
 */
export const bundlePage = async (entry: string): Promise<PageBundle> => {
  // The bundler is loaded here, so that a command that makes no page does not wait for it.
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: [entry],
    outdir: 'page',
    bundle: true,
    write: false,
    minify: true,
    format: 'iife',
    platform: 'browser',
    target: BROWSERS,
    jsx: 'automatic',
    jsxImportSource: 'preact',
    define: { 'process.env.NODE_ENV': '"production"' },
    charset: 'utf8',
    legalComments: 'none',
    // People pass pages on, so the notice that Preact's licence asks for goes with them.
    banner: { js: '/* With Preact, (c) 2015-present Jason Miller, MIT licence */' },
    logLevel: 'silent',
  });
  const textOf = (ending: string): string =>
    outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? '';
  return { script: textOf('.js'), style: textOf('.css') };
};

/** Escapes a text for use in an HTML element or in a quoted attribute. */
export const escaped = (text: string): string =>
  text.replaceAll(/[&<>"']/g, (letter) => `&#${letter.codePointAt(0)};`);

const hashOf = (text: string): string =>
  `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

const policyOf = ({ script, style }: PageBundle): string =>
  [
    "default-src 'none'",
    `script-src ${hashOf(script)}`,
    `style-src ${hashOf(style)}`,
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');

/** JSON, compressed (raw DEFLATE, RFC 1951), in base64. */
const packed = async (takes: PageContent): Promise<string> =>
  (await promisify(deflateRaw)(JSON.stringify(takes), { level: 9 })).toString('base64');

/** The title by which a person finds the page among tabs and files: the fault, or else what was run. */
const titleOf = (shown: Take | Illustration): string => {
  if ('drawings' in shown) return shown.finding?.headline ?? shown.title;
  const { finding, title, names } = shown.recording;
  return capital(finding?.headline ?? title, names);
};

/** The text that a preview without scripts or an old browser shows. The script replaces it. */
const NO_PICTURE =
  'If no picture appears here, save this file and open it in a current browser that may run scripts.';

/**
 * Builds a whole document. The element `takes` holds the data, which must not contain `<`. The script draws into the
 * element `page`. If the document has its own `generator`, the page of a run cannot overwrite its file.
 */
export const scriptedDocument = (
  bundle: PageBundle,
  name: string,
  data: string,
  generator?: string,
): string => {
  const title = escaped(name);
  return `${headOf(generator)}<meta http-equiv="Content-Security-Policy" content="${policyOf(bundle)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>${bundle.style}</style>
<div id="page"><h1>${title}</h1><p>${NO_PICTURE}</p></div>
<script type="text/plain" id="takes">${data}</script>
<script>${bundle.script}</script>
</html>
`;
};

/** The document of these recordings or drawings, with this script. */
export const documentOf = async (bundle: PageBundle, takes: PageContent): Promise<string> =>
  scriptedDocument(bundle, takes[0] ? titleOf(takes[0]) : 'A run', await packed(takes));

/** The page file of these recordings or drawings. */
export const pageFile = async (takes: PageContent): Promise<string> =>
  documentOf(await bundlePage(MAIN), takes);

/** Recognises the file of an earlier page, which a newer page may replace. */
export const PAGE: OutputKind = {
  ...textKind('the page of a run', new RegExp(`^${headOf()}`)),
  failure: 'usage',
};
