/** The HTML file of a page of the playground. */
import { bundlePage } from '../../reference/picture/document.ts';

/** A page of the playground. */
export interface PlaygroundPage {
  /** As HTML. */
  readonly title: string;
  /** The file with which its script begins. The script draws into the element `page`. */
  readonly entry: string;
  /** The element `data` has this value as JSON. */
  readonly data: unknown;
}

/** One document with its script, its style and its data inside. */
export const playgroundDocument = async ({
  title,
  entry,
  data,
}: PlaygroundPage): Promise<string> => {
  const { script, style } = await bundlePage(entry);
  // No text of the data may end its element.
  const json = JSON.stringify(data).replaceAll('<', '\\u003c');
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title} | Murmuration</title>
<style>${style}</style>
<noscript><p>This page needs scripts. <a href="../index.html">The course</a> works without them.</p></noscript>
<div id="page"></div>
<script type="application/json" id="data">${json}</script>
<script>${script}</script>
</html>
`;
};
