/** Renders a lab's Markdown page as lines for the screen of `watch`, so that it can be read without a browser. */
import { lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import { hanging, type Paint } from '../../context/layout.ts';

/** Returns the plain text. Code keeps its backticks, and a link or an emphasis keeps only its words. */
const wordsOf = (tokens: readonly Token[]): string =>
  tokens
    .map((token) => ('tokens' in token && token.tokens ? wordsOf(token.tokens) : token.raw))
    .join('')
    .replaceAll(/\s+/g, ' ');

/** The tables of a page are wider than a terminal, so each row becomes a paragraph. */
const rowLines = (cells: readonly Tokens.TableCell[]): string[] =>
  hanging('| ', cells.map(({ tokens }) => wordsOf(tokens)).join(' | '));

const blockLines = (block: Token, paint: Paint, lead = ''): string[] => {
  const token = block as MarkedToken;
  const inner = (tokens: readonly Token[], mark: string): string[] =>
    tokens.flatMap((each, index) =>
      blockLines(each, paint, index === 0 ? lead + mark : ' '.repeat(lead.length + mark.length)),
    );
  if (token.type === 'heading') return hanging('# ', wordsOf(token.tokens)).map(paint.strong);
  if (token.type === 'blockquote') return inner(token.tokens, '  ');
  if (token.type === 'paragraph' || token.type === 'text') return hanging(lead, wordsOf([token]));
  if (token.type === 'code') {
    return token.lang === 'mermaid'
      ? ['(The browser shows a diagram here.)']
      : token.text.split('\n');
  }
  if (token.type === 'table') {
    return [...rowLines(token.header).map(paint.strong), ...token.rows.flatMap(rowLines)];
  }
  if (token.type !== 'list') return [];
  return token.items.flatMap(({ tokens }, index) =>
    inner(tokens, token.ordered ? `${Number(token.start) + index}. ` : '- '),
  );
};

/**
 * Renders the page from the heading of a step on. For the first step, it renders the whole page.
 *
 * @param step The number of the step, counted from 1.
 */
export const pageLines = (markdown: string, step: number, paint: Paint): string[] => {
  const blocks = lexer(markdown);
  const start = blocks.findIndex(
    ({ type, raw }) => type === 'heading' && raw.includes(`Step ${step}:`),
  );
  return blocks
    .slice(step > 1 ? Math.max(0, start) : 0)
    .map((block) => blockLines(block, paint))
    .flatMap((lines) => (lines.length === 0 ? [] : [...lines, '']));
};
