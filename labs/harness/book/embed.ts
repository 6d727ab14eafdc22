/**
 * Embeds a bundled program and its data in a page of the site, for the workbench (the labs in a browser) and the
 * playground.
 */
import { escaped, type PageBundle } from '#reference/picture/document.ts';

/**
 * Returns HTML with a script that draws into the element `page`, and finds its JSON in the element `data`.
 * @param whileLoading The text that is shown until the script has drawn something.
 */
export const embed = (
  { script, style }: PageBundle,
  data: unknown,
  whileLoading = 'Loading …',
): string => {
  // Escaping `<` keeps a string in the data from closing the script element.
  const json = JSON.stringify(data).replaceAll('<', '\\u003c');
  return `<style>${style}</style>
<noscript><p>This page needs scripts. The chapters work without them.</p></noscript>
<div id="page"></div>
<p class="while-loading">${escaped(whileLoading)}</p>
<script type="application/json" id="data">${json}</script>
<script>${script}</script>`;
};
