/** Turns the Markdown of a page into HTML. Headings get the ids that they have on GitHub, so that links work in both. */
import { Marked, type Token, type Tokens } from 'marked';
import { parse, type ParsedToken } from 'sugar-high/core';
import * as typescript from 'sugar-high/lang/typescript';
import { escaped } from '#reference/picture/document.ts';

export interface Surroundings {
  /** The address in the book of a link or a picture. Without one, a link becomes its text. */
  readonly hrefOf: (target: string, label?: string) => string | undefined;
  /** Diagrams as SVG, by their mermaid code. The reader's browser draws the others. */
  readonly drawings?: ReadonlyMap<string, string> | undefined;
  /** Matches the start of the HTML that is passed through. If it is set, other tags are shown as text. */
  readonly keptHtml?: RegExp;
}

/** A heading and the text up to the next one. */
export interface Section {
  readonly level: number;
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"' };

/** Returns the visible text of this HTML, without its diagrams and its folded answers. */
const plainOf = (html: string): string =>
  html
    .replaceAll(/<(figure|details).*?<\/\1>|<!--.*?-->|<[^>]*>/gs, '')
    .replaceAll(/&(?:#(\d+)|(\w+));/g, (_, code: string | undefined, name: string) =>
      code ? String.fromCodePoint(Number(code)) : (ENTITIES[name] ?? ' '),
    )
    .replaceAll(/\s+/g, ' ')
    .trim();

/** The id of the first heading with this text. */
export const idOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');

const coloured = ({ type, value }: ParsedToken): string =>
  ['keyword', 'string', 'comment'].includes(type)
    ? `<span class="${type}">${escaped(value)}</span>`
    : escaped(value);

/** Escapes Markdown for use as the value of an attribute. An entity such as `&amp;` is left for the browser to read. */
const attributeOf = (markdown: string): string =>
  markdown.replaceAll(/&(?!#?\w+;)|[<>"']/g, escaped);

/** The first word after the opening fence. */
const languageOf = ({ lang = '' }: Tokens.Code): string => lang.split(/\s/)[0]!;

const codeHtml = (code: Tokens.Code): string => {
  const [text, lang] = [code.text, languageOf(code)];
  const lines = /^m?[jt]sx?$/.test(lang)
    ? parse(text, typescript).lines.map(({ tokens }) => tokens.map(coloured).join(''))
    : [escaped(text)];
  // `tabindex` lets keyboard users reach the block and scroll it.
  return `<pre tabindex="0" data-language="${escaped(lang)}"><code>${lines.join('\n')}</code></pre>`;
};

/** A table cell of at least this length counts as a sentence. On a phone, it needs the whole width. */
const SENTENCE_CHARACTERS_MIN = 40;

/**
 * Renders a table. On a phone, `text.css` shows each row of a table with sentences as a block, in which each cell
 * repeats its heading.
 */
const tableHtml = ({ header, rows }: Tokens.Table, inline: (tokens: Token[]) => string): string => {
  const headings = header.map(({ tokens }) => inline(tokens));
  const cellOf = ({ tokens, header: isHeading, align }: Tokens.TableCell, column: number) => {
    const tag = isHeading && tokens.length > 0 ? 'th' : 'td';
    const heading = escaped(plainOf(headings[column]!));
    const attributes = `${heading && ` data-heading="${heading}"`}${align ? ` align="${align}"` : ''}`;
    return `<${tag}${attributes}>${inline(tokens)}</${tag}>`;
  };
  const rowOf = (cells: Tokens.TableCell[]): string => `<tr>${cells.map(cellOf).join('\n')}</tr>\n`;
  const hasSentences = rows.flat().some(({ text }) => text.length >= SENTENCE_CHARACTERS_MIN);
  return `<div class="table" tabindex="0"><table${hasSentences ? ' class="sentences"' : ''}>
<thead>${rowOf(header)}</thead><tbody>${rows.map(rowOf).join('')}</tbody></table></div>\n`;
};

/**
 * Renders Markdown as HTML. By default, all HTML in the Markdown is passed through, because its author is the author of
 * the kit.
 */
export const htmlOf = (markdown: string, { hrefOf, drawings, keptHtml }: Surroundings): string => {
  const uses = new Map<string, number>();
  // If a tokenizer returns `false`, marked parses the HTML as usual. If it returns `undefined`, marked sees no HTML.
  const ifKept = (source: string) => (keptHtml?.test(source) === false ? undefined : false);
  return new Marked({
    tokenizer: { html: ifKept, tag: ifKept },
    renderer: {
      heading({ tokens, depth }) {
        const html = this.parser.parseInline(tokens);
        const first = idOf(plainOf(html));
        const count = uses.get(first) ?? 0;
        uses.set(first, count + 1);
        const shown = depth === 1 ? html.replace(/ — (.+)/, ' <small>$1</small>') : html;
        return `<h${depth} id="${count === 0 ? first : `${first}-${count}`}">${shown}</h${depth}>\n`;
      },
      paragraph({ tokens, text }) {
        // The link to the next chapter is not printed, because it can need a sheet of its own.
        const kind = text.startsWith('Next: [') ? ' class="next-chapter"' : '';
        return `<p${kind}>${this.parser.parseInline(tokens)}</p>\n`;
      },
      link({ href: target, text, tokens, autolink }) {
        const href = hrefOf(target, text);
        const html = this.parser.parseInline(tokens);
        if (href === undefined) return html;
        // An autolink has no entities, so its address is taken literally.
        return `<a href="${autolink ? escaped(href) : attributeOf(href)}">${html}</a>`;
      },
      image({ href, tokens }) {
        const alt = this.parser.parseInline(tokens, this.parser.textRenderer);
        return `<img src="${attributeOf(hrefOf(href) ?? '')}" alt="${attributeOf(alt)}">`;
      },
      html: ({ text }) =>
        text
          .replaceAll(/<!--.*?-->/gs, '')
          .replaceAll(/(?<=\ssrc(?:set)?=")[^" ]+/g, (target) => attributeOf(hrefOf(target) ?? '')),
      code: (code) =>
        languageOf(code) === 'mermaid'
          ? `<figure class="diagram" tabindex="0">${drawings?.get(code.text) ?? codeHtml(code)}</figure>\n`
          : `<div class="listing">${codeHtml(code)}</div>\n`,
      table(table) {
        return tableHtml(table, (tokens) => this.parser.parseInline(tokens));
      },
    },
  }).parse(markdown, { async: false });
};

/** Splits the HTML that `htmlOf` returned into sections, at the headings of levels 1 to 3. */
export const sectionsOf = (html: string): Section[] =>
  [...html.matchAll(/<h([1-3]) id="(.*?)">(.*?)<\/h\1>(.*?)(?=<h[1-3] |$)/gs)].map(
    ([, level, id = '', title = '', text = '']) => ({
      level: Number(level),
      id,
      title: plainOf(title),
      text: plainOf(text),
    }),
  );
