/** Puts a program into a page of the site, as the workbench and the playground need it. */
import { escaped, type PageBundle } from '#reference/picture/document.ts';

/**
 * HTML with a script that draws into the element `page`, and finds JSON in the element `data`.
 * @param whileLoading Text that stands in for the page until the script has drawn something.
 */
export const embed = (
  { script, style }: PageBundle,
  data: unknown,
  whileLoading = 'Loading …',
): string => {
  // No text of the data may end its element.
  const json = JSON.stringify(data).replaceAll('<', '\\u003c');
  return `<style>${style}</style>
<noscript><p>This page needs scripts. The chapters work without them.</p></noscript>
<div id="page"></div>
<p class="while-loading">${escaped(whileLoading)}</p>
<script type="application/json" id="data">${json}</script>
<script>${script}</script>`;
};
