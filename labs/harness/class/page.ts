/**
 * The HTML frame and style that the report pages of `npm run grade` share. Each page is one file, without scripts and
 * without anything from the network.
 */
import { textKind, type OutputKind } from '#reference/host/output-file.ts';
import { plain } from './formats/plain.ts';

const SIGNS: { readonly [sign: string]: string } = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Escapes a text for HTML. The result is also safe in an attribute. */
export const escaped = (text: string): string =>
  plain(text).replaceAll(/[&<>"']/g, (sign) => SIGNS[sign]!);

/** The CSS of all pages. It keeps them readable on a phone, in dark mode and on paper. */
const STYLE = `
:root { color-scheme: light dark; --line: #d4d4d8; --faint: #62626b; --soft: #f4f4f5;
  --good: #157347; --bad: #b42318; --open: #8a5a00; }
@media (prefers-color-scheme: dark) { :root { --line: #3f3f46; --faint: #a1a1aa; --soft: #232327;
  --good: #56c98b; --bad: #ff8a7d; --open: #e0b04c; } }
* { box-sizing: border-box; }
body { margin: 0; font: 1rem/1.5 system-ui, sans-serif; }
main { max-width: 60rem; margin: 0 auto; padding: 1rem; overflow-wrap: anywhere; }
h1 { font-size: 1.6rem; line-height: 1.25; margin: 0 0 .25rem; }
h2 { font-size: 1.2rem; line-height: 1.3; margin: 2rem 0 .5rem; }
h3 { font-size: 1rem; margin: 1rem 0 .25rem; }
p { margin: .5rem 0; }
code, pre { font: .875em/1.5 ui-monospace, monospace; }
pre { white-space: pre-wrap; background: var(--soft); padding: .5rem .75rem; margin: .5rem 0; }
.table { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; }
th, td { text-align: left; vertical-align: top; padding: .375rem .75rem .375rem 0;
  border-bottom: 1px solid var(--line); overflow-wrap: normal; }
th:last-child, td:last-child { padding-right: 0; }
.number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
.faint { color: var(--faint); } .good { color: var(--good); } .bad { color: var(--bad); }
.open { color: var(--open); }
@media print { main { max-width: none; padding: 0; } a { color: inherit; } }
`;

export interface Page {
  readonly title: string;
  /** What the page shows: HTML in which every text is escaped. */
  readonly body: string;
  /** The page's own CSS, which follows the common CSS. */
  readonly style?: string;
}

/**
 * A whole page, which XML parsers can read too. A table that may be wide goes into a `<div class="table">`, which
 * scrolls sideways.
 */
export const pageOf = ({ title, body, style = '' }: Page): string => `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${escaped(title)}</title>
<style>${STYLE}${style}</style>
</head>
<body>
<main>
${body}
</main>
</body>
</html>
`;

/** Recognises a page from `pageOf` whose title ends with `titleEnd`. */
export const pageKind = (name: string, titleEnd: RegExp): OutputKind =>
  textKind(
    name,
    new RegExp(`^<!DOCTYPE html>\n[^]*${titleEnd.source}</title>\n<style>\n:root .* --soft: `),
  );
